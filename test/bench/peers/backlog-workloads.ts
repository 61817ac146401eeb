// The workloads that read or compact a large topic, and Moldau's bounds in each. A run does its work twice: alone for the
// CPU time and the speed, and beside a live topic for that topic's latency. The live topic would swamp the CPU time.
import { statSync } from 'node:fs';
import { basename } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { bytesFromDisk, bytesRead, usageOf } from '../../kit/clusters/node-usage.ts';
import type { System } from '../../kit/clusters/system.ts';
import { runProgram } from '../../kit/run-program.ts';
import { percentile } from '../../kit/statistics.ts';
import { until } from '../../kit/until.ts';
import { type Backlog, readBacklog, whileLive, writeBacklog } from '../load/everyday-load.ts';
import { withTopic } from '../measure.ts';
import { evict, segmentsOf, touchMemory, untilDiskSettles } from '../page-cache.ts';
import { Admin } from '../systems/admin.ts';
import { LINEUPS, type Measure, onWarmClusters, type Run } from './comparisons.ts';
import { FEW_PARTITIONS, PEAK_MEMORY, peakMemory } from './everyday.ts';
import type { LastingTopics } from './lasting-topics.ts';
import { formatNumber } from './tables.ts';
import { FLUSHES, less, more, type PeerWorkload, UNBOUNDED, WARM } from './workload.ts';

interface Period {
  readonly beginUnixMs: number;
  readonly seconds: number;
}

const BATCH_BYTES = 128 * 1024;
const COLD = { records: 2e6, value: 1000, partitions: FEW_PARTITIONS, batch: BATCH_BYTES } as const;
/** Allows for the newest 32 MiB, which a Moldau node keeps in its batch cache. */
const CACHED_BYTES = 64 * 2 ** 20;

const COMPACTED = { records: 4e6, value: 100, partitions: 1, batch: BATCH_BYTES } as const;
const RECORDS_PER_KEY = 20;
/** A warm-up step compacts this part of the records. */
const WARM_UP_PART = 0.25;
/** No log is dirtier than 1, so the cleaner waits for a lower ratio. The backlog's last record exceeds `segment.ms`. */
const COMPACTED_TOPIC = {
  'cleanup.policy': 'compact',
  'min.cleanable.dirty.ratio': 1,
  'segment.bytes': 16 * 2 ** 20,
  'segment.ms': 30 * 60_000,
} as const;
const CLEANER_BACKOFF_MS = 100;
const CLEANER_POLL_MS = 5;
const CLEANER_TIMEOUT_MS = 300_000;
/** A node that reads this much between two polls has begun to compact. The live topic needs a second for it. */
const CLEANER_READ_BYTES = 256 * 1024;
/** The CPU time includes this long after the last swap, in which a system removes the old segments. */
const REMOVAL_MS = 300;

const LIVE_RATE = 500;
/** Before a compaction, the live topic runs alone for this part of a run's length, and for at least a second. */
const QUIET_PART = 0.3;

const VERIFIES = 'Moldau verifies the checksum of everything that it reads from disk; Kafka sends it unverified.';

/** `scale` is the size of the backlogs, as a part of their full size. */
export function backlogWorkloads(scale: number): PeerWorkload[] {
  const [cold, compacted] = [Math.ceil(scale * COLD.records), Math.ceil(scale * COMPACTED.records)];
  return [
    {
      id: 'catch-up',
      alias: 'W8',
      what: `Reading ${formatNumber((cold * COLD.value) / 1e9)} GB from disk`,
      metrics: [
        less('CPU per record', 'µs', [1.5, 1]),
        more('consume', 'MB/s', [0.9]),
        less('live p50', 'ms'),
        less('live p99', 'ms', [1.2]),
        less('client CPU per record', 'µs'),
        PEAK_MEMORY,
      ],
      notes: [VERIFIES, FLUSHES],
      compare: onWarmClusters(1, WARM.alike, coldRead(cold), LINEUPS.defaults),
    },
    {
      id: 'compaction',
      what: `Compacting ${formatNumber(compacted / 1e6)} million records`,
      metrics: [
        less('CPU per record', 'µs', [1, 0.7]),
        less('duration', 's', UNBOUNDED),
        less('live p99', 'ms', UNBOUNDED),
        less('live p99 before', 'ms'),
        { ...less('live p99 over p99 before', 'times'), least: { below: 2 } },
        PEAK_MEMORY,
      ],
      notes: [FLUSHES],
      // The clusters keep the cleaner's short backoff, so no other workload may use them.
      compare: (pool, plan, metrics) =>
        onWarmClusters(
          1,
          WARM.alike,
          compaction(compacted),
          LINEUPS.defaults,
        )(pool, plan, metrics).finally(() => pool.clear()),
    },
  ];
}

