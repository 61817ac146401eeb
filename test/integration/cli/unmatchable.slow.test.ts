// ACLs and quotas that can match no client, on the command line and in the console.
import { execFileSync } from 'node:child_process';
import type { Cluster } from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { moldau } from '../../kit/programs/moldau.ts';

const SUBJECT = 'User:CN=app,OU=ops,O=Shop,C=DE';
const READ_WEB = ['--operation', 'read', '--topic', 'web'];
const deny = {
  permission: 'deny',
  principal: 'User:ana',
  operation: 'all',
  resourceType: 'topic',
  resourceName: 'web',
};

let cluster: TestCluster;
let client: Cluster;

beforeAll(async () => {
  const settings = { 'authorizer.class.name': 'moldau', 'super.users': 'User:ANONYMOUS' };
  cluster = await startCluster({ brokers: 1, settings });
  client = await cluster.client();
});

afterAll(() => cluster.stop());

const run = (...words: string[]) => moldau(words, '', cluster.bootstrap);

async function api(method: string, path: string, body: object) {
  const response = await fetch(`http://${cluster.http[0]}/api/v1/${path}`, {
    method,
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });
  return { status: response.status, text: await response.text() };
}

test.each([
  [{ host: 'localhost' }, 'CIDR range'],
  [{ host: '127.0.0.1,10.0.0.1' }, 'one ACL per host'],
  [{ host: '10.0.0.*' }, 'CIDR range'],
  [{ host: '10.0.0.256' }, 'CIDR range'],
  [{ host: '0.0.0.0' }, 'CIDR range'],
  [{ principal: 'User:ana,User:bo' }, 'repeat the option'],
  [{ principal: 'User:ana\r' }, 'control character'],
  [{ principal: 'User: ana' }, 'white space'],
  [{ principal: 'User:etl-*' }, 'not a wildcard'],
  [{ principal: 'Group:ops' }, 'User:NAME or Role:NAME'],
  [{ resourceName: 'web,web2' }, 'one ACL per topic'],
  [{ resourceName: 'w*b' }, 'prefixed'],
])('an ACL with %j is rejected by the CLI and the console', async (change, message) => {
  const acl = { ...deny, host: '*', ...change };
  const words = ['--deny', acl.principal, '--operation', 'all', '--topic', acl.resourceName, '--host', acl.host];
  expect(await run('acls', 'add', ...words)).toMatchObject({ code: 64, stderr: expect.stringContaining(message) });
  expect(await api('POST', 'acls', { acls: [acl] })).toEqual({ status: 400, text: expect.stringContaining(message) });
  expect(await client.admin.listAcls()).toEqual([]);
});

test('a Deny of an operation that its resource does not have is added with a warning', async () => {
  const result = await run('acls', 'add', '--deny', 'User:ana', '--operation', 'read', '--cluster');
  expect(result).toMatchObject({ code: 0, stderr: expect.stringContaining('a cluster has no operation read') });
  expect(await client.admin.removeAcls([{}])).toHaveLength(1);
  await expect.poll(() => client.admin.listAcls()).toEqual([]);
});

test('acls grant has the same checks', async () => {
  expect((await run('acls', 'grant', 'reader', '--to', 'User:ana', '--topic', 'web,web2')).code).toBe(64);
});

test('addresses, ranges, prefixes and subjects that can match are added without a warning', async () => {
  const hosts = ['10.0.0.1', '10.0.0.0/8', '::1', '2001:db8::/32'].flatMap((host) => ['--host', host]);
  const words = [
    '--allow',
    SUBJECT,
    '--allow',
    'User:*',
    '--operation',
    'read',
    '--topic',
    '.',
    '--prefixed',
    ...hosts,
  ];
  expect(await run('acls', 'add', ...words)).toMatchObject({ code: 0, stderr: '' });
  expect(await client.admin.removeAcls([{}])).toHaveLength(8);
});

