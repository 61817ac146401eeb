import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import type { Cluster } from '@moldau/client';
import { expect, test } from 'vitest';
import { startReady } from '../../kit/clusters/node-process.ts';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { HttpClient } from '../../kit/http-client.ts';
import { Ledger } from '../../kit/load/ledger.ts';
import { NumberedLoad } from '../../kit/load/numbered-load.ts';
import { verify } from '../../kit/load/verify.ts';
import { moldau } from '../../kit/programs/moldau.ts';
import { until } from '../../kit/until.ts';

async function write(client: Cluster, ledger: Ledger, count = 600): Promise<void> {
  const load = new NumberedLoad(client, ledger, { count });
  await load.done();
  expect(load.acknowledged).toBe(count);
}

async function replicasIn(client: Cluster, path: string): Promise<string[]> {
  const dirs = await client.admin.describeLogDirs({ replicas: true });
  return dirs.find((dir) => dir.path === path)!.replicas.map(({ topic, partition }) => `${topic}-${partition}`);
}

async function partitions(client: Cluster, topic: string) {
  return (await client.admin.metadata({ topics: [topic] })).topics[0]!.partitions;
}

test('a failed directory takes only its replicas offline, and the balancer replaces them', async () => {
  await using nodes = new ProcessCluster();
  const all = await nodes.voters({ 'balancer.mode': 'heal', 'offsets.topic.num.partitions': 1 });
  for (const node of all) node.configure({ 'log.dirs': `${node.dir},${node.dir}-b` });
  await startReady(...all);
  const [first] = all;
  const disk = `${first.dir}-b`;
  const client = await nodes.connect(all);
  const cli = (...words: string[]) => moldau(words, '', all[1].client);
  const [web, single] = [new Ledger('web', 6), new Ledger('single', 1)];
  await client.admin.createTopic({ name: 'web', partitions: 6, replicationFactor: 3 });
  await client.admin.createTopic({ name: 'single', assignment: [[1]] });
  for (const ledger of [web, single]) await write(client, ledger);
  expect(await replicasIn(client, disk)).not.toEqual([]);
  expect(await cli('logdirs', 'move', 'single-0', '--broker', '1', '--to', `${disk}/`, '--wait')).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('single-0 is in'),
  });
  const affected = await replicasIn(client, disk);

  renameSync(disk, `${disk}-away`);
  const isAsExpected = ({ partition, isr }: { partition: number; isr: readonly number[] }) =>
    isr.includes(1) !== affected.includes(`web-${partition}`);
  await until('only its replicas have left the ISR', async () => (await partitions(client, 'web')).every(isAsExpected));
  await write(client, web);
  expect((await cli('logdirs', '--broker', '1')).stdout).toMatch(/-b +offline.*\n.*log-directory.json is gone/);
  expect(await cli('doctor')).toMatchObject({ code: 1, stdout: expect.stringContaining(`${disk} is offline`) });
  expect(await (await fetch(`http://${first.http}/metrics`)).text()).toMatch(/offlinelogdirectorycount.* 1\n/);
  const intoFailed = await cli('logdirs', 'move', 'web-0', '--broker', '1', '--to', disk);
  expect(intoFailed).toMatchObject({ code: 1, stderr: expect.stringContaining('offline') });

  expect((await cli('configs', 'alter', 'broker', '--set', 'balancer.node.lost.ms=1000')).code).toBe(0);
  await until('the ISRs are whole', async () => (await partitions(client, 'web')).every(({ isr }) => isr.length === 3));
  expect(await replicasIn(client, disk)).toEqual(['single-0']);

  await first.end('SIGINT');
  renameSync(`${disk}-away`, disk);
  await startReady(first);
  for (const ledger of [web, single]) await write(client, ledger);
  for (const ledger of [web, single]) await verify(client, ledger);
  // The journal is set aside too if it still had records of these replicas when the disk failed.
  const strays = readdirSync(disk).flatMap((name) => /^(.*)\.\d+-stray$/.exec(name)?.[1] ?? []);
  expect(strays.sort()).toEqual(affected.filter((name) => name !== 'single-0').sort());
});

