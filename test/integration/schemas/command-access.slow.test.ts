import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test, vi } from 'vitest';
import { makeAuthority } from '../../kit/certificates.ts';
import { PASSWORD, SECURED } from '../../kit/plain-users.ts';
import { moldau } from '../../kit/programs/moldau.ts';
import { startProxy } from './codec-proxy.ts';
import { record, scratchDirectory, startRegistry } from './command-registries.ts';

const registry = await startRegistry(SECURED, { username: 'root', password: PASSWORD });
afterAll(() => registry[Symbol.asyncDispose]());
await registry.register('orders-value', record('Order'));
await registry.register('wages-value', record('Wage'));

function fileOf(...lines: string[]): string {
  const path = join(scratchDirectory(), 'client.properties');
  writeFileSync(path, lines.join('\n'));
  return path;
}

const rootFile = (protocol = 'SASL_PLAINTEXT') =>
  fileOf(`security.protocol=${protocol}`, 'sasl.mechanism=PLAIN', 'username=root', `password=${PASSWORD}`);
const schemas = (...words: string[]) => moldau(['schemas', ...words, '--url', registry.url]);

test('list, get and skip-ids use the credentials of a Kafka client file', async () => {
  const run = (...words: string[]) => schemas(...words, '--config', rootFile());
  expect(JSON.parse((await run('list', 'wages', '--json')).stdout)).toEqual({
    subjects: [{ subject: 'wages-value', schemaType: 'AVRO', versions: [1], id: 2 }],
  });
  for (const words of [['wages-value'], ['wages-value', '1'], ['--id', '2']])
    expect(await run('get', ...words)).toEqual({ code: 0, stdout: `${record('Wage').schema}\n`, stderr: '' });
  expect(await run('get', 'wages')).toMatchObject({ code: 2 });
  for (const words of [['get'], ['get', 'a', '0'], ['get', 'a', '--id', '1'], ['skip-ids', '--count', '0']])
    expect(await run(...words)).toMatchObject({ code: 64 });
  expect((await run('skip-ids')).stdout).toBe('the next new schema gets the id 100003\n');
  expect((await run('skip-ids', '--count', '5', '--json')).stdout).toBe('{"nextId":100008}\n');
  expect(await run('skip-ids', '--count', '2147483647')).toMatchObject({ code: 2 });
});

test('--user authenticates, and a password for SASL_SSL is not sent without TLS', async () => {
  vi.stubEnv('MOLDAU_PASSWORD', PASSWORD);
  expect((await schemas('list', '--user', 'root')).stdout).toMatch(/orders-value +AVRO +1 +1 +1\n/);
  expect((await schemas('list', '--config', rootFile('SASL_SSL'))).stderr).toMatch(/are not sent.*status 401/s);
});

test('a copy notices that ACLs hide a subject, and reaches its target over TLS', async () => {
  await using target = await startRegistry();
  const grant = ['acls', 'add', '--allow', 'User:app', '--operation', 'describe', '--topic', 'orders'];
  await moldau([...grant, '--config', rootFile()], '', registry.cluster.bootstrap);
  const from = fileOf(`schema.registry.url=${registry.url}`, `basic.auth.user.info=app:${PASSWORD}`);
  await expect.poll(async () => (await schemas('list', '--config', from)).stdout).toContain('orders-value');
  const authority = makeAuthority(scratchDirectory());
  const pem = readFileSync(authority.issue({ name: 'registry', hosts: ['127.0.0.1'] }).keystore);
  const proxy = await startProxy(target.url, { key: pem, cert: pem });
  const trust = 'schema.registry.ssl.truststore';
  const to = fileOf(`${trust}.location=${authority.file}`, `${trust}.type=PEM`, 'bearer.auth.token=t');
  const words = ['schemas', 'copy', '--from-config', from, '--to', proxy.url, '--to-config', to];
  expect(await moldau(words)).toMatchObject({ code: 2, stderr: expect.stringContaining('no subject for its id 2') });
  expect(await moldau([...words, '--accept-unlisted-ids'])).toMatchObject({ code: 0 });
  expect(await target.get('/subjects')).toEqual(['orders-value']);
  expect(proxy.requests[0]?.authorization).toBe('Bearer t');
});

test('produce and consume send --user to the registry, unless it has credentials of its own', async () => {
  vi.stubEnv('MOLDAU_PASSWORD', PASSWORD);
  const common = ['orders', '--user', 'root', '--schema-registry', registry.url];
  const run = (words: string[], input = '') => moldau([...words, ...common], input, registry.cluster.bootstrap);
  const plain = ['security.protocol=SASL_PLAINTEXT', 'sasl.mechanism=PLAIN'];
  expect(await run(['produce', '--create', '--schema', '--config', fileOf(...plain)], '{}\n')).toMatchObject({
    code: 0,
  });
  const consume = ['consume', '--decode', '--from-beginning', '--max-messages', '1', '--config'];
  expect(await run([...consume, fileOf(...plain)])).toMatchObject({ code: 0, stdout: '{}\n' });
  expect(await run([...consume, fileOf(...plain, 'basic.auth.user.info=app:wrong')])).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('status 401'),
  });
});
