// Credentials and client files as people write them: each works as it was meant, or one message names the cause.
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { makeAuthority } from '../../kit/certificates.ts';
import { authorityOf } from '../../kit/clusters/secured-nodes.ts';
import { moldau } from '../../kit/programs/moldau.ts';
import { CANARY, passwordOf, SaslNode } from './sasl-node.ts';

const SCRAM = 'org.apache.kafka.common.security.scram.ScramLoginModule';
const PLAIN = 'org.apache.kafka.common.security.plain.PlainLoginModule';
const SASL = 'security.protocol=SASL_PLAINTEXT\n';
const ADMIN = `${SASL}username=admin\npassword=${passwordOf('admin')}\n`;
let node: SaslNode;

beforeAll(async () => {
  node = await SaslNode.start();
});
afterAll(() => node[Symbol.asyncDispose]());

function file(name: string, contents: string | Buffer): string {
  writeFileSync(join(node.nodes.directory, name), contents);
  return join(node.nodes.directory, name);
}

const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le');
const run = (words: string[], properties: string, input: string | Buffer = '', port = node.ports.CLIENTS) =>
  moldau([...words, '--config', file('client.properties', properties)], input, `127.0.0.1:${port}`);

test('a password that is piped in UTF-16 authenticates', async () => {
  expect(await run(['users', 'add', 'ana'], ADMIN, utf16('pässword'))).toMatchObject({ code: 0 });
  await (await node.connect({ username: 'ana', password: 'pässword' })).close();
});

test.each([
  ['bo\r', 'secret', 'control character'],
  [' bo', 'secret', 'white space'],
  ['bo', 'sec\0ret', 'NUL or U+FFFD'],
  ['bo', 'sec\ufffdret', 'NUL or U+FFFD'],
])('the user %j with the password %j is not stored', async (name, password, cause) => {
  expect((await run(['users', 'add', name], ADMIN, password)).stderr).toContain(cause);
  const response = await fetch(
    `http://127.0.0.1:${node.nodes.portsOf(1).http}/api/v1/users/${encodeURIComponent(name)}`,
    {
      method: 'PUT',
      headers: { authorization: `Basic ${btoa(`admin:${passwordOf('admin')}`)}`, 'content-type': 'application/json' },
      body: JSON.stringify({ password }),
    },
  );
  expect([response.status, await response.text()]).toEqual([400, expect.stringContaining(cause)]);
  expect((await node.admin.admin.listUsers()).map((user) => user.name)).not.toContain(name);
});

test('the CLI accepts a librdkafka file', async () => {
  const properties = `security.protocol=sasl_ssl\nsasl.mechanisms=scram-sha-512\nsasl.username=admin
sasl.password=${passwordOf('admin')}\nssl.ca.location=${authorityOf(node.nodes).file}\n`;
  expect(await run(['users', 'list'], properties, '', node.ports.SECURE)).toMatchObject({ code: 0, stderr: '' });
});

test('the CLI reads the KafkaClient section of the JAAS file in KAFKA_OPTS', async () => {
  const section = (name: string) => `${name} { ${SCRAM} required username="admin" password="\${PW}"; };`;
  const path = file('client.conf', utf16(section('KafkaClient')));
  vi.stubEnv('KAFKA_OPTS', `"-Djava.security.auth.login.config=file:${path} -DPW=${passwordOf('admin')}"`);
  expect(await run(['users', 'list'], SASL)).toMatchObject({ code: 0, stderr: '' });
  file('client.conf', section('KafkaServer'));
  expect((await run(['users', 'list'], SASL)).stderr).toContain('has no KafkaClient section');
  expect(await run(['users', 'list'], ADMIN)).toMatchObject({ code: 0 });
});

test.each([
  [`${SCRAM} required \\ \n username="a" \\\n password="${CANARY}";`, /ends at line 2.*a space follows the backslash/],
  [`${SCRAM} required\n username="a"\n password="${CANARY}";`, /ends at line 2.*end each line but the last with \\/],
  [`${SCRAM} required username="a" password=\u201c${CANARY}\u201d;`, /typographic quote/],
])('a broken sasl.jaas.config in a file is explained: %#', async (text, cause) => {
  const { code, stderr } = await run(['users', 'list'], `${SASL}sasl.jaas.config=${text}\n`);
  expect([code, stderr]).toEqual([2, expect.stringMatching(cause)]);
  expect(stderr).not.toContain(CANARY);
});

test('a node reads a JAAS file by its URL, and a JWKS from an endpoint with a private CA', async () => {
  const authority = makeAuthority(join(node.nodes.directory, 'issuer'));
  const pem = readFileSync(authority.issue({ name: 'issuer' }).keystore);
  const server = createServer({ key: pem, cert: pem }, (_, response) => response.end(node.issuer.keySet));
  const versions = new Set<string | null>();
  server.on('secureConnection', (socket) => versions.add(socket.getProtocol()));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const settings = (options: string) => ({
    'sasl.oauthbearer.jwks.endpoint.url': `https://127.0.0.1:${(server.address() as AddressInfo).port}/keys`,
    'listener.name.clients.oauthbearer.sasl.jaas.config': `org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required ${options};`,
    'java.security.auth.login.config': `file:${file('node.conf', utf16(`KafkaServer { ${PLAIN} required user_cy="pw"; };`))}`,
  });
  await expect(node.restart(settings('ssl.truststore.location="/none"'))).rejects.toThrow('/none cannot be read');
  await expect(node.restart(settings('ssl.trustore.location="/none"'))).rejects.toThrow('ssl.trustore.location');
  await node.restart(settings(`ssl.truststore.location="${authorityOf(node.nodes).file}"`));
  await node.nodes.logged('cannot read the JWKS of the token issuer', 'certificate');
  await node.restart(
    settings(`ssl.truststore.location="${authority.file}" ssl.truststore.type=PEM ssl.protocol=TLSv1.2`),
  );
  await (await node.connect({ token: node.issuer.token(), timeoutMs: 20_000 })).close();
  expect([...versions]).toEqual(['TLSv1.2']);
  await (await node.connect({ username: 'cy', password: 'pw', saslMechanism: 'PLAIN' }, 'SHORT')).close();
});
