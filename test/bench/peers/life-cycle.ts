// Measurements of a three-node cluster while it starts, grows, loses nodes and restarts.
import { setTimeout as sleep } from 'node:timers/promises';
import { bytesWithSharedOnce, usageOf } from '../../kit/clusters/node-usage.ts';
import type { System } from '../../kit/clusters/system.ts';
import { until } from '../../kit/until.ts';
import { Load } from '../load/load.ts';
import { withTopic } from '../measure.ts';
import { Admin, type Topic } from '../systems/admin.ts';
import { Probe } from '../systems/probe.ts';
import type { Measurements } from './compare-peers.ts';

const IDS = [1, 2, 3];
/**
 * Apache Kafka rejects a topic of 10,000 partitions, because one request may create only that many metadata records.
 */
const TOPIC_PARTITIONS_MAX = 1000;
const IDLE_MS = 2000;
const RATE = 5000;
/** How long the load runs before a leader is killed, and after its successors are known. */
const LOAD_MS = 1000;
/** By default librdkafka looks for a new leader once a second, and the gap would measure the client. */
const FAST_REFRESH = {
  'enable.idempotence': 'true',
  'linger.ms': 0,
  'retry.backoff.ms': 10,
  'topic.metadata.refresh.interval.ms': 50,
  'topic.metadata.refresh.fast.interval.ms': 10,
  'metadata.max.age.ms': 900_000,
} as const;

let created = 0;

/** The time from process start until a new topic acknowledges a record. */
export async function firstStart(system: System): Promise<Measurements> {
  const probe = await create(system, [{ name: 'first', partitions: 1 }]);
  await sleep(IDLE_MS / 2);
  const held = memoryOf(system);
  await probe.readBack();
  return { 'first acknowledgement': (probe.firstAt! - system.launchedAt) / 1000, ...held };
}

/**
 * Each step lasts until every partition has acknowledged a record. `meanwhile` runs before all nodes are
 * killed.
 */
export async function manyPartitions(
  system: System,
  partitions: number,
  meanwhile?: () => Promise<Measurements>,
): Promise<Measurements> {
  const admin = new Admin(system);
  const topics = Array.from({ length: Math.ceil(partitions / TOPIC_PARTITIONS_MAX) }, (_, index) => ({
    name: `many${index}`,
    partitions: Math.min(TOPIC_PARTITIONS_MAX, partitions - index * TOPIC_PARTITIONS_MAX),
  }));
  await admin.untilHealthy();
  const begin = performance.now();
  const first = await create(system, topics);
  const createSeconds = (performance.now() - begin) / 1000;
  await sleep(IDLE_MS);
  const { cpuSeconds } = usageOf(system);
  await sleep(IDLE_MS);
  const idle = {
    ...memoryOf(system),
    'idle CPU per node': (100_000 * (usageOf(system).cpuSeconds - cpuSeconds)) / IDLE_MS,
  };
  const more = await meanwhile?.();

  await Promise.all(IDS.map((id) => system.kill(id)));
  const [second, launchedAt] = [new Probe(admin, topics), performance.now()];
  const [servedAt] = await Promise.all([
    second.write().then(() => performance.now()),
    ...IDS.map((id) => system.start(id)),
  ]);
  await first.readBack();
  await second.readBack();
  return {
    ...idle,
    ...more,
    create: createSeconds,
    'first acknowledgement after kill -9': (second.firstAt! - launchedAt) / 1000,
    'start after kill -9': (servedAt - launchedAt) / 1000,
  };
}

/** Kills a leader that is not the active controller. The gap is the longest wait of a record. */
export async function leaderKilled(system: System): Promise<Measurements> {
  const [admin, load] = [new Admin(system), await Load.kafka()];
  return await withTopic(system, { bytes: 1024 }, async (stream) => {
    const topic = { name: stream.topic, partitions: stream.partitions };
    using producer = await load.keepProducing({ ...stream, settings: FAST_REFRESH }, RATE);
    await sleep(LOAD_MS);
    const controller = await admin.activeController();
    const victim = (await admin.leaders(topic)).find((leader) => leader > 0 && leader !== controller);
    if (victim === undefined) throw new Error('the active controller leads all partitions');
    await system.kill(victim);
    await until('other brokers lead', async () => (await admin.leaders(topic)).every((id) => id > 0 && id !== victim));
    await sleep(LOAD_MS);
    const { records, longestMs } = await producer.finish();
    await load.consume(stream, records);
    await system.start(victim);
    await admin.untilHealthy();
    return { 'longest gap': longestMs! };
  });
}

/** The time from killing the active controller until its successor has accepted a topic. */
export async function controllerKilled(system: System): Promise<Measurements> {
  const [admin, topic] = [new Admin(system), { name: `next${++created}`, partitions: 1 }];
  const [victim, begin] = [await admin.activeController(), performance.now()];
  await system.kill(victim);
  await admin.createTopic(topic, {}, IDS.length - 1);
  const gapMs = performance.now() - begin;
  await system.start(victim);
  await admin.untilHealthy();
  const probe = new Probe(admin, [topic]);
  await probe.write();
  await probe.readBack();
  return { 'next topic accepted': gapMs };
}

/** Runs `manyPartitions` with both failovers in it. */
export function growth(system: System, partitions: number): Promise<Measurements> {
  return manyPartitions(system, partitions, async () => ({
    ...(await leaderKilled(system)),
    ...(await controllerKilled(system)),
  }));
}

async function create(system: System, topics: readonly Topic[]): Promise<Probe> {
  const admin = new Admin(system);
  for (const topic of topics) await admin.createTopic(topic);
  const probe = new Probe(admin, topics);
  await probe.write();
  return probe;
}

/** The total resident memory of all nodes in MB, as a plain sum and with shared pages counted once. */
function memoryOf(system: System): Measurements {
  return {
    memory: (usageOf(system).residentBytes * IDS.length) / 1e6,
    'memory, shared pages once': bytesWithSharedOnce(system) / 1e6,
  };
}