test('metadata.log.dir keeps replicas out of the home directory, and a disk can be drained', async () => {
  await using nodes = new ProcessCluster();
  const node = await nodes.add(1, {});
  const [home, a, b] = [node.dir, `${node.dir}-a`, `${node.dir}-b`];
  expect(await moldau(['node', 'format', '--standalone', '--set', `log.dirs=${a} ${b}`])).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('separate the paths with commas'),
  });
  // Each directory is the root of a new ext4 volume.
  const recovered = [home, a, b].map((path) => join(path, 'lost+found'));
  for (const path of recovered) mkdirSync(path, { recursive: true });
  node.configure({ 'metadata.log.dir': home, 'log.dirs': `${a},${b}` });
  await startReady(node);
  const client = await nodes.connect([node]);
  const cli = (...words: string[]) => moldau(words, '', node.client);
  const move = (to: string, ...names: string[]) =>
    cli('logdirs', 'move', ...names, '--broker', '1', '--to', to, '--wait');
  const ledger = new Ledger('web', 4);
  await client.admin.createTopic({ name: 'web', partitions: 4 });
  await write(client, ledger, 20_000);
  expect([home, a, b].map((path) => readdirSync(path).filter((name) => /^web-/.test(name)).length)).toEqual([0, 2, 2]);

  expect((await cli('configs', 'alter', 'broker', '1', '--set', `cordoned.log.dirs=${b}`)).code).toBe(0);
  await until('the directory is cordoned', async () => (await cli('logdirs')).stdout.includes('cordoned'));
  expect((await move(b, ...(await replicasIn(client, a)))).stderr).toContain('is in cordoned.log.dirs');
  expect((await move('/nowhere', 'web-0')).stderr).toContain(`the log directories of broker 1 are ${a}, ${b}`);
  const inB = await replicasIn(client, b);
  for (const [typo, code] of Object.entries({ 'wbe-1': 1, 'web:0-4': 1, wbe: 2 })) {
    const stderr = expect.stringMatching(/broker 1 has no replica.*nothing was moved/s);
    expect(await move(a, ...inB, typo)).toMatchObject({ code, stdout: '', stderr });
  }
  expect(await replicasIn(client, b)).toEqual(inB);
  const [moved] = await Promise.all([move(a, inB.join()), write(client, ledger, 20_000)]);
  expect(moved.code).toBe(0);
  expect((await move(a, 'web', 'web:0,1')).stdout.match(/ is in /g)).toHaveLength(4);
  await verify(client, ledger);

  await node.end();
  node.configure({ 'log.dirs': a });
  await startReady(node);
  await verify(client, ledger);
  expect(JSON.parse((await cli('logdirs', '--json')).stdout)).toMatchObject([{ path: a, state: 'online' }]);
  expect(existsSync(join(home, 'state.mdb'))).toBe(true);
  expect(recovered.map((path) => readdirSync(path))).toEqual([[], [], []]);
});

