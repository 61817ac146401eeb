// Measurements of clusters under load, without faults.
import { setTimeout as sleep } from 'node:timers/promises';
import { usageOf } from '../../kit/clusters/node-usage.ts';
import type { System } from '../../kit/clusters/system.ts';
import { runProgram } from '../../kit/run-program.ts';
import { type Latency, Load, librdkafkaProgram } from '../load/load.ts';
import { BATCHING, measureLatency, measureThroughput, type Workload, withTopic } from '../measure.ts';
import { type Measurements, MOLDAU, rateKept } from './compare-peers.ts';
import type { Comparison, Measure, Run } from './comparisons.ts';

const KIB = 1024;
const FAN_OUT = { groups: 20, rate: 20_000 } as const;
const TRANSACTIONS = { producers: 4, records: 100 } as const;
const SOAK_LOAD = 0.6;
/** Retention deletes old records during the run, or they would fill the disk. */
const SOAK_RETENTION = { 'segment.bytes': 64 * 2 ** 20, 'retention.bytes': 256 * 2 ** 20 } as const;
/** Memory is sampled `all` times. A result consists of the last `counted` samples before its moment. */
const SOAK_SAMPLES = { all: 400, counted: 20 } as const;

export function throughput(workload: Pick<Workload, 'bytes' | 'acks' | 'settings'>): Measure {
  return async ({ system, load, seconds, warmsUp }) => {
    const measured = await measureThroughput(system, load, { ...workload, seconds, warmsUp });
    return {
      produce: measured.produceMBps,
      'produce records': measured.produceRecordsPerSecond,
      'produce CPU per node': measured.produceCpuSecondsPerGB,
      'produce CPU of the client': measured.producerCpuSecondsPerGB,
      consume: measured.consumeMBps,
      'consume CPU per node': measured.consumeCpuSecondsPerGB,
      'consume CPU of the client': measured.consumerCpuSecondsPerGB,
      'memory per node': measured.residentMB,
    };
  };
}

/** Every replica flushes before the acknowledgement, and each flush takes `delayMs` longer. */
export function flushed(delayMs: number): Measure {
  return async (run) => {
    const settings = run.system.name === 'moldau' ? { 'log.durability': 'fsync' } : { 'flush.messages': 1 };
    const before = run.flushes.count;
    run.flushes.delayBy(delayMs);
    const measured = await throughput({ bytes: KIB, acks: 'all', settings })(run).finally(() => run.flushes.delayBy(0));
    const flushes = run.flushes.count - before;
    if (flushes === 0) throw new Error('its flushes bypass the library that delays them');
    return { ...measured, flushes };
  };
}

export function latency(rate: number): Measure {
  return async ({ system, load, seconds, warmsUp }) => {
    const workload = { bytes: KIB, acks: 'all', seconds: warmsUp ? seconds : 2 * seconds } as const; // rare delays take time to show
    const produced = await measureLatency(system, load, workload, rate);
    const { p50Ms, p99Ms, p999Ms } = produced;
    return { 'produce p50': p50Ms, 'produce p99': p99Ms, 'produce p99.9': p999Ms, ...rateKept(produced, rate) };
  };
}

/** Many groups consume the records of one producer as they arrive. */
export function fanOut({ system, load, seconds }: Run): Promise<Measurements> {
  const { groups, rate } = FAN_OUT;
  return withTopic(system, { bytes: KIB }, async (stream) => {
    using readers = await load.follow(stream, groups, Math.ceil(seconds * rate), seconds);
    const before = usageOf(system);
    const produced = await load.produce({ ...stream, settings: { acks: 1, ...BATCHING } }, seconds, rate);
    const read = await readers.finish();
    const gigabytes = (read.records * KIB) / 1e9;
    const cpuSeconds = usageOf(system).cpuSeconds - before.cpuSeconds;
    return {
      'CPU per node': cpuSeconds / gigabytes,
      consume: (1000 * gigabytes) / read.seconds,
      "reader's p50": read.p50Ms!,
      "reader's p99": read.p99Ms!,
      ...rateKept(produced, rate),
    };
  });
}

/** Each producer commits consecutive transactions. Then all records are read back and verified. */
export async function transactions({ system, seconds }: Run): Promise<Measurements> {
  const { producers, records } = TRANSACTIONS;
  const program = await librdkafkaProgram('kafka-transactions');
  return await withTopic(system, { bytes: KIB }, async ({ bootstrap, topic, partitions }) => {
    const args = [bootstrap, topic, partitions, KIB, producers, records, seconds].map(String);
    const output = await runProgram(program, args, { timeoutMs: 1000 * Math.ceil(seconds + 120) });
    const { perSecond, p50Ms, p99Ms } = JSON.parse(output.toString()) as Latency & { readonly perSecond: number };
    return { transactions: perSecond, 'transaction p50': p50Ms, 'transaction p99': p99Ms };
  });
}

/** Compares Moldau's memory after a long steady load with its memory after a quarter of that time. */
export function soak(minutes: number): Comparison {
  return (pool, plan) => {
    const measure = async (system: System) => {
      const load = await Load.kafka();
      const peak = (seconds: number) => measureThroughput(system, load, { bytes: KIB, acks: 'all', seconds });
      if (plan.warmSeconds > 0) await peak(plan.warmSeconds / 4);
      const rate = Math.round(SOAK_LOAD * (await peak(Math.min(plan.seconds, 10))).produceRecordsPerSecond);
      const samples = await memoryUnderLoad(system, load, rate, 60 * minutes);
      const before = (end: number) =>
        samples.slice(end - SOAK_SAMPLES.counted, end).map((memory) => ({ 'memory per node': memory }));
      const rivals = new Map([[`Moldau after ${minutes / 4} minutes`, before(SOAK_SAMPLES.all / 4)]]);
      const notes = [`The load was ${Math.round((rate * KIB) / 1e6)} MB/s.`];
      return { moldau: before(SOAK_SAMPLES.all), rivals, notes };
    };
    return pool.alone(MOLDAU, 3, measure, { 'log.retention.check.interval.ms': 1000 });
  };
}

/** Returns memory samples in MB. One group consumes and verifies all records meanwhile. */
function memoryUnderLoad(system: System, load: Load, rate: number, seconds: number): Promise<number[]> {
  return withTopic(system, { bytes: KIB, settings: SOAK_RETENTION }, async (stream) => {
    using reader = await load.follow(stream, 1, Math.ceil(seconds * rate), seconds);
    const begin = performance.now();
    const producing = load.produce({ ...stream, settings: { acks: 'all', ...BATCHING } }, seconds, rate);
    const working = Promise.all([producing, reader.finish()]);
    const samples: number[] = [];
    while (samples.length < SOAK_SAMPLES.all) {
      const due = begin + (1000 * seconds * (samples.length + 1)) / SOAK_SAMPLES.all;
      await Promise.race([sleep(Math.max(0, due - performance.now())), working]);
      samples.push(usageOf(system).residentBytes / 1e6);
    }
    const [{ longestMs }] = await working;
    if (longestMs! > 5000 + 50 * seconds)
      throw new Error(`the nodes fell ${Math.round(longestMs! / 1000)} s behind the load`);
    return samples;
  });
}
