import type { Cluster } from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { moldau } from '../../kit/programs/moldau.ts';

let cluster: TestCluster;
let admin: Cluster['admin'];

beforeAll(async () => {
  const settings = { 'authorizer.class.name': 'moldau', 'super.users': 'User:ANONYMOUS' };
  cluster = await startCluster({ brokers: 1, settings });
  ({ admin } = await cluster.client());
});

afterAll(() => cluster.stop());

const run = (line: string, input = '') => moldau(line.split(' '), input, cluster.bootstrap);

async function json(line: string, input = '') {
  const { stdout, stderr } = await run(`${line} --json`, input);
  expect(stderr).toBe('');
  return JSON.parse(stdout);
}

test('users are created with a piped or generated password, and removed with their roles', async () => {
  const piped = await run('users add alice --role ops --role dev', 'hunter2\n');
  expect([piped.code, piped.stdout + piped.stderr]).toEqual([0, expect.not.stringContaining('hunter2')]);
  expect(piped.stderr).toMatch(/^alice can authenticate\n/);
  expect((await run('users add alice', 'another\n')).stderr).toMatch(
    /^alice already existed: its password was replaced/,
  );
  const generated = await json('users add bob --generate --role ops');
  expect(generated).toMatchObject({ password: expect.stringMatching(/^[\w-]{32}$/), replaced: false });
  const credentials = ['SCRAM-SHA-256', 'SCRAM-SHA-512'].map((mechanism) => ({ mechanism, iterations: 8192 }));
  expect(await json('users list')).toEqual({
    users: [
      { name: 'alice', credentials, roles: ['dev', 'ops'] },
      { name: 'bob', credentials, roles: ['ops'] },
    ],
  });
  expect((await run('users remove alice')).code).toBe(0);
  expect([await admin.listUsers(), await admin.listRoles()]).toEqual([
    [{ name: 'bob', credentials }],
    [{ name: 'ops', members: ['bob'] }],
  ]);
  await expect(admin.removeUser('alice')).rejects.toMatchObject({ error: 'RESOURCE_NOT_FOUND' });
});

test('ACLs are granted, explained, and changed by the command that the explanation suggests', async () => {
  await admin.alterRoles('carol', { add: ['readers'] });
  expect((await json('acls grant reader --to Role:readers --topic web* --group billing')).acls).toHaveLength(3);
  await run('acls add --deny User:carol --operation Read,describe-configs --topic web.secret');
  const question = { principal: 'User:carol', operation: 'read', resourceType: 'topic' };
  expect(await admin.explainAccess({ ...question, resourceName: 'web.orders' })).toMatchObject({
    allowed: true,
    entry: { principal: 'Role:readers', resourceName: 'web', pattern: 'prefixed' },
    principals: ['User:carol', 'Role:readers'],
  });
  const rejected = await run('acls explain --principal User:carol --operation read --topic web.secret');
  expect([rejected.code, rejected.stdout.split('\n')[1]]).toEqual([
    1,
    'because of the ACL --deny User:carol --operation read --topic web.secret',
  ]);
  const { acls: removed } = await json(/to change that: moldau (.*)/.exec(rejected.stdout)![1]!);
  expect(removed).toMatchObject([{ permission: 'deny', operation: 'read' }]);
  expect((await admin.explainAccess({ ...question, resourceName: 'web.secret' })).allowed).toBe(true);
  const { acls: covering } = await json('acls list --topic web.secret');
  expect(covering).toEqual(await admin.listAcls({ resourceType: 'topic' }));
  expect(covering).toHaveLength(3);
});

test('acls remove rejects the spelling of a prefix that acls grant takes, before it removes anything', async () => {
  await json('acls grant reader --to User:erin --topic shop* --group billing');
  const before = await admin.listAcls({ principal: 'User:erin' });
  for (const rest of ['--group billing', '--prefixed'])
    expect(await run(`acls remove --principal User:erin --topic shop* ${rest}`)).toMatchObject({
      code: 64,
      stderr: expect.stringContaining('--topic shop --prefixed'),
    });
  expect((await json('acls remove --principal User:erin')).acls).toHaveLength(before.length);
});