test('a plan moves present and new replicas to its log_dirs, from the command and from the console', async () => {
  await using nodes = new ProcessCluster();
  const all = await nodes.voters({ 'balancer.mode': 'OFF' });
  for (const node of all) node.configure({ 'log.dirs': `${node.dir},${node.dir}-b` });
  await startReady(...all);
  const [one, two, three] = all;
  const client = await nodes.connect(all);
  const ledger = new Ledger('web', 1);
  await client.admin.createTopic({ name: 'web', assignment: [[1]] });
  await write(client, ledger);
  const planOf = (replicas: number[], paths: string[]) =>
    JSON.stringify({ version: 1, partitions: [{ topic: 'web', partition: 0, replicas, log_dirs: paths }] });
  const apply = (plan: string, ...options: string[]) =>
    moldau(['reassign', 'apply', '-', ...options], plan, one.client);
  const used = async () =>
    (await client.admin.describeLogDirs({ replicas: true }))
      .filter(({ replicas }) => replicas.some(({ topic }) => topic === 'web'))
      .map(({ path }) => path)
      .sort();
  const [home] = await used();
  const other = home === one.dir ? `${one.dir}-b` : one.dir;

  const wrong = await apply(planOf([1, 2], [other, one.dir]), '--execute');
  expect(wrong).toMatchObject({ code: 2, stderr: expect.stringContaining('the log directories of broker 2 are') });
  const preview = await apply(planOf([1], [other]), '--json');
  expect(JSON.parse(preview.stdout).logDirMoves).toMatchObject([{ broker: 1, path: other, state: 'planned' }]);
  expect([await used(), await client.admin.listPartitionReassignments()]).toEqual([[home], []]);

  expect(await apply(preview.stdout, '--execute', '--wait')).toMatchObject({ code: 0 });
  expect(await used()).toEqual([other]);
  expect((await apply(planOf([1], [other]))).stdout).toBe('nothing to move\n');

  // The new replicas go to a first and a second directory, so that the brokers' own choice cannot satisfy the plan.
  const paths = [other, two.dir, `${three.dir}-b`];
  expect(await apply(planOf([1, 2, 3], ['any', ...paths.slice(1)]), '--execute', '--wait')).toMatchObject({ code: 0 });
  expect(await used()).toEqual(paths.toSorted());

  const post = async (path: string, body: unknown) => {
    const headers = { 'content-type': 'application/json' };
    const response = await fetch(`http://${one.http}/api/v1/${path}`, {
      method: 'POST',
      headers,
      body: JSON.stringify(body),
    });
    return (await response.json()) as Record<string, unknown>;
  };
  const back = [home!, `${two.dir}-b`];
  const started = await post('reassignments', await post('reassignments/plan', { file: planOf([1, 2], back) }));
  expect(started).toEqual({ results: [{ topic: 'web', partition: 0 }] });
  await until('the replicas have moved back', async () => String(await used()) === String(back.toSorted()));
  const { reassignments } = await post('reassignments/plan', { file: planOf([1, 2], [other, 'any']) });
  await post('reassignments', { reassignments, file: planOf([1, 2], [other, 'any']) });
  await until('the file alone has moved it', async () => String(await used()) === String([other, back[1]].toSorted()));
  await verify(client, ledger);
});

test('reassign list, cancel and wait cover the moves between log directories', async () => {
  await using nodes = new ProcessCluster();
  const node = await nodes.add(1, {});
  const [a, b] = [`${node.dir}-a`, `${node.dir}-b`];
  node.configure({ 'metadata.log.dir': node.dir, 'log.dirs': `${a},${b}`, 'console.access': 'open' });
  await startReady(node);
  const client = await nodes.connect([node]);
  const cli = (words: string) => moldau(words.split(' '), '', node.client);
  await client.admin.createTopic({ name: 'web', partitions: 1 });
  // The throttle holds a move only after its first block.
  await using producer = client.producer();
  for (let count = 0; count < 4; count++) await producer.send({ topic: 'web', value: randomBytes(700_000) });
  const [from, to] = (await replicasIn(client, a)).includes('web-0') ? [a, b] : [b, a];
  const rate = 'replica.alter.log.dirs.io.max.bytes.per.second';
  expect((await cli(`configs alter broker 1 --set ${rate}=1024`)).code).toBe(0);
  const start = () => client.admin.alterReplicaLogDir({ topic: 'web', partition: 0, broker: 1, path: to });

  for (const cancel of ['reassign cancel', 'reassign cancel web-0']) {
    await start();
    expect((await cli('reassign list')).stdout).toBe(`web-0 is moving to ${to} on broker 1\n`);
    expect(JSON.parse((await cli('reassign list --json')).stdout)).toEqual({
      reassignments: [],
      logDirMoves: [{ topic: 'web', partition: 0, broker: 1, path: to, state: 'moving', error: null }],
    });
    expect(await cli('reassign cancel web-1')).toMatchObject({ code: 2 });
    expect(await cli(cancel)).toMatchObject({ code: 0, stdout: expect.stringContaining(`web-0 stays in ${from}`) });
    expect((await cli('reassign list')).stdout).toBe('no reassignment is in progress\n');
    expect(await replicasIn(client, to)).not.toContain('web-0');
  }

  await start();
  expect(await new HttpClient(node.http).json('DELETE reassignments', {})).toEqual({
    results: [{ topic: 'web', partition: 0 }],
  });
  expect((await cli('reassign list')).stdout).toBe('no reassignment is in progress\n');

  await start();
  const waited = cli('reassign wait').then(async ({ code }) => [code, await replicasIn(client, from)]);
  expect((await cli(`configs alter broker 1 --remove ${rate}`)).code).toBe(0);
  expect(await waited).toEqual([0, expect.not.arrayContaining(['web-0'])]);
});
