// Measurements under the load of typical applications.

import { takePeakBytes, usageOf } from '../../kit/clusters/node-usage.ts';
import type { System } from '../../kit/clusters/system.ts';
import { runProgram } from '../../kit/run-program.ts';
import { watchIdle } from '../calibration.ts';
import { type EverydayLoad, type EverydayResult, runEveryday } from '../load/everyday-load.ts';
import { consumerPerfTest, producerPerfTest } from '../load/kafka-tools.ts';
import { withTopic } from '../measure.ts';
import { touchMemory, untilDiskSettles } from '../page-cache.ts';
import { onOwnCore } from '../systems/cores.ts';
import { watchDevice } from '../systems/device-counters.ts';
import type { SlowFlush } from '../systems/slow-flush.ts';
import { durable } from './cluster-pool.ts';
import { compareWithBest, type Measurements, MOLDAU, rateKept } from './compare-peers.ts';
import { type Comparison, type Lineup, type Measure, onWarmClusters, type WarmUp } from './comparisons.ts';
import { LastingTopics } from './lasting-topics.ts';
import type { Metric } from './row.ts';
import { less, more, WARM } from './workload.ts';

export const FEW_PARTITIONS = 12;
const PACED_PERCENT = 70;
export const PACED = ` at ${PACED_PERCENT} %`;
export const PEAK_MEMORY: Metric = { ...less('peak memory', 'MB'), least: { alwaysBelow: 450 } };

const VALUE_BYTES = 300;
/** The load runs this long before each run counts, so that its connections and buffers exist. */
const RAMP_SECONDS = 0.5;
/** Up to this many records a second, all runs share their topics. */
const LASTING_RATE_MAX = 20_000;
/** About the most that a node stores per second of a run. */
const TOUCHED_BYTES = 300e6;
/** Each idle consumer fetches twice a second. Fewer than this many fetches mean that the consumers stalled. */
const IDLE_FETCHES_MIN = 1.5;
/** Kafka's tools take a number of records. They produce about this many in a second. */
const TOOL_RECORDS = 150_000;
const DURABLE_WARM_SECONDS = 5;

/** With `pinned`, the load runs on the core that a pinned node does not use. */
export function everyday(load: EverydayLoad, { pinned = false } = {}): Measure {
  return async ({ system, topics, seconds, warmsUp }) => {
    const run = async (topic: string) => {
      const [warm, prefix] = [warmsUp ? 0 : RAMP_SECONDS, pinned ? onOwnCore('client') : []];
      let [idleShare, idle] = [watchIdle(), 0];
      const [result] = await runEveryday(system, { ...load, topic, seconds, runs: 1, warm, prefix }, () => {
        [idle, idleShare] = [idleShare(), watchIdle()];
      });
      const fetches = result!.idleFetchesPerSecond ?? 0;
      if (!warmsUp && fetches < IDLE_FETCHES_MIN * (load.idle ?? 0))
        throw new Error(`${load.idle} idle consumers completed only ${fetches} fetches a second`);
      return { ...measurementsOf(result!, load), 'idle time': 100 * idle, ...peakMemory(system, warmsUp) };
    };
    if (load.wait || load['short-lived'] || (load.rate !== undefined && load.rate <= LASTING_RATE_MAX))
      return await run(await topics.with(load.partitions, (load.services ?? 1) * (load.transactions ? 2 : 1)));
    // A faster run writes so much that its topic is deleted before the kernel writes it back.
    if (!warmsUp && load.rate === undefined) touchMemory(TOUCHED_BYTES * seconds);
    else if (!warmsUp) await untilDiskSettles();
    return await withTopic(system, { bytes: VALUE_BYTES, partitions: load.partitions }, ({ topic }) => run(topic));
  };
}

/**
 * Runs the load at full speed, and then at a part of the rival's median throughput. Only the second runs show the
 * latency of the systems rather than the producer's queue. Their results have `PACED` after the name of the metric.
 */
