// Names that users chose, in tables, headings, messages and suggested commands.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Cluster } from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runningNode } from '../../../packages/cli/src/cluster/named-node.ts';
import { moldau } from '../../kit/programs/moldau.ts';

const HOSTILE = 'two\nlines\x1b[2J\u202e';
const ESCAPED = 'two\\x0alines\\x1b[2J\\u202e';

let cluster: TestCluster;
let client: Cluster;

beforeAll(async () => {
  const settings = { 'authorizer.class.name': 'moldau', 'super.users': 'User:ANONYMOUS' };
  cluster = await startCluster({ brokers: 1, settings });
  client = await cluster.client();
  await client.admin.createTopic({ name: 'web', partitions: 1 });
  for (const group of ['billing', 'billing\r', 'billing ', '\ufeffbilling', HOSTILE])
    await client.admin.alterGroupOffsets(group, [{ topic: 'web', partition: 0, offset: 0 }]);
});

afterAll(() => cluster.stop());

const run = (...words: string[]) => moldau(words, '', cluster.bootstrap);

/** The arguments that a shell passes to the command. */
function shellArguments(command: string): string[] {
  const printed = execFileSync('bash', ['-c', `printf '%s\\0' ${command}`], { encoding: 'utf8' });
  return printed.split('\0').slice(0, -1);
}

test('groups list prints one distinct row for each group', async () => {
  const [, ...rows] = (await run('groups', 'list')).stdout.trimEnd().split('\n');
  expect(rows.map((row) => row.split('  ')[0]).sort()).toEqual(
    ['billing', 'billing\\x0d', 'billing\\x20', '\\ufeffbilling', ESCAPED].sort(),
  );
});

test.each([
  [['groups', 'describe', HOSTILE]],
  [['groups', 'describe', `no ${HOSTILE}`]],
  [['groups', 'reset-offsets', `new ${HOSTILE}`, '--topic', 'web', '--to-earliest']],
  [['groups', 'delete-offsets', `no ${HOSTILE}`, '--topic', 'web']],
  [['groups', 'delete', `no ${HOSTILE}`]],
  [['groups', 'delete', HOSTILE]],
  [['topics', 'describe', HOSTILE]],
  [['topics', 'delete', HOSTILE]],
  [['transactions', 'describe', HOSTILE]],
  [['transactions', 'abort', HOSTILE]],
  [['users', 'remove', HOSTILE]],
  [['users', 'remove', HOSTILE, '--role', 'ops']],
  [['acls', 'explain', '--principal', 'User:ana', '--operation', 'read', '--group', HOSTILE]],
  [['reassign', 'apply', HOSTILE]],
  [['reassign', 'cancel', HOSTILE]],
])('%j escapes the name', async (words) => {
  const { stdout, stderr } = await run(...words);
  expect(stdout + stderr).toContain(ESCAPED);
  expect((stdout + stderr).replaceAll('\n', '')).not.toMatch(/[\p{Cc}\u202e]/u);
});

test('doctor escapes the names in its findings', async () => {
  await client.admin.alterQuotas({ user: HOSTILE }, { set: { producer_byte_rate: 1000 } });
  const { stdout } = await run('doctor');
  expect(stdout).toContain(ESCAPED);
  const command = /to remove it: (.*)/.exec(stdout)![1]!;
  expect(shellArguments(command)).toEqual(['moldau', 'quotas', 'remove', '--for-user', HOSTILE]);
  expect(command).not.toContain('\u202e');
});

test('the command that is suggested for a group with members names that group', async () => {
  const group = '$(echo substituted)';
  await using consumer = client.consumer({ group, topics: ['web'] });
  const assignment = () => consumer.poll({ timeoutMs: 10 }).then(() => consumer.assignment);
  await expect.poll(assignment).toHaveLength(1);
  const { stderr } = await run('groups', 'reset-offsets', group, '--topic', 'web', '--to-earliest');
  const command = /\((moldau .* --members) /.exec(stderr)![1]!;
  expect(shellArguments(command)).toEqual(['moldau', 'groups', 'describe', group, '--members']);
});

test.each(['a\nb', "it's; echo x", HOSTILE])('other suggested commands keep %j as one word', async (name) => {
  const explained = await run('acls', 'explain', '--principal', 'User:ana', '--operation', 'read', '--group', name);
  expect(shellArguments(/to change that: (.*)/.exec(explained.stdout)![1]!)).toContain(name);
  const consumed = await run('consume', 'web', '--group', name, '--offset', '0');
  expect(shellArguments(/(moldau groups .* --topic web)/.exec(consumed.stderr)![1]!)).toContain(name);
  const limited = await run('quotas', 'set', '--for-user', `User:${name}`, 'producer_byte_rate=1MB');
  expect(shellArguments(/--for-user .*/.exec(limited.stderr)![0])).toEqual(['--for-user', name]);
});

test('users add suggests the name without its type as one word', async () => {
  const { stderr } = await run('users', 'add', "User:it's; echo x");
  expect(shellArguments(/moldau users add .*/.exec(stderr)![0])).toEqual(['moldau', 'users', 'add', "it's; echo x"]);
});

test('a suggested command keeps a directory as one word', () => {
  const dir = mkdtempSync(join(tmpdir(), 'my data $(echo x) '));
  try {
    const node = { id: 1, pid: null, roles: ['broker'], client: '', peer: '', http: '', dir };
    writeFileSync(join(dir, 'cluster.json'), JSON.stringify({ clusterId: 'c', nodes: [node] }));
    expect(() => runningNode({ dir, id: '1' })).toThrow(`start it with moldau node start 1 --dir '${dir}'`);
  } finally {
    rmSync(dir, { recursive: true });
  }
});
