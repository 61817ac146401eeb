// The CLI against real node processes. The tests share one cluster and run in order.
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { runAsProcess as moldau, type Result, start } from '../../kit/programs/moldau.ts';

interface Node {
  readonly id: number;
  readonly pid: number | null;
  readonly client: string;
  readonly peer: string;
  readonly http: string;
  readonly dir: string;
}

const directory = mkdtempSync(join(tmpdir(), 'moldau-test-'));
let up: ChildProcess;
let ready: { readonly readyMs: number; readonly bootstrap: string; readonly nodes: readonly Node[] };

const run = (line: string, input = ''): Promise<Result> => moldau(line.split(' '), input, ready.bootstrap);
const nodes = () => (JSON.parse(readFileSync(join(directory, 'cluster.json'), 'utf8')) as { nodes: Node[] }).nodes;

beforeAll(async () => {
  up = start(['up', '--dir', directory, '--port', '0', '--json']);
  const [line] = await once(createInterface({ input: up.stdout! }), 'line');
  ready = JSON.parse(line as string);
});

afterAll(async () => {
  await moldau(['down', '--dir', directory]);
  rmSync(directory, { recursive: true });
});

test('three nodes are three processes, each with a directory of its own', () => {
  expect(ready.readyMs).toBeGreaterThan(0);
  expect(nodes()).toEqual(ready.nodes);
  expect(new Set(ready.nodes.map(({ pid }) => pid)).size).toBe(3);
  for (const { dir } of ready.nodes) expect(existsSync(join(dir, '__cluster_metadata-0'))).toBe(true);
});

test('produced lines are consumed in order, and can be copied record by record', async () => {
  expect(await run('topics create web --partitions 1')).toMatchObject({ code: 0 });
  const lines = Array.from({ length: 2000 }, (_, index) => `${index % 7} line ${index}\n`).join('');
  const sent = await run('produce web --header from=test --key-separator :', lines.replaceAll(' line', ':line'));
  expect(sent).toMatchObject({
    code: 0,
    stderr: expect.stringMatching(/^longest gap \d+ ms, \d+ retries\n2000 records, 0 failed\n$/),
  });

  const read = await run('consume web --from-beginning --max-messages 2000');
  expect(read).toMatchObject({ code: 0, stdout: lines.replace(/^\d /gm, '') });

  const records = await run('consume web --from-beginning --max-messages 2000 --format json');
  expect(await run('produce copy --create --format json', records.stdout)).toMatchObject({ code: 0 });
  const copy = await run('consume copy --partition 0 --offset 0 --max-messages 2000 --format json');
  expect(withoutPlace(copy.stdout)).toEqual(withoutPlace(records.stdout));
  expect((await run('topics list')).stdout).toBe('copy\nweb\n');
});

test('a failed record is reported with its line number, and the rest are sent', async () => {
  const sent = await run('produce web --key-separator =', 'a=1\nalone\nb=2');
  expect(sent.code).toBe(1);
  expect(sent.stderr).toMatch(/^line 2: the key separator '=' is missing\nlongest gap .*\n3 records, 1 failed\n$/);
});

test('an invalid command is rejected in one line before it changes anything', async () => {
  const rejections = await Promise.all([
    run('produce nowhere', 'x\n'),
    run('topics create web'),
    run('topics create wide --replication-factor 9'),
    run(`up --dir ${directory} --port 0`),
    run(`up --dir ${directory}-other --port ${ready.nodes[0]!.client.split(':')[1]}`),
    run(`up --dir ${directory}-other --port 0 --host 192.0.2.1`),
    run('produce web --partition 7', 'x\n'),
    run('topics delete nowhere'),
    run('produce web --config /nowhere', 'x\n'),
  ]);
  expect(existsSync(`${directory}-other`)).toBe(false);
  for (const { code, stdout, stderr } of rejections) {
    expect([code, stdout]).toEqual([2, '']);
    expect(stderr).toMatch(/^moldau: .*\n$/);
  }
  expect(rejections[0]?.stderr).toContain('moldau topics create nowhere');
});

test('a killed node can be restarted, and its pid is kept current', async () => {
  await run('topics create lone --partitions 3 --replication-factor 1');
  expect(await run('consume lone --offset 0 --timeout 300')).toMatchObject({ code: 0, stdout: '', stderr: '' });
  expect(await run(`node kill 2 --dir ${directory}`)).toMatchObject({ code: 0 });
  expect(nodes()[1]?.pid).toBeNull();
  expect(await run('consume lone --offset 0 --timeout 300')).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/^moldau: no leader is reachable for lone-\d, .*\n$/),
  });
  const startedAt = performance.now();
  expect((await run('topics describe lone')).stdout).toMatch(/^\d +none /m);
  expect(performance.now() - startedAt).toBeLessThan(10_000); // the command does not wait for a leader
  expect(await run(`node start 2 --dir ${directory}`)).toMatchObject({ code: 0, stderr: '' });
  expect(nodes()[1]?.pid).not.toBe(ready.nodes[1]?.pid);
  const { brokers } = JSON.parse((await run('brokers list --json')).stdout) as { brokers: { state: string }[] };
  expect(brokers.map(({ state }) => state)).toEqual(['active', 'active', 'active']);
});

test('a signal to up stops all nodes', async () => {
  up.kill('SIGINT');
  const [code] = await once(up, 'exit');
  expect(code).toBe(0);
  expect(nodes().map(({ pid }) => pid)).toEqual([null, null, null]);
});

test('a directory of another node or cluster is rejected and left unchanged', async () => {
  const [one, two] = ready.nodes as readonly [Node, Node];
  const clusterId = JSON.parse(readFileSync(join(directory, 'cluster.json'), 'utf8')).clusterId;
  const serve = (id: number, cluster: string) =>
    moldau([
      'server',
      ...[
        `log.dirs=${one.dir}`,
        `node.id=${id}`,
        `cluster.id=${cluster}`,
        `listeners=PLAINTEXT://${two.client}`,
        `peer.listener=${two.peer}`,
        `http.listener=${two.http}`,
        `controller.quorum.voters=${id}@${two.peer}`,
      ].flatMap((set) => ['--set', set]),
    ]);
  const before = filesIn(one.dir);
  const rejections = [await serve(2, clusterId), await serve(1, 'another-cluster-000000')];
  for (const { code, stdout } of rejections) expect([code, stdout]).toEqual([2, '']);
  expect(rejections[0]!.stderr).toMatch(/^.* holds the data of node 1, not of node 2; .*\n$/);
  expect(rejections[1]!.stderr).toMatch(
    /^.* holds the data of cluster .*, not of cluster another-cluster-000000; .*\n$/,
  );
  expect(filesIn(one.dir)).toEqual(before);
});

/** The files by path, except for the lock file. */
function filesIn(path: string): Map<string, string> {
  const entries = readdirSync(path, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile() && !entry.name.endsWith('-lock'));
  return new Map(
    files.map(({ parentPath, name }) => [join(parentPath, name), readFileSync(join(parentPath, name), 'base64')]),
  );
}

function withoutPlace(lines: string): unknown[] {
  return lines
    .trimEnd()
    .split('\n')
    .map((line) => ({ ...(JSON.parse(line) as object), topic: '', offset: 0, leaderEpoch: 0 }));
}