/** Each system stores the backlog once, and it is evicted from the page cache before each read. */
function coldRead(records: number): Measure {
  const written = new WeakSet<LastingTopics>();
  return async (run) => {
    const { system, topics } = run;
    const backlog = { ...COLD, records, topic: await topics.with(COLD.partitions) };
    const bytes = records * COLD.value;
    if (!written.has(topics)) await writeBacklog(system, backlog);
    written.add(topics);
    const read = async () => {
      const diskBefore = bytesFromDisk(system);
      const result = await readBacklog(system, backlog);
      if (bytesFromDisk(system) - diskBefore < 0.9 * bytes - CACHED_BYTES)
        throw new Error('the backlog did not come from a disk; set TMPDIR to a directory on one');
      return result;
    };
    await evict(system.directories, backlog.topic);
    touchMemory(1.2 * bytes);
    const alone = await read();
    await evict(system.directories, backlog.topic);
    const { during } = await besideLiveTopic(run, 0, read);
    return {
      'CPU per record': alone.brokerCpuUs,
      'client CPU per record': alone.clientCpuUs,
      consume: bytes / 1e6 / alone.seconds,
      'live p50': percentile(during, 0.5),
      'live p99': percentile(during, 0.99),
      ...peakMemory(system, run.warmsUp),
    };
  };
}

function compaction(fullRecords: number): Measure {
  return async (run) => {
    const { system, seconds, warmsUp } = run;
    const records = Math.ceil(fullRecords * (warmsUp ? WARM_UP_PART : 1));
    await new Admin(system).configure('log.cleaner.backoff.ms', CLEANER_BACKOFF_MS);
    const alone = await withDirtyLog(system, records, (backlog) => compact(system, backlog));
    const { before, during } = await withDirtyLog(system, records, (backlog) =>
      besideLiveTopic(run, Math.max(1, QUIET_PART * seconds), () => compact(system, backlog)),
    );
    const [p99, p99Before] = [percentile(during, 0.99), percentile(before, 0.99)];
    return {
      'CPU per record': (1e6 * alone.cpuSeconds) / records,
      duration: alone.seconds,
      'live p99': p99,
      'live p99 before': p99Before,
      'live p99 over p99 before': p99 / p99Before,
      ...peakMemory(system, warmsUp),
    };
  };
}

/** Writes a new topic, which stays in the page cache. After `use`, exactly the last record of each key must remain. */
function withDirtyLog<Result>(
  system: System,
  records: number,
  use: (backlog: Backlog) => Promise<Result>,
): Promise<Result> {
  const shape = { bytes: COMPACTED.value, partitions: COMPACTED.partitions, settings: COMPACTED_TOPIC };
  return withTopic(system, shape, async ({ topic }) => {
    const backlog = { ...COMPACTED, records, topic, keys: Math.ceil(records / RECORDS_PER_KEY) };
    await writeBacklog(system, backlog);
    await runProgram('sync', segmentsOf(system.directories, topic), { timeoutMs: CLEANER_TIMEOUT_MS });
    const result = await use(backlog);
    await readBacklog(system, backlog);
    return result;
  });
}

/** The compaction lasts from the cleaner's first read until it has replaced the last closed segment. */
async function compact(system: System, { topic, records }: Backlog): Promise<Period & { cpuSeconds: number }> {
  const [last, active] = segmentsOf(system.directories, topic).slice(-2) as [string, string?];
  if (Number(basename(active ?? last, '.log')) !== records)
    throw new Error(`the closed segments do not hold exactly ${records} records`);
  const { ino } = statSync(last);
  const isReplaced = () => statSync(last, { throwIfNoEntry: false })?.ino !== ino;
  const sample = () => ({ at: Date.now(), read: bytesRead(system), cpu: usageOf(system).cpuSeconds });
  let begin = sample();
  const hasBegun = () => {
    const next = sample();
    if (next.read - begin.read >= CLEANER_READ_BYTES) return true;
    begin = next;
    return isReplaced();
  };
  await Promise.all([
    new Admin(system).configure('min.cleanable.dirty.ratio', 0.5, topic),
    until('the cleaner begins', hasBegun, CLEANER_TIMEOUT_MS, CLEANER_POLL_MS),
  ]);
  if (bytesRead(system) - begin.read < CLEANER_READ_BYTES && isReplaced())
    throw new Error('the cleaner finished without a read that shows when it began');
  await until('the cleaner has finished', isReplaced, CLEANER_TIMEOUT_MS, CLEANER_POLL_MS);
  const seconds = (Date.now() - begin.at) / 1000;
  await sleep(REMOVAL_MS);
  return { beginUnixMs: begin.at, seconds, cpuSeconds: sample().cpu - begin.cpu };
}

/** Runs a live topic alone, and then beside `work`. Returns the latencies of the records that were due in each time. */
async function besideLiveTopic(
  { system, topics, warmsUp }: Run,
  quietSeconds: number,
  work: () => Promise<Period>,
): Promise<{ before: number[]; during: number[] }> {
  if (!warmsUp) await untilDiskSettles();
  const { result, samples } = await whileLive(system, { topic: await topics.with(1), rate: LIVE_RATE }, async () => {
    const quiet = { beginUnixMs: Date.now(), seconds: quietSeconds };
    await sleep(1000 * quietSeconds);
    return { quiet, busy: await work() };
  });
  const latencies = ({ beginUnixMs, seconds }: Period) =>
    samples.filter(([due]) => due >= beginUnixMs && due <= beginUnixMs + 1000 * seconds).map(([, latency]) => latency);
  return { before: latencies(result.quiet), during: latencies(result.busy) };
}
