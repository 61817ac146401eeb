import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@moldau/client';
import { nodeSettings, type Settings } from '@moldau/core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Given, SecuredNodes } from '../tls/secured-nodes.ts';
import { Issuer } from './issuer.ts';
import { PLANTED } from './login-node.ts';

let nodes: SecuredNodes;
let issuer: Issuer;
let certified: Given;
const JAAS = 'listener.name.clients.plain.sasl.jaas.config';
const KEYS = 'sasl.oauthbearer.jwks.endpoint.url';
const PLAIN = { 'sasl.enabled.mechanisms': 'PLAIN' };
const tokens = (more: Given) => ({ 'sasl.enabled.mechanisms': 'OAUTHBEARER', ...issuer.settings, ...more });
const start = (given: Given) =>
  nodes.start(1, { ...certified, 'listener.security.protocol.map': 'CLIENTS:SASL_PLAINTEXT', ...given });
const client = (options: object) =>
  connect({ bootstrap: nodes.bootstrap(), securityProtocol: 'SASL_PLAINTEXT', ...options });

beforeAll(async () => {
  [nodes, issuer] = await Promise.all([SecuredNodes.plan(1), Issuer.start()]);
  certified = nodes.certified(1);
});
afterAll(() => Promise.all([nodes[Symbol.asyncDispose](), issuer[Symbol.asyncDispose]()]));

test.each<[string, () => Given]>([
  ['(GSSAPI is not supported); set sasl.enabled.mechanisms=SCRAM-SHA-512', () => ({})],
  [
    'sasl.enabled.mechanisms names the unsupported mechanism SCRAM-SHA-1; use any of PLAIN',
    () => ({ 'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-1' }),
  ],
  [
    `${JAAS} names the class com.sun.security.auth.module.JndiLoginModule`,
    () => ({ ...PLAIN, [JAAS]: 'com.sun.security.auth.module.JndiLoginModule required;' }),
  ],
  [`${JAAS}: an option or ';' is missing at the end`, () => ({ ...PLAIN, [JAAS]: `a.B required user_a=${PLANTED}` })],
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
    () => tokens({ [KEYS]: issuer.url.replace('//', `//a:${PLANTED}@`) }),
  ],
  ['is not a JSON Web Key Set', () => tokens({ [KEYS]: `file://${nodes.authority.file}` })],
])('the start is refused (W12): %s', async (words, given) => {
  const error = await start(given()).catch((thrown) => thrown);
  expect(error).toMatchObject({ name: 'StartRefused', message: expect.stringContaining(words) });
  expect(error.message).not.toContain(PLANTED);
});

test("users come from the listener's section of a JAAS file, keys from a file, and no file, URL, class or secret is set from afar", async () => {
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
  const loads =
    /(?:location|url|class|classes|class\.name|config|file|dirs|providers)$|^(?:super\.users|sasl\.|peer\.)/;
  const guarded = Object.entries(nodeSettings as Settings).filter(([name, row]) => row.sensitive || loads.test(name));
  const names = guarded.flatMap(([name, { per, reloads }]) => [
    name,
    ...(per === undefined || reloads ? [] : [`listener.name.clients.${name}`]),
    ...(per === 'mechanism' ? [`listener.name.clients.plain.${name}`] : []),
  ]);
  expect(names).toEqual(expect.arrayContaining([JAAS, KEYS, 'java.security.auth.login.config', 'ssl.key.password']));
  for (const name of names) {
    const changed = b.admin.alterConfigs({ type: 'broker', name: '1' }, { set: { [name]: PLANTED } });
    expect(await changed.catch(({ message }) => message), name).toContain('cannot be changed at run time');
  }
});

test.each([
  ['it responds with status 302', { status: 302, body: '' }],
  ['it is larger than 1 MiB', { status: 200, body: ' '.repeat(2 << 20) }],
])(
  'without keys a node starts and takes no token, and keys once read outlast their endpoint: %s',
  async (words, broken) => {
    issuer.broken = broken;
    nodes.log.length = 0;
    await start(tokens({ 'sasl.oauthbearer.jwks.endpoint.refresh.ms': 1000 }));
    await nodes.ready(1);
    await nodes.logged(words, 'all tokens are rejected until then');
    const logIn = async () => (await client({ token: issuer.token() })).close();
    const waiting = logIn(); // it is not told that its token is bad, so it tries on
    await nodes.logged('the keys of the issuer could not be read yet');
    issuer.broken = undefined;
    await waiting;
    issuer.broken = broken;
    await nodes.logged(words, 'the previous keys stay in use');
    await logIn();
  },
);