test.each([
  [{ user: '*' }, '--default-user'],
  [{ clientId: 'etl-*' }, '--default-client'],
  [{ user: 'ana\r' }, 'control character'],
  [{ user: 'Role:ops' }, 'without a type'],
])('a quota for %j is rejected by the CLI and the console', async (entity, message) => {
  const words = 'user' in entity ? ['--for-user', entity.user] : ['--for-client', entity.clientId];
  const result = await run('quotas', 'set', ...words, 'producer_byte_rate=1000');
  expect(result).toMatchObject({ code: 64, stderr: expect.stringContaining(message) });
  const response = await api('PATCH', 'quotas', { entity, set: { producer_byte_rate: 1000 } });
  expect(response).toEqual({ status: 400, text: expect.stringContaining(message) });
});

test('the console rejects a role member that no client can be', async () => {
  expect((await api('PUT', 'roles/ops', { members: ['etl-*'] })).status).toBe(400);
});

test.each(['User:CN=app, OU=ops, O=Shop, C=DE', 'User:C=DE,O=Shop,OU=ops,CN=app'])(
  '%s is added with a warning, and explain points to it',
  async (typed) => {
    const named = SUBJECT.slice('User:'.length);
    const added = await run('acls', 'add', '--allow', typed, ...READ_WEB);
    expect(added).toMatchObject({ code: 0, stderr: expect.stringContaining(named) });
    expect((await api('POST', 'acls', { acls: [{ ...deny, principal: typed }] })).text).toContain(named);
    const explained = await run('acls', 'explain', '--principal', SUBJECT, ...READ_WEB);
    expect([explained.code, explained.stdout.split('similar ACLs')[1]]).toEqual([1, expect.stringContaining(typed)]);
    expect((await run('acls', 'explain', '--principal', typed, ...READ_WEB)).stdout).toContain(named);
    await client.admin.removeAcls([{}]);
  },
);

test('Admin stores such entries, explain and doctor list them, and the printed commands remove them', async () => {
  const changes = [
    { host: 'localhost' },
    { principal: 'User:ana,User:bo' },
    { principal: 'User:ana\r' },
    { principal: 'user:ana' },
    { resourceName: 'web,web2' },
  ];
  await client.admin.addAcls([...changes, { principal: 'User:bo' }].map((change) => ({ ...deny, ...change })));
  for (const entity of [{ user: '*' }, { user: 'User:ana', clientId: null }])
    await client.admin.alterQuotas(entity, { set: { producer_byte_rate: 1000 } });
  await expect.poll(() => client.admin.listQuotas()).toHaveLength(2);
  const explained = await run('acls', 'explain', '--principal', 'User:ana', ...READ_WEB, '--json');
  expect(JSON.parse(explained.stdout).nearMatches).toHaveLength(changes.length);
  const commands = [...(await run('doctor')).stdout.matchAll(/to remove it: moldau (.*)/g)].map(([, line]) => line);
  expect(commands).toHaveLength(changes.length + 2);
  for (const command of commands) {
    const words = execFileSync('bash', ['-c', `printf '%s\\0' ${command}`], { encoding: 'utf8' }).split('\0');
    expect(await run(...words.slice(0, -1))).toMatchObject({ code: 0, stderr: '' });
  }
  await expect.poll(() => client.admin.listQuotas()).toEqual([]);
  expect(await client.admin.removeAcls([{}])).toMatchObject([{ principal: 'User:bo' }]);
});

test('authorization errors name the principal', async () => {
  await using closed = await startCluster({ brokers: 1, settings: { 'authorizer.class.name': 'moldau' } });
  const denied = await closed.client();
  expect((await moldau(['topics', 'describe', 'web'], '', closed.bootstrap)).stderr).toContain('User:ANONYMOUS');
  const calls = [
    denied.producer().send({ topic: 'web', value: 'a' }),
    denied.producer({ transactionalId: 't' }).transaction(() => {}),
    denied.consumer({ topics: ['web'] }).run({ handle() {} }),
    denied.consumer({ topics: ['web'], group: 'g' }).run({ handle() {} }),
    denied.admin.groupOffsets('g'),
    denied.admin.describeQuorum(),
    denied.admin.listAcls(),
  ];
  await Promise.all(calls.map((call) => expect(call).rejects.toThrow('User:ANONYMOUS')));
});
