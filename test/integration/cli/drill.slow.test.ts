import { cpSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Cluster } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import type { NodeProcess } from '../../kit/clusters/node-process.ts';
import { startReady } from '../../kit/clusters/node-process.ts';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { readAll } from '../../kit/load/read-all.ts';
import { moldau, type Result } from '../../kit/programs/moldau.ts';
import { until } from '../../kit/until.ts';

/** On a loaded machine, only these keep a stall from looking like a failure. */
const PATIENT = { 'broker.session.timeout.ms': 20_000, 'controller.quorum.fetch.timeout.ms': 10_000 };
const TIERED = { 'remote.storage.enable': 'true', 'local.retention.bytes': '0', 'file.delete.delay.ms': '100' };

const values = async (client: Cluster, topic: string) =>
  (await readAll(client, topic)).map(({ value }) => String(value));

async function write(client: Cluster, topic: string, ...texts: string[]): Promise<void> {
  await using producer = client.producer();
  await producer.sendMany(texts.map((value) => ({ topic, value })));
}

async function offloaded(client: Cluster, endOffset: number): Promise<void> {
  await until(`the records up to ${endOffset} are only in the store`, async () => {
    const [partition] = await client.admin.describeReplicas([{ topic: 'web', partition: 0 }]);
    return partition!.remote?.localStartOffset === endOffset;
  });
}

/** Changes with every registration and every election. */
async function controlState(nodes: readonly NodeProcess[], client: Cluster) {
  const [{ topics }, { leaderEpoch, voters }] = await Promise.all([
    client.admin.metadata({ topics: ['orders', 'web'] }),
    client.admin.describeQuorum(),
  ]);
  const partitions = topics.flatMap((topic) => topic.partitions.map((one) => [one.leader, one.leaderEpoch]));
  const registrations = nodes.map(({ log }) => log.split('this broker registered').length);
  return { partitions, leaderEpoch, registrations, voters: voters.map(({ directoryId }) => directoryId) };
}

