import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster } from '@moldau/client';
import { expect, test } from 'vitest';
import type { NodeProcess } from '../../kit/clusters/node-process.ts';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { moldau } from '../../kit/programs/moldau.ts';
import { type Change, MemoryS3 } from '../../kit/tiering/memory-s3.ts';
import { s3Settings } from '../../kit/tiering/s3-settings.ts';
import { startBundled } from '../../kit/tiering/start-bundled.ts';
import { until } from '../../kit/until.ts';

const PARTITIONS = 3;
const DRILL_KEY = 'drill';
/** A slow machine must not look like an effect of the drill. */
const PATIENT = { 'broker.session.timeout.ms': 60_000, 'replica.lag.time.max.ms': 60_000 };

async function run(node: NodeProcess, line: string): Promise<string> {
  const { code, stdout, stderr } = await moldau(line.split(' '), '', node.client);
  expect(code, `${line}: ${stderr}`).toBe(0);
  return stdout;
}

/** Sends the numbers from 0 on, until `stop`. That rejects if a send has failed. */
function startLoad(client: Cluster): { stop(): Promise<number> } {
  let isStopped = false;
  const sending = (async () => {
    const producer = client.producer();
    let count = 0;
    for (; !isStopped; await sleep(10))
      await producer.send({ topic: 'web', partition: count % PARTITIONS, value: String(count++) });
    return count;
  })();
  sending.catch(() => {});
  return {
    stop() {
      isStopped = true;
      return sending;
    },
  };
}

const numbersIn = (output: string) =>
  output
    .trim()
    .split('\n')
    .map(Number)
    .sort((a, b) => a - b);

test("the runbook's drill for the bucket does not disturb the live cluster", async () => {
  await using s3 = await MemoryS3.start();
  const changes: Change[] = [];
  s3.onChange = (change) => changes.push(change);
  await using nodes = new ProcessCluster();
  const store = { ...s3Settings(s3.endpoint), 'remote.log.manager.task.interval.ms': 200 };
  const live = await nodes.voters({ ...store, ...PATIENT });
  const drill = await nodes.add(1, { ...store, 'remote.log.storage.s3.access.key.id': DRILL_KEY });
  await startBundled(live);
  const client = await nodes.connect(live);
  const configs = { 'remote.storage.enable': 'true', 'remote.copy.interval.ms': '500', 'file.delete.delay.ms': '2000' };
  await client.admin.createTopic({ name: 'web', partitions: PARTITIONS, replicationFactor: 3, configs });
  const load = startLoad(client);
  const partitions = Array.from({ length: PARTITIONS }, (_, partition) => ({ topic: 'web', partition }));
  const states = () => client.admin.describeReplicas(partitions);
  await until('each partition has an upload', async () =>
    (await states()).every(({ remote }) => remote!.endOffset > 0),
  );
  const leaders = async () => {
    const { topics } = await client.admin.metadata({ topics: ['web'] });
    const { leaderEpoch: quorumEpoch } = await client.admin.describeQuorum();
    return { quorumEpoch, partitions: topics[0]!.partitions.map(({ leader, leaderEpoch }) => [leader, leaderEpoch]) };
  };
  const [leadersBefore, logsBefore] = [await leaders(), live.map(({ log }) => log.length)];

  await startBundled([drill]);
  const [{ clusterId, remoteId }] = JSON.parse(await run(drill, 'storage list --json')).topics;
  const restore = `storage restore --all --from-cluster=${clusterId} --replication-factor 1 --json`;
  const [restored] = JSON.parse(await run(drill, restore)).topics;
  expect(await run(drill, 'storage check --full')).toContain('nothing is missing or corrupt');
  const ends: number[] = restored.partitions.map(({ endOffset }: { endOffset: number }) => endOffset);
  const expected = ends.flatMap((end, partition) =>
    Array.from({ length: end }, (_, at) => at * PARTITIONS + partition),
  );
  const read = await run(drill, `consume web --from-beginning --max-messages ${expected.length}`);
  expect(numbersIn(read)).toEqual(expected.sort((a, b) => a - b));
  await run(drill, 'topics delete web');
  await until('the drill has left nothing', async () => !(await run(drill, 'storage list')).includes('deleting'));
  await drill.end('SIGINT');

  const sent = await load.stop();
  expect(await leaders()).toEqual(leadersBefore);
  for (const [index, { log }] of live.entries()) expect(log.slice(logsBefore[index])).not.toMatch(/regist|fenc/i);
  const ofLive = changes.filter(({ key }) => key.includes(remoteId));
  expect(ofLive.filter(({ signer }) => signer === DRILL_KEY)).toEqual([]);
  expect(ofLive.filter(({ operation, key }) => operation === 'delete' && !key.includes('/manifests/'))).toEqual([]);
  expect(changes.some(({ signer, operation }) => signer === DRILL_KEY && operation === 'delete')).toBe(true);
  expect(await run(live[0], 'storage check --full')).toContain('nothing is missing or corrupt');
  const all = await run(live[0], `consume web --from-beginning --max-messages ${sent}`);
  expect(numbersIn(all)).toEqual(Array.from({ length: sent }, (_, index) => index));
  console.info(`the drill restored ${expected.length} records while the live cluster acknowledged ${sent}`);
});
