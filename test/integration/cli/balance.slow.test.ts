// `moldau balance`, and how `moldau reassign` and the balancer coexist (O7), on a real cluster.

import { afterAll, beforeAll, expect, test } from 'vitest';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { HttpClient } from '../../kit/http-client.ts';
import { moldau, type Result } from '../../kit/programs/moldau.ts';
import { until } from '../../kit/until.ts';

const cluster = new ProcessCluster({
  options: ['--nodes', '3', '--set', 'balancer.disk.max.percent=100'],
  quiet: true,
});
let bootstrap: string;
let api: HttpClient;

const run = (line: string, input = ''): Promise<Result> => moldau(line.split(' '), input, bootstrap);
const json = async (line: string) => JSON.parse((await run(`${line} --json`)).stdout);
const replicasOf = async (topic: string): Promise<number[][]> =>
  (await json(`topics describe ${topic}`)).topics[0].partitions.map(({ replicas }: { replicas: number[] }) => replicas);

beforeAll(async () => {
  await cluster.up();
  ({ bootstrap } = cluster);
  api = new HttpClient(cluster.node(1).http);
});

afterAll(() => cluster.close());

test('an explicit assignment pins a topic until --unpin, and an unknown topic is rejected', async () => {
  await run('configs alter broker --set balancer.mode=heal');
  await run('topics create manual --partitions 3 --replication-factor 1');
  await run('reassign topic manual --replicas-to 1 --execute --wait');
  expect((await json('balance')).pinnedPartitions).toBe(3); // One of them was on broker 1 already.
  expect((await run('balance --unpin manual')).stdout).toMatch(/^unpinned 3 partitions of manual\n/);
  expect((await json('balance')).pinnedPartitions).toBe(0);
  expect((await run('balance --unpin nothing')).stderr).toContain("there is no topic 'nothing'");
  await run('topics delete manual');
});

test('the console also pins the partitions of a topic or a file that need no move', async () => {
  const pinned = (count: number) => expect.poll(async () => (await json('balance')).pinnedPartitions).toBe(count);
  await api.json('POST topics', { name: 'manual', partitions: 3, replicationFactor: 1 });
  const plan = await api.json('POST reassignments/plan', { topic: 'manual', replicasTo: [1] });
  expect(plan.reassignments).toHaveLength(2);
  await api.json('POST reassignments', { ...plan, topic: 'manual' });
  await run('reassign wait');
  await pinned(3);
  await run('balance --unpin manual');
  await pinned(0);
  const file = JSON.stringify({ version: 1, partitions: [{ topic: 'manual', partition: 1, replicas: [1] }] });
  await api.json('POST reassignments', { reassignments: [], file });
  await pinned(1);
  expect(await replicasOf('manual')).toEqual([[1], [1], [1]]);
  await run('topics delete manual');
});

test('a drained broker gets nothing until reassign balance, and neither command pins', async () => {
  await run('topics create web --partitions 3 --replication-factor 2');
  await run('reassign drain --broker 3 --execute --wait');
  await run('configs alter broker --set balancer.min.replication.factor=3');
  const blocked = await run('balance --wait');
  const sentence =
    'web-0, web-1, web-2 wait: the replication factor is too low, and broker 3 is down, in maintenance, cordoned or drained';
  expect([blocked.code, blocked.stdout]).toEqual([1, expect.stringContaining(sentence)]);
  expect(await run('doctor')).toMatchObject({ code: 1, stdout: expect.stringContaining(sentence) });

  await run('configs alter broker --set balancer.mode=off');
  await run('reassign balance --execute --wait');
  await run('configs alter broker --set balancer.mode=heal');
  const report = await json('balance --wait');
  expect(report).toMatchObject({ moves: [], waits: [], pinnedPartitions: 0 });
  expect(report.endedMoves[0].sentence).toMatch(
    /^web-\d was copied to broker \d .* ago: the replication factor was too low$/,
  );
  expect((await replicasOf('web')).map(({ length }) => length)).toEqual([3, 3, 3]);
});

test("reassign list, wait and cancel ignore the balancer's moves", async () => {
  await run('configs alter broker --set balancer.min.replication.factor=1 --set balancer.rate=1000');
  await run('topics create slow --partitions 1 --replication-factor 1');
  for (let batch = 0; batch < 3; batch++) await run('produce slow', `${'x'.repeat(900_000)}\n`);
  await run('configs alter broker --set balancer.min.replication.factor=2');
  await until('the size of the move is known', async () => (await json('balance')).moves[0]?.bytesLeft > 0);
  expect((await run('balance')).stdout).toMatch(/slow-0 is copied to broker \d: the replication factor is too low; /);
  expect((await run('reassign list')).stdout).toBe('no reassignment is in progress\n');
  expect((await run('reassign wait')).stdout).toBe('no reassignment is in progress\n');
  expect((await run('reassign cancel')).stdout).toBe('0 reassignments canceled\n');
  expect((await json('topics describe slow')).topics[0].replicationFactor).toBe(1);
  await run('configs alter broker --set balancer.rate=50000000');
  expect((await run('balance --wait')).code).toBe(0);
  expect((await replicasOf('slow'))[0]).toHaveLength(2);
});

test('reassign cancel says that the broker of a canceled drain stays drained', async () => {
  const [[broker]] = (await replicasOf('slow')) as [[number]];
  await run('topics delete web');
  await run(`reassign drain --broker ${broker} --throttle 1000 --execute`);
  expect((await run('reassign cancel')).stderr).toContain(`broker ${broker} stays drained`);
});