/** Sends to all partitions of `orders` until `stop`, which resolves to the acknowledged values. No send may fail. */
function startLoad(client: Cluster): { stop(): Promise<string[]> } {
  let isStopped = false;
  const sending = (async () => {
    await using producer = client.producer();
    const sent: string[] = [];
    while (!isStopped) {
      await producer.send({ topic: 'orders', partition: sent.length % 3, value: `live ${sent.length}` });
      sent.push(`live ${sent.length}`);
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
    return sent;
  })();
  sending.catch(() => {});
  return {
    stop() {
      isStopped = true;
      return sending;
    },
  };
}

function objectsIn(store: string): string[] {
  const files = readdirSync(store, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  return files.map(({ parentPath, name }) => relative(store, join(parentPath, name))).sort();
}

/** Runs the commands of the runbook's drill, one for each call, in their order. */
function runbookDrill(drill: readonly NodeProcess[]) {
  const runbook = readFileSync(join(import.meta.dirname, '../../../docs/operations/runbook.md'), 'utf8');
  const [, script] = /## Restore drill for backups\n.*?```sh\n(.*?)```/s.exec(runbook)!;
  const lines = script!.split('\n').map((line) => line.replace(/ *#.*/, ''));
  return (command: string, node = drill[0]!): Promise<Result> => {
    const line = lines.find((one) => one.startsWith(`moldau ${command} `))!;
    const own = line.replace('drill-1.properties', node.file).replace('drill-1:9092', node.client);
    return moldau(own.split(' ').slice(1));
  };
}

test('the drill of the runbook, and unmarked copies, leave a live cluster alone', async () => {
  await using nodes = new ProcessCluster();
  await using source = await startCluster({ brokers: 1 });
  const store = join(nodes.directory, 'store');
  mkdirSync(store);
  const settings = {
    ...PATIENT,
    'remote.log.storage.url': `file://${store}`,
    'remote.log.manager.task.interval.ms': 200,
  };
  const [live, drill] = [await nodes.voters(settings), await nodes.voters(settings)];
  await startReady(...live);
  const [before, upstream] = [await nodes.connect(live), await source.client()];
  await before.admin.createTopic({ name: 'orders', assignment: [[1], [2], [3]] });
  await before.admin.createTopic({ name: 'web', partitions: 1, replicationFactor: 3, configs: TIERED });
  await upstream.admin.createTopic({ name: 'feed', partitions: 1 });
  await write(upstream, 'feed', 'early');
  await before.admin.createMirror({ name: 'up', bootstrapServers: source.bootstrap.split(','), topics: ['feed'] });
  await write(before, 'orders', 'backed up');
  await write(before, 'web', 'a', 'b');
  await offloaded(before, 2);
  await until('the mirror has the record', async () => (await values(before, 'feed')).length === 1);

  await Promise.all(live.map((node) => node.end('SIGINT')));
  for (const [index, { dir }] of live.entries()) cpSync(dir, drill[index]!.dir, { recursive: true });
  await startReady(...live);
  const client = await nodes.connect(live);
  await write(client, 'web', 'c');
  await offloaded(client, 3);
  await write(upstream, 'feed', 'late');
  await until('the mirror has both records', async () => (await values(client, 'feed')).length === 2);
  const [state, objects] = [await controlState(live, client), objectsIn(store)];
  const load = startLoad(client);

  await Promise.all(drill.map((node) => node.start()));
  for (const [index, { isRunning, log }] of drill.entries())
    expect([isRunning, log]).toEqual([false, expect.stringContaining(`which runs at ${live[index]!.peer}`)]);

  const run = runbookDrill(drill);
  const marked = await Promise.all(drill.map((node) => run('node mark-restored', node)));
  expect(marked).toMatchObject(drill.map(() => ({ code: 0 })));
  await Promise.all(drill.map((node) => node.start()));
  expect(await run('quorum recover')).toMatchObject({ code: 0, stdout: expect.stringContaining('may keep running') });
  for (const node of drill) await node.ready();
  const copy = await nodes.connect(drill);
  expect((await copy.admin.metadata()).clusterId).toMatch(/^drill-of-/);
  expect(await values(copy, 'orders')).toEqual(['backed up']);
  expect(await values(copy, 'web')).toEqual(['a', 'b']);
  expect(await run('consume')).toMatchObject({ code: 0, stdout: expect.stringContaining('backed up') });
  await write(copy, 'web', 'only in the drill');
  await offloaded(copy, 3);
  await until('the mirror is blocked', async () => (await run('doctor')).stdout.includes('drill does not connect'));
  expect(await values(copy, 'feed')).toEqual(['early']);

  // The drill deletes its own objects, and cannot be made to delete the original's.
  const inDrill = (line: string) => moldau(line.split(' '), '', drill[0].client);
  const prefix = objects.find((key) => key.startsWith('topics/'))!.split('/')[1]!;
  expect(await run('topics delete')).toMatchObject({ code: 0 });
  await until('its objects are gone', () => objectsIn(store).every((key) => objects.includes(key)));
  for (const line of [`storage restore web --id ${prefix} --take-over`, `storage purge ${prefix} --yes`])
    expect((await inDrill(line)).stderr).toContain('restore drill');
  // In a controlled shutdown, the next broker would take over the deletion and mark the prefix again.
  await Promise.all(drill.map((node) => node.end('SIGKILL')));

  const acknowledged = await load.stop();
  expect(acknowledged.length).toBeGreaterThan(3);
  expect(await controlState(live, client)).toEqual(state);
  expect((await values(client, 'orders')).sort()).toEqual(['backed up', ...acknowledged].sort());
  expect(await values(client, 'web')).toEqual(['a', 'b', 'c']);
  // The live cluster itself removes the manifests that it has replaced.
  const withoutManifests = (keys: readonly string[]) => keys.filter((key) => !key.includes('/manifests/'));
  expect(withoutManifests(objectsIn(store))).toEqual(withoutManifests(objects));
  expect((await moldau(['storage', 'list'], '', live[0].client)).stdout).toContain(prefix);
});
