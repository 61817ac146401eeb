import type { Latency, Load, Stream } from './load/load.ts';
import { touchMemory } from './page-cache.ts';
import { Admin } from './systems/admin.ts';
import { usageOf } from './systems/node-usage.ts';
import { PARTITIONS, type Settings, type System } from './systems/system.ts';

export interface Workload {
  /** Of each value. */
  readonly bytes: number;
  readonly acks: 1 | 'all';
  readonly seconds: number;
  /** Of its topic. */
  readonly settings?: Settings;
  /** Nobody will look at the figures. */
  readonly warmsUp?: boolean;
}

/** MB are 10^6 bytes of values, GB 10^9. CPU and memory are those of one node, as a mean of all. */
export interface Figures {
  readonly produceMBps: number;
  readonly produceRecordsPerSecond: number;
  readonly produceCpuSecondsPerGB: number;
  readonly consumeMBps: number;
  readonly consumeCpuSecondsPerGB: number;
  readonly residentMB: number;
  /** NaN where the client does not tell. */
  readonly producerCpuSecondsPerGB: number;
  readonly consumerCpuSecondsPerGB: number;
}

/** Of a client that sends as much as it can. */
export const BATCHING = { 'linger.ms': 5, 'batch.size': 1_000_000 } as const;
/** For each second of a run: about what the nodes of a cluster store in it at most. */
const TOUCHED_BYTES = 800e6;
/** Files go soon after their topic, before the next run begins. */
const DELETION = { 'file.delete.delay.ms': 100 } as const;

let topics = 0;

/** Runs `use` with a new topic, and deletes that afterwards. After a failure it stays, and goes with its cluster. */
export async function withTopic<Result>(
  system: System,
  { bytes, settings }: Pick<Workload, 'bytes' | 'settings'>,
  use: (stream: Stream) => Promise<Result>,
): Promise<Result> {
  const [admin, topic] = [new Admin(system), `bench${++topics}`];
  await admin.createTopic({ name: topic, partitions: PARTITIONS }, { ...DELETION, ...settings });
  const { bootstrap, authority } = system;
  const tls = authority === undefined ? {} : { 'security.protocol': 'SSL', 'ssl.ca.location': authority };
  const result = await use({ bootstrap, topic, partitions: PARTITIONS, bytes, settings: tls });
  await admin.deleteTopic(topic);
  return result;
}

/** As much as goes in, then all of it back out and compared. */
export function measureThroughput(system: System, load: Load, workload: Workload): Promise<Figures> {
  const { bytes, acks, seconds, warmsUp } = workload;
  return withTopic(system, workload, async (stream) => {
    if (!warmsUp) touchMemory(TOUCHED_BYTES * seconds);
    const start = usageOf(system);
    const produced = await load.produce({ ...stream, settings: { ...stream.settings, acks, ...BATCHING } }, seconds);
    const middle = usageOf(system);
    const consumed = await load.consume(stream, produced.records);
    const end = usageOf(system);
    const megabytes = (produced.records * bytes) / 1e6;
    const perGB = (cpuSeconds = Number.NaN) => cpuSeconds / (megabytes / 1000);
    return {
      produceMBps: megabytes / produced.seconds,
      produceRecordsPerSecond: produced.records / produced.seconds,
      produceCpuSecondsPerGB: perGB(middle.cpuSeconds - start.cpuSeconds),
      consumeMBps: megabytes / consumed.seconds,
      consumeCpuSecondsPerGB: perGB(end.cpuSeconds - middle.cpuSeconds),
      residentMB: end.residentBytes / 1e6,
      producerCpuSecondsPerGB: perGB(produced.cpuSeconds),
      consumerCpuSecondsPerGB: perGB(consumed.cpuSeconds),
    };
  });
}

/** From the time a record was due to its acknowledgement, at a rate that the system can bear. */
export function measureLatency(system: System, load: Load, workload: Workload, rate: number): Promise<Latency> {
  const { acks, seconds } = workload;
  return withTopic(system, workload, async (stream) => {
    const produced = await load.produce({ ...stream, settings: { acks, 'linger.ms': 0 } }, seconds, rate);
    await load.consume(stream, produced.records);
    return produced as Latency;
  });
}
