import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@moldau/client';
import { nodeSettings, type Settings as SettingsTable } from '@moldau/core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { NodeCluster, Settings } from '../../kit/clusters/node-cluster.ts';
import { authorityOf, securedNodes, tlsSettings } from '../../kit/clusters/secured-nodes.ts';
import { Issuer } from '../../kit/issuer.ts';
import { CANARY } from './sasl-node.ts';

let nodes: NodeCluster;
let issuer: Issuer;
let certificate: Settings;
const JAAS = 'listener.name.clients.plain.sasl.jaas.config';
const KEYS = 'sasl.oauthbearer.jwks.endpoint.url';
const PLAIN = { 'sasl.enabled.mechanisms': 'PLAIN' };
const tokens = (more: Settings) => ({ 'sasl.enabled.mechanisms': 'OAUTHBEARER', ...issuer.settings, ...more });
const start = (overrides: Settings) =>
  nodes.start(1, { ...certificate, 'listener.security.protocol.map': 'CLIENTS:SASL_PLAINTEXT', ...overrides });
const client = (options: object) =>
  connect({ bootstrap: nodes.address(1), securityProtocol: 'SASL_PLAINTEXT', ...options });

beforeAll(async () => {
  [nodes, issuer] = await Promise.all([securedNodes(), Issuer.start()]);
  certificate = tlsSettings(nodes, 1);
});
afterAll(() => Promise.all([nodes[Symbol.asyncDispose](), issuer[Symbol.asyncDispose]()]));

test.each<[string, () => Settings]>([
  ['(GSSAPI is not supported); set sasl.enabled.mechanisms=SCRAM-SHA-512', () => ({})],
  [
    'sasl.enabled.mechanisms names the unsupported mechanism SCRAM-SHA-1; use any of PLAIN',
    () => ({ 'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-1' }),
  ],
  [
    `${JAAS} names the class com.sun.security.auth.module.JndiLoginModule`,
    () => ({ ...PLAIN, [JAAS]: 'com.sun.security.auth.module.JndiLoginModule required;' }),
  ],
  [`${JAAS}: an option or ';' is missing at the end`, () => ({ ...PLAIN, [JAAS]: `a.B required user_a=${CANARY}` })],
  [
    'java.security.auth.login.config=/none cannot be read (ENOENT)',
    () => ({ ...PLAIN, 'java.security.auth.login.config': '/none' }),
  ],
  [
    'handler.class names com.example.Ldap',
    () => ({ ...PLAIN, 'listener.name.clients.plain.sasl.server.callback.handler.class': 'com.example.Ldap' }),
  ],
  [`without ${KEYS}`, () => tokens({ [KEYS]: '' })],
  ['without sasl.oauthbearer.expected.issuer', () => tokens({ 'sasl.oauthbearer.expected.issuer': '' })],
  ['without sasl.oauthbearer.expected.audience', () => tokens({ 'sasl.oauthbearer.expected.audience': '' })],
  [`${KEYS} is not a secure URL for signing keys`, () => tokens({ [KEYS]: 'keys.json' })],
  [
    `${KEYS} is not a secure URL for signing keys`,
    () => tokens({ [KEYS]: issuer.url.replace('//', `//a:${CANARY}@`) }),
  ],
  ['is not a JSON Web Key Set', () => tokens({ [KEYS]: `file://${authorityOf(nodes).file}` })],
])('the node fails to start (W12): %s', async (expected, overrides) => {
  const error = await start(overrides()).catch((thrown) => thrown);
  expect(error).toMatchObject({ name: 'StartRefused', message: expect.stringContaining(expected) });
  expect(error.message).not.toContain(CANARY);
});

test("a node reads users from its listener's JAAS section and keys from a file, and no file, URL, class or secret is dynamic", async () => {
  const [jaas, keys] = [join(nodes.directory, 'jaas.conf'), join(nodes.directory, 'keys.json')];
  const module = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
  writeFileSync(jaas, `KafkaServer { ${module} user_a=a; };\nclients.KafkaServer { ${module} user_b=" b "; };`);
  writeFileSync(keys, issuer.keySet);
  await start(
    tokens({
      'sasl.enabled.mechanisms': 'PLAIN,OAUTHBEARER',
      'java.security.auth.login.config': jaas,
      [KEYS]: `file://${keys}`,
    }),
  );
  await nodes.ready(1);
  await expect(client({ saslMechanism: 'PLAIN', username: 'a', password: 'a' })).rejects.toThrow('password is wrong');
  await (await client({ token: issuer.token() })).close();
  await using b = await client({ saslMechanism: 'PLAIN', username: 'b', password: ' b ' });
  const staticNames =
    /(?:location|url|class|classes|class\.name|config|file|dirs|providers)$|^(?:super\.users|sasl\.|peer\.)/;
  // `cordoned.log.dirs` is dynamic, as in Kafka. A node never opens the paths in it.
  const guarded = Object.entries(nodeSettings as SettingsTable).filter(
    ([name, row]) => row.sensitive || (staticNames.test(name) && name !== 'cordoned.log.dirs'),
  );
  const names = guarded.flatMap(([name, { per, reloads }]) => [
    name,
    ...(per === undefined || reloads ? [] : [`listener.name.clients.${name}`]),
    ...(per === 'mechanism' ? [`listener.name.clients.plain.${name}`] : []),
  ]);
  expect(names).toEqual(expect.arrayContaining([JAAS, KEYS, 'java.security.auth.login.config', 'ssl.key.password']));
  for (const name of names) {
    const changed = b.admin.alterConfigs({ type: 'broker', name: '1' }, { set: { [name]: CANARY } });
    expect(await changed.catch(({ message }) => message), name).toContain('cannot be changed at run time');
  }
});

test.each([
  ['the JWKS endpoint responds with status 302', { status: 302, body: '' }],
  ['the JWKS is larger than 1 MiB', { status: 200, body: ' '.repeat(2 << 20) }],
])(
  'a node starts without a JWKS and accepts no token, and keeps its keys when the endpoint fails later: %s',
  async (expected, broken) => {
    issuer.broken = broken;
    nodes.log.length = 0;
    await start(tokens({ 'sasl.oauthbearer.jwks.endpoint.refresh.ms': 1000 }));
    await nodes.ready(1);
    await nodes.logged(expected, 'all tokens are rejected until it is read');
    const authenticate = async () => (await client({ token: issuer.token() })).close();
    const waiting = authenticate(); // The node does not report the token as invalid, so the client keeps retrying.
    await nodes.logged('the keys of the issuer could not be read yet');
    issuer.broken = undefined;
    await waiting;
    issuer.broken = broken;
    await nodes.logged(expected, 'the previous keys stay in use');
    await authenticate();
  },
);