test('quotas are set in units, listed, and removed', async () => {
  const entity = { user: 'alice', clientId: null };
  const set = await run('quotas set --for-user alice --default-client producer_byte_rate=10MB request_percentage=12.5');
  expect(set.stdout).toMatch(/user alice, default client id +producer_byte_rate +10.0 MB\/s/);
  await admin.alterQuotas({ ip: '10.0.0.7' }, { set: { connection_creation_rate: 5 } });
  const quotas = [{ entity, limits: { producer_byte_rate: 10_000_000, request_percentage: 12.5 } }];
  expect(await json('quotas list --for-user alice')).toEqual({ quotas });
  expect(await json('quotas remove --for-user alice --default-client')).toEqual({ quotas });
  expect(await admin.listQuotas()).toEqual([{ entity: { ip: '10.0.0.7' }, limits: { connection_creation_rate: 5 } }]);
});

describe('bad input changes nothing', () => {
  test.each([
    ['acls add --allow User:alice --operation wirte --topic web', 'did you mean write?'],
    ['acls add --allow alice --operation write --topic web', 'write it as User:alice'],
    ['acls add --allow User:alice --operation write --topic web*', '--topic web --prefixed'],
    ['acls remove', 'give either a filter'],
    ['quotas set --for-user alice producer_bytes_rate=1', 'did you mean producer_byte_rate?'],
  ])('%s', async (line, why) => {
    expect(await run(line)).toMatchObject({ code: 64, stdout: '', stderr: expect.stringContaining(why) });
  });

  test('a filter that is misspelled or empty removes nothing', async () => {
    await admin.addAcls([{ principal: 'User:dave', operation: 'describe', resourceType: 'cluster' }]);
    const before = await admin.listAcls();
    await expect(admin.removeAcls([{ principle: 'User:x' } as never])).rejects.toThrow('principal');
    await expect(admin.removeAcls([{ principal: '' }])).rejects.toThrow('the principal of a filter is empty');
    await expect(admin.removeAcls([{ operation: 'raed' }])).rejects.toThrow('did you mean read?');
    expect(await admin.listAcls()).toEqual(before);
  });
});

test("a mistyped name does not pass for a revocation, and the roles in the brokers' files count", async () => {
  await using own = await startCluster({ brokers: 1, settings: { 'role.members': 'fin:ann,fin:bo' } });
  const remove = (line: string) => moldau(`users remove ${line}`.split(' '), '', own.bootstrap);
  expect(await remove('ann --role fni')).toMatchObject({ code: 2, stderr: expect.stringContaining('a member of fin') });
  expect((await remove('anm --role fin')).code).toBe(2);
  expect((await remove('ann')).code).toBe(0);
  expect(await (await own.client()).admin.listRoles()).toEqual([{ name: 'fin', members: ['bo'] }]);
});

test('doctor fails if it may not describe every topic, and prints JSON although the bundle is denied', async () => {
  const settings = { 'authorizer.class.name': 'moldau', 'allow.everyone.if.no.acl.found': true };
  await using own = await startCluster({ brokers: 1, settings });
  const client = await own.client();
  await client.admin.createTopic({ name: 'hidden', partitions: 2 });
  const principal = 'User:ANONYMOUS';
  await client.admin.addAcls([
    { principal, permission: 'deny', operation: 'describe', resourceType: 'topic', resourceName: 'hidden' },
    { principal, operation: 'describe', resourceType: 'cluster' },
  ]);
  const { code, stdout } = await moldau(
    'doctor --production --json --bundle unwritten.tgz'.split(' '),
    '',
    own.bootstrap,
  );
  const { problems, bundle } = JSON.parse(stdout);
  expect([code, bundle]).toEqual([1, null]);
  expect(problems).toContainEqual(expect.stringContaining('topics that you may not describe, with 2 replicas'));
});
