import { usageOf } from '../kit/clusters/node-usage.ts';
import { PARTITIONS, type Settings, type System } from '../kit/clusters/system.ts';
import type { Latency, Load, LoadResult, Stream } from './load/load.ts';
import { touchMemory } from './page-cache.ts';
import { Admin } from './systems/admin.ts';

export interface Workload {
  /** The size of each value. */
  readonly bytes: number;
  readonly acks: 1 | 'all';
  readonly seconds: number;
  /** Topic settings. */
  readonly settings?: Settings;
  /** The results of this run are discarded. */
  readonly warmsUp?: boolean;
}

/** MB are 10^6 bytes of record values, and GB are 10^9. CPU time and memory are averages per node. */
export interface Throughput {
  readonly produceMBps: number;
  readonly produceRecordsPerSecond: number;
  readonly produceCpuSecondsPerGB: number;
  readonly consumeMBps: number;
  readonly consumeCpuSecondsPerGB: number;
  readonly residentMB: number;
  /** NaN if the client does not report its CPU time. */
  readonly producerCpuSecondsPerGB: number;
  readonly consumerCpuSecondsPerGB: number;
}

/** Producer settings for maximum throughput. */
export const BATCHING = { 'linger.ms': 5, 'batch.size': 1_000_000 } as const;
/** About the most that a cluster stores per second of a run. */
const TOUCHED_BYTES = 800e6;
/** The files of a deleted topic are removed before the next run starts. */
export const DELETION = { 'file.delete.delay.ms': 100 } as const;

let topics = 0;

/**
 * Runs `use` with a new topic, and then deletes the topic. After a failure the topic stays until its cluster is
 * removed.
 */
export async function withTopic<Result>(
  system: System,
  { bytes, settings, partitions = PARTITIONS }: Pick<Workload, 'bytes' | 'settings'> & { readonly partitions?: number },
  use: (stream: Stream) => Promise<Result>,
): Promise<Result> {
  const [admin, topic] = [new Admin(system), `bench${++topics}`];
  await admin.createTopic({ name: topic, partitions }, { ...DELETION, ...settings });
  const { bootstrap, authority } = system;
  const tls = authority === undefined ? {} : { 'security.protocol': 'SSL', 'ssl.ca.location': authority };
  const result = await use({ bootstrap, topic, partitions, bytes, settings: tls });
  await admin.deleteTopic(topic);
  return result;
}

/** Produces as fast as possible, and then consumes and verifies every record. */
export function measureThroughput(system: System, load: Load, workload: Workload): Promise<Throughput> {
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

/** Measures from the time a record was due to its acknowledgement. The system must be able to sustain `rate`. */
export function measureLatency(
  system: System,
  load: Load,
  workload: Workload,
  rate: number,
): Promise<Latency & LoadResult> {
  const { acks, seconds } = workload;
  return withTopic(system, workload, async (stream) => {
    const produced = await load.produce({ ...stream, settings: { acks, 'linger.ms': 0 } }, seconds, rate);
    await load.consume(stream, produced.records);
    return produced as Latency & LoadResult;
  });
}
