import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { runAsProcess, start } from '../../kit/programs/moldau.ts';
import { until } from '../../kit/until.ts';

const DISABLED = ['--set', 'operations.version.enable=false'];

let home: string;
let supervisor: ChildProcess | undefined;

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'moldau-grow-'));
});

afterEach(async () => {
  await down();
  rmSync(home, { recursive: true, force: true });
});

const run = (words: readonly string[], input = '') => runAsProcess([...words, '--dir', home], input);

async function up(...words: string[]): Promise<void> {
  supervisor = start(['up', '--dir', home, '--port', '0', '--json', ...words]);
  const stderr = supervisor.stderr!.toArray();
  const [first] = await Promise.race([once(supervisor.stdout!, 'data'), once(supervisor, 'close')]);
  if (!Buffer.isBuffer(first)) throw new Error(`moldau up ended: ${(await stderr).join('')}`);
}

async function down(): Promise<void> {
  if (supervisor?.exitCode !== null) return;
  supervisor.kill('SIGTERM');
  await once(supervisor, 'close');
}

async function voterKeys(): Promise<string[]> {
  const { voters } = JSON.parse((await run(['quorum', 'describe', '--json'])).stdout);
  return voters.map(({ directoryId }: { directoryId: string }) => directoryId);
}

test('a directory of one node grows to three voters, and its founder rejoins after the loss of its disk', async () => {
  await up('--nodes', '1', ...DISABLED);
  await run(['topics', 'create', 'web']);
  await run(['produce', 'web'], 'kept\n');
  await down();
  const files = () => ['cluster.json', 'cluster.properties'].map((name) => readFileSync(join(home, name), 'utf8'));
  const before = files();
  expect(await run(['up', '--port', '0', '--nodes', '3', ...DISABLED])).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('operations.version.enable'),
  });
  expect(files()).toEqual(before);

  await up('--nodes', '3', '--set', 'operations.version.enable=true');
  await until('three nodes vote', async () => (await voterKeys()).length === 3);
  expect((await run(['produce', 'web'], 'added\n')).code).toBe(0);
  expect((await run(['consume', 'web', '--from-beginning', '--max-messages', '2'])).stdout).toBe('kept\nadded\n');
  const [former] = await voterKeys();
  await down();

  rmSync(join(home, 'node-1'), { recursive: true });
  await up();
  await until('node 1 votes under its new key', async () => {
    const keys = await voterKeys();
    return keys.length === 3 && !keys.includes(former!);
  });
});

test('a secured directory issues certificates to the nodes that it gains', async () => {
  await up('--nodes', '1');
  expect(await run(['secure'])).toMatchObject({ code: 0 });
  await down();
  await up('--nodes', '3');
  await until('three nodes vote', async () => (await voterKeys()).length === 3);
});

test('storage format founds a cluster once, and only with --standalone and operations.version', async () => {
  const file = join(home, 'node.properties');
  writeFileSync(file, `node.id=2\nlog.dirs=${join(home, 'node')}\n`);
  const format = (...words: string[]) => runAsProcess(['storage', 'format', file, ...words]);
  expect(await format()).toMatchObject({ code: 64, stderr: expect.stringContaining('give --standalone') });
  expect(await format('--standalone', ...DISABLED)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('operations.version.enable'),
  });
  const { stdout } = await format('--standalone', '--json');
  expect(JSON.parse(stdout)).toMatchObject({ nodeId: 2, quorumId: expect.stringMatching(/^found-/) });
  expect(await format('--standalone')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('already holds node 2'),
  });
});
