// What is measured on clusters that do their work undisturbed.
import { setTimeout as sleep } from 'node:timers/promises';
import { Load } from '../load/load.ts';
import { BATCHING, measureLatency, measureThroughput, type Workload, withTopic } from '../measure.ts';
import { transact } from '../measure-transactions.ts';
import { evict, touchMemory } from '../page-cache.ts';
import { bytesFromDisk, usageOf } from '../systems/node-usage.ts';
import type { System } from '../systems/system.ts';
import { type Figures, MOLDAU } from './compare-peers.ts';
import type { Contest, Measure, Run } from './contests.ts';

const KIB = 1024;
const FAN_OUT = { groups: 20, rate: 20_000 } as const;
const STEADY_RATE = 1000;
/** A node of Moldau keeps the newest 32 MiB in a cache of its own. */
const CACHED_BYTES = 64 * 2 ** 20;
const SOAK_LOAD = 0.6;
/** Old records go while the load runs, or they would fill any disk. */
const SOAK_RETENTION = { 'segment.bytes': 64 * 2 ** 20, 'retention.bytes': 256 * 2 ** 20 } as const;
/** One sample of memory is taken in each such part of the time, and the last few before a moment stand for it. */
const SOAK_SAMPLES = { all: 400, counted: 20 } as const;

export function throughput(workload: Pick<Workload, 'bytes' | 'acks' | 'settings'>): Measure {
  return async ({ system, load, seconds, warmsUp }) => {
    const figures = await measureThroughput(system, load, { ...workload, seconds, warmsUp });
    return {
      produce: figures.produceMBps,
      'produce records': figures.produceRecordsPerSecond,
      'produce CPU per node': figures.produceCpuSecondsPerGB,
      'produce CPU of the client': figures.producerCpuSecondsPerGB,
      consume: figures.consumeMBps,
      'consume CPU per node': figures.consumeCpuSecondsPerGB,
      'consume CPU of the client': figures.consumerCpuSecondsPerGB,
      'memory per node': figures.residentMB,
    };
  };
}

/** Every replica flushes before the acknowledgement, and each flush takes `delayMs` longer. */
export function flushed(delayMs: number): Measure {
  return async (run) => {
    const settings = run.name === MOLDAU ? { 'log.durability': 'fsync' } : { 'flush.messages': 1 };
    const before = run.flushes.count;
    run.flushes.delayBy(delayMs);
    const figures = await throughput({ bytes: KIB, acks: 'all', settings })(run).finally(() => run.flushes.delayBy(0));
    const flushes = run.flushes.count - before;
    if (flushes === 0) throw new Error('its flushes do not pass the library that delays them');
    return { ...figures, flushes };
  };
}

export function latency(rate: number): Measure {
  return async ({ system, load, seconds, warmsUp }) => {
    const workload = { bytes: KIB, acks: 'all', seconds: warmsUp ? seconds : 2 * seconds } as const; // rare delays take time to show
    const { p50Ms, p99Ms, p999Ms } = await measureLatency(system, load, workload, rate);
    return { 'produce p50': p50Ms, 'produce p99': p99Ms, 'produce p99.9': p999Ms };
  };
}

/** Many groups read what one producer writes, as it comes. */
export function fanOut({ system, load, seconds }: Run): Promise<Figures> {
  const { groups, rate } = FAN_OUT;
  return withTopic(system, { bytes: KIB }, async (stream) => {
    using readers = await load.follow(stream, groups, Math.ceil(seconds * rate), seconds);
    const before = usageOf(system);
    await load.produce({ ...stream, settings: { acks: 1, ...BATCHING } }, seconds, rate);
    const read = await readers.finish();
    const gigabytes = (read.records * KIB) / 1e9;
    const cpuSeconds = usageOf(system).cpuSeconds - before.cpuSeconds;
    return {
      'CPU per node': cpuSeconds / gigabytes,
      consume: (1000 * gigabytes) / read.seconds,
      "reader's p50": read.p50Ms!,
      "reader's p99": read.p99Ms!,
    };
  });
}

/** A backlog is read from the disk while somebody writes to another topic. */
export function catchUp({ system, load, seconds }: Run): Promise<Figures> {
  return withTopic(system, { bytes: KIB }, async (old) => {
    const { records } = await load.produce({ ...old, settings: { acks: 1, ...BATCHING } }, seconds);
    await evict(system.directories, old.topic);
    return await withTopic(system, { bytes: KIB }, async (live) => {
      touchMemory(2 * records * KIB); // for the page cache, and the queue of the consumer
      using producer = await load.keepProducing({ ...live, settings: { acks: 1, 'linger.ms': 0 } }, STEADY_RATE);
      const [before, diskBefore, bytes] = [usageOf(system), bytesFromDisk(system), records * KIB];
      const read = await load.consume(old, records);
      const produced = await producer.finish();
      const cpuSeconds = usageOf(system).cpuSeconds - before.cpuSeconds;
      if (bytesFromDisk(system) - diskBefore < 0.9 * bytes - CACHED_BYTES)
        throw new Error('the backlog did not come from a disk; let TMPDIR name a directory on one');
      await load.consume(live, produced.records);
      return {
        'CPU per node': cpuSeconds / (bytes / 1e9),
        consume: bytes / 1e6 / read.seconds,
        "producer's p50": produced.p50Ms!,
        "producer's p99": produced.p99Ms!,
      };
    });
  });
}

export async function transactions({ system, seconds }: Run): Promise<Figures> {
  const { perSecond, p50Ms, p99Ms } = await transact(system, { producers: 4, records: 100, bytes: KIB }, seconds);
  return { transactions: perSecond, 'transaction p50': p50Ms, 'transaction p99': p99Ms };
}

/** Moldau's memory at the end of a long steady load, beside its own after a quarter of that time. */
export function soak(minutes: number): Contest {
  return (stage, plan) => {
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
    return stage.alone(MOLDAU, 3, measure, { 'log.retention.check.interval.ms': 1000 });
  };
}

/** In MB. One group reads and compares all records meanwhile. */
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