export function fullSpeedThenPaced(load: EverydayLoad, warmUp: WarmUp, lineup: Lineup): Comparison {
  return async (pool, plan, metrics) => {
    const full = await onWarmClusters(1, warmUp, everyday(load), lineup)(pool, plan, metrics);
    const reached = compareWithBest(more('throughput', 'records/s'), full).kafka.median;
    const measure = everyday({ ...load, rate: Math.ceil((reached * PACED_PERCENT) / 100) });
    // That rate would overload the Kafka that flushes.
    const pacedLineup: Lineup = { ...lineup, ...(lineup.flushingKafka && { flushingKafka: 'rests' }) };
    const paced = await onWarmClusters(1, WARM.alike, measure, pacedLineup)(pool, plan, metrics);
    const merged = (first: readonly Measurements[], second?: readonly Measurements[]) =>
      second?.map((later, run) => ({
        ...later, // includes the part of the rate that was kept
        ...Object.fromEntries(Object.entries(later).map(([name, value]) => [`${name}${PACED}`, value])),
        ...first[run],
        'peak memory': Math.max(later['peak memory']!, first[run]!['peak memory']!),
      })) ?? first;
    return {
      ...full,
      moldau: merged(full.moldau, paced.moldau),
      rivals: new Map([...paced.rivals].map(([name, runs]) => [name, merged(full.rivals.get(name)!, runs)])),
      beside: new Map([...full.beside!].map(([name, runs]) => [name, merged(runs, paced.beside!.get(name))])),
      notes: [...new Set([...full.notes, ...paced.notes])],
    };
  };
}

/** Kafka's own tools produce and then consume. The CPU time covers both. */
export function kafkaTools(codec: EverydayLoad['codec']): Measure {
  return ({ system, seconds, warmsUp }) =>
    withTopic(system, { bytes: VALUE_BYTES, partitions: FEW_PARTITIONS }, async (stream) => {
      const records = Math.ceil(TOOL_RECORDS * seconds);
      if (!warmsUp) touchMemory(2 * records * VALUE_BYTES);
      const before = usageOf(system).cpuSeconds;
      const produce = await producerPerfTest(stream, records, codec);
      const consume = await consumerPerfTest(stream, records);
      const cpu = (1e6 * (usageOf(system).cpuSeconds - before)) / records;
      return { 'CPU per record': cpu, produce, consume, ...peakMemory(system, warmsUp) };
    });
}

export interface DurableRuns {
  /** How much longer each flush takes. */
  readonly delayMs: number;
  /** The length of a single run. By default the plan determines the runs. */
  readonly seconds?: number;
}

/**
 * Compares Moldau under its default durability with itself under the same load on few partitions. Each gets a new
 * node, and no other cluster runs, because the device counts the requests of all processes.
 */
export function againstFewPartitions(load: EverydayLoad, { delayMs, seconds }: DurableRuns): Comparison {
  return async (pool, plan) => {
    const length = seconds === undefined ? { seconds: plan.seconds, runs: plan.runs } : { seconds, runs: 1 };
    const measure = async (system: System, flushes: SlowFlush, partitions: number) => {
      const [topic, device] = [await new LastingTopics(system).with(partitions), watchDevice(system.directories[0]!)];
      const runs = { ...load, partitions, topic };
      await runEveryday(system, { ...runs, warm: 0, seconds: RAMP_SECONDS, runs: 1 }); // creates the partitions' files
      await runProgram('sync', ['--file-system', system.directories[0]!], { timeoutMs: 300_000 });
      flushes.delayBy(delayMs);
      const counters: Measurements[] = [];
      const count = () => {
        const { writes, flushes: deviceFlushes } = device();
        counters.push({ 'device writes': writes, 'device flushes': deviceFlushes, 'flush calls': flushes.count });
      };
      const warm = Math.min(plan.warmSeconds, DURABLE_WARM_SECONDS);
      const results = await runEveryday(system, { ...runs, ...length, warm }, count);
      flushes.delayBy(0);
      if (counters.at(-1)!['flush calls'] === counters[0]!['flush calls'])
        throw new Error('its flushes bypass the library that counts and delays them');
      return results.map((result, run) => ({
        ...measurementsOf(result, load),
        ...perSecond(counters[run]!, counters[run + 1]!, result.seconds),
      }));
    };
    const alone = (partitions: number) =>
      pool.alone(durable(MOLDAU), 1, (system, flushes) => measure(system, flushes, partitions));
    const rivals = new Map([[`Moldau with ${FEW_PARTITIONS} partitions`, await alone(FEW_PARTITIONS)]]);
    return { moldau: await alone(load.partitions), rivals, notes: [] };
  };
}

/** The peak of the first run includes the warm-up. */
export function peakMemory(system: System, warmsUp: boolean): Measurements {
  return warmsUp ? {} : { 'peak memory': takePeakBytes(system) / 1e6 };
}

function perSecond(before: Measurements, after: Measurements, seconds: number): Measurements {
  return Object.fromEntries(Object.entries(after).map(([name, count]) => [name, (count - before[name]!) / seconds]));
}

function measurementsOf(result: EverydayResult, { rate }: EverydayLoad): Measurements {
  return {
    'CPU per record': result.brokerCpuUs,
    'client CPU per record': result.clientCpuUs,
    throughput: result.recordsPerSecond,
    'end-to-end p50': result.p50Ms,
    'end-to-end p99': result.p99Ms,
    ...(rate !== undefined && rateKept(result, rate)),
  };
}
