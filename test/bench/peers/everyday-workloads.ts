// The workloads that resemble typical applications, and Moldau's bounds in each. All but one run on one node.
import type { EverydayLoad } from '../load/everyday-load.ts';
import { RATE_KEPT_MIN } from './compare-peers.ts';
import { LINEUPS, type Lineup, onWarmClusters, type WarmUp } from './comparisons.ts';
import {
  againstFewPartitions,
  everyday,
  FEW_PARTITIONS,
  fullSpeedThenPaced,
  kafkaTools,
  PACED,
  PEAK_MEMORY,
} from './everyday.ts';
import type { Metric } from './row.ts';
import {
  againstFlushes,
  FLUSHES,
  less,
  more,
  type PeerWorkload,
  type Ratios,
  SAME_CHECKS,
  UNBOUNDED,
  WARM,
} from './workload.ts';

/** A load with its name, which is the last part of a workload's id. */
interface NamedLoad {
  readonly name: string;
  readonly what: string;
  readonly load: EverydayLoad;
}

const RATE = 20_000;
const SERVICES_RATE = 1500;

const CPU_AGAINST_FLUSHES: Ratios = [0.6, 0.3];

const NOTES = {
  replicas: 'The CPU time is the sum of the three nodes.',
  tools:
    "Kafka's tools start a new JVM for each run, which limits both rates. They count the records, but do not compare them.",
  bare: 'The bare server validates nothing, and serves only consumers at the log end.',
  device: 'Only Moldau runs, with its default durability. The device counts the requests of the whole machine.',
  slowDisk: 'Only Moldau runs, with its default durability. A preloaded library adds 5 ms to each flush.',
} as const;

const WAITING: NamedLoad = {
  name: 'waiting',
  what: '64 waiting producers',
  load: { partitions: FEW_PARTITIONS, codec: 'none', producers: 64, wait: true },
};
const PARTITIONS: NamedLoad = {
  name: 'partitions',
  what: '500 partitions, 20,000 records/s',
  load: { partitions: 500, codec: 'lz4', producers: 4, rate: RATE },
};
const IDLE: NamedLoad = {
  name: 'idle-consumers',
  what: '1,000 idle consumers',
  load: { partitions: FEW_PARTITIONS, codec: 'lz4', rate: RATE, idle: 1000 },
};

const THREE_CONSUMERS: NamedLoad = {
  name: 'three-consumers',
  what: 'full speed, three consumers',
  load: { partitions: FEW_PARTITIONS, codec: 'none', header: true, consumers: 3 },
};
/** The loads that also run on pinned cores, and against the bare server. */
const FLAT_OUT = [THREE_CONSUMERS, smallBatches('lz4'), WAITING];

/** Both systems acknowledge from the page cache. */
export const EVERYDAY: readonly PeerWorkload[] = [
  fromPageCache(WAITING, WARM.first, flatOutMetrics([0.9, 0.6], [1])),
  ...(['none', 'lz4', 'snappy', 'zstd', 'gzip'] as const).map((codec) =>
    fromPageCache(smallBatches(codec), WARM.different, flatOutMetrics([1, 0.7], [1])),
  ),
  fromPageCache(PARTITIONS, WARM.different, fixedRateMetrics(RATE, [0.9, 0.5], [1])),
  fromPageCache(IDLE, WARM.alike, fixedRateMetrics(RATE, UNBOUNDED, UNBOUNDED)),
];

/** A cross-check of two everyday workloads with another client and another method. */
export const KAFKA_TOOLS: readonly PeerWorkload[] = (['none', 'lz4'] as const).map((codec) => ({
  id: `kafka-tools-${smallBatches(codec).name}`,
  what: `Kafka's perf tests, ${smallBatches(codec).name}`,
  metrics: [
    less('CPU per record', 'µs', [0.9, 0.7]),
    more('produce', 'records/s', UNBOUNDED),
    more('consume', 'records/s', UNBOUNDED),
    PEAK_MEMORY,
  ],
  notes: [SAME_CHECKS, NOTES.tools],
  compare: onWarmClusters(1, WARM.alike, kafkaTools(codec), LINEUPS.tuned),
}));

/** Moldau has its default settings, here and in all the workloads below. */
export const DEFAULTS: readonly PeerWorkload[] = [
  withDefaults('defaults', WAITING, WARM.first, flatOutMetrics([0.9, 0.6], [1])),
  withDefaults('defaults', smallBatches('lz4'), WARM.different, flatOutMetrics([0.9, 0.6], [1])),
  withDefaults(
    'defaults',
    PARTITIONS,
    WARM.different,
    fixedRateMetrics(RATE, [0.7, 0.5], [1], p50(25)),
    LINEUPS.flushes,
  ),
];

/** Large compressed batches make the most garbage, so this workload shows the effect of the V8 flags. */
export const LARGE_COMPRESSED: PeerWorkload = {
  ...withDefaults(
    'compressed',
    { name: 'large-batches', what: '1 MB batches, lz4', load: { partitions: 3, codec: 'lz4', batch: 1_000_000 } },
    WARM.alike,
    flatOutMetrics(UNBOUNDED, UNBOUNDED),
  ),
  onRequest: true,
};

/** The loads of a fleet of services. */
export const SERVICES: readonly PeerWorkload[] = [
  busyTopic(THREE_CONSUMERS, LINEUPS.flushes),
  manyServices('groups', '40 committing groups', { services: 40, commit: true }, [1, 0.7], LINEUPS.flushes),
  manyServices(
    'transactions',
    '8 transactional loops',
    { services: 8, transactions: true },
    [0.5, 0.4],
    LINEUPS.defaults,
  ),
  withDefaults(
    'services',
    {
      name: 'short-lived',
      what: 'short-lived clients',
      load: { partitions: FEW_PARTITIONS, codec: 'none', header: true, producers: 4, 'short-lived': true },
    },
    WARM.first,
    flatOutMetrics([1, 0.7], UNBOUNDED),
  ),
];

export const SERVICES_TLS: PeerWorkload = busyTopic(
  { ...THREE_CONSUMERS, name: 'tls', what: `${THREE_CONSUMERS.what}, TLS` },
  LINEUPS.tls,
);

/** Each record has three replicas. `rate` should leave the machine idle about half of the time. */
export function threeNodes(rate: number): PeerWorkload {
  const load: EverydayLoad = { partitions: FEW_PARTITIONS, codec: 'none', header: true, rate };
  return {
    id: 'three-nodes',
    what: `Three nodes, ${rate.toLocaleString('en')} records/s`,
    metrics: [...fixedRateMetrics(rate, [0.7, 0.5], [1.2]), more('idle time', '%')],
    notes: [FLUSHES, NOTES.replicas],
    compare: onWarmClusters(3, WARM.replicated, everyday(load), LINEUPS.defaults),
  };
}

/** The node has one core, and the load has another. */
export const PINNED: readonly PeerWorkload[] = FLAT_OUT.map(({ name, what, load }) => ({
  id: `pinned-${name}`,
  what: `Defaults, ${what} (pinned)`,
  metrics: flatOutMetrics(UNBOUNDED, UNBOUNDED),
  notes: [FLUSHES],
  compare: onWarmClusters(1, WARM.different, everyday(load, { pinned: true }), LINEUPS.pinned),
}));

/** The distance to a server that only receives, writes, flushes and sends the same bytes. */
export const BARE: readonly PeerWorkload[] = FLAT_OUT.map(({ name, what, load }) => ({
  id: `bare-${name}`,
  what: `Defaults, ${what} (floor)`,
  metrics: [less('CPU per record', 'µs', UNBOUNDED), more('throughput', 'records/s', UNBOUNDED)],
  notes: [NOTES.bare],
  compare: onWarmClusters(1, WARM.different, everyday(load), LINEUPS.bare),
}));

/** What the default durability costs with many partitions. The first workload counts for `flushSeconds`. */
export function durabilityWorkloads(flushSeconds: number): PeerWorkload[] {
  const latency = (p50Below: number): Metric[] => [
    p50(p50Below),
    less('end-to-end p99', 'ms'),
    less('CPU per record', 'µs'),
    keepsRate(RATE),
  ];
  return [
    {
      id: 'durable-flushes',
      what: `500 durable partitions for ${flushSeconds} s`,
      metrics: [
        less('device writes', '1/s', [2]),
        less('device flushes', '1/s', [2]),
        less('flush calls', '1/s', UNBOUNDED),
        ...latency(25),
      ],
      notes: [NOTES.device],
      compare: againstFewPartitions(PARTITIONS.load, { delayMs: 0, seconds: flushSeconds }),
    },
    {
      id: 'durable-slow-disk',
      what: '500 durable partitions, slow disk',
      metrics: [...latency(40), less('flush calls', '1/s')],
      notes: [NOTES.slowDisk],
      compare: againstFewPartitions(PARTITIONS.load, { delayMs: 5 }),
    },
  ];
}

function smallBatches(codec: EverydayLoad['codec']): NamedLoad {
  const name = codec === 'none' ? 'uncompressed' : codec;
  return { name, what: `16 KiB batches, ${name}`, load: { partitions: FEW_PARTITIONS, codec } };
}

function fromPageCache({ name, what, load }: NamedLoad, warmUp: WarmUp, metrics: Metric[]): PeerWorkload {
  const compare = onWarmClusters(1, warmUp, everyday(load), LINEUPS.tuned);
  return { id: `everyday-${name}`, what, metrics, notes: [SAME_CHECKS], compare };
}

function withDefaults(
  family: string,
  { name, what, load }: NamedLoad,
  warmUp: WarmUp,
  [cpu, ...others]: Metric[],
  lineup: Lineup = LINEUPS.defaults,
): PeerWorkload {
  const compare = onWarmClusters(1, warmUp, everyday(load), lineup);
  const metrics = [lineup.flushingKafka ? againstFlushes(cpu!, CPU_AGAINST_FLUSHES) : cpu!, ...others];
  return { id: `${family}-${name}`, what: `Defaults, ${what}`, metrics, notes: [FLUSHES], compare };
}

function busyTopic(named: NamedLoad, lineup: Lineup): PeerWorkload {
  const metrics = [
    less('CPU per record', 'µs', [0.8, 0.5]),
    againstFlushes(more('throughput', 'records/s', [1]), [2]),
    less('end-to-end p50', 'ms'),
    less('end-to-end p99', 'ms'),
    less('client CPU per record', 'µs'),
    more(`throughput${PACED}`, 'records/s'),
    less(`CPU per record${PACED}`, 'µs', [0.8, 0.5]),
    less(`end-to-end p50${PACED}`, 'ms'),
    less(`end-to-end p99${PACED}`, 'ms', [1.2]),
    PEAK_MEMORY,
  ];
  const compare = fullSpeedThenPaced(named.load, WARM.different, lineup);
  return { ...withDefaults('services', named, WARM.different, metrics, lineup), compare };
}

function manyServices(
  name: string,
  what: string,
  each: Partial<EverydayLoad>,
  cpu: Ratios,
  lineup: Lineup,
): PeerWorkload {
  const load: EverydayLoad = { partitions: 6, codec: 'none', header: true, rate: SERVICES_RATE, ...each };
  return withDefaults('services', { name, what, load }, WARM.first, fixedRateMetrics(SERVICES_RATE, cpu, [1]), lineup);
}

function flatOutMetrics(cpu: Ratios, throughput: Ratios): Metric[] {
  return metricsWith(cpu, more('throughput', 'records/s', throughput), UNBOUNDED);
}

function fixedRateMetrics(rate: number, cpu: Ratios, p99: Ratios, median?: Metric): Metric[] {
  return metricsWith(cpu, keepsRate(rate), p99, median);
}

function metricsWith(cpu: Ratios, throughput: Metric, p99: Ratios, median = less('end-to-end p50', 'ms')): Metric[] {
  return [
    less('CPU per record', 'µs', cpu),
    throughput,
    median,
    less('end-to-end p99', 'ms', p99),
    less('client CPU per record', 'µs'),
    PEAK_MEMORY,
  ];
}

function keepsRate(rate: number): Metric {
  return { ...more('throughput', 'records/s'), least: { above: (rate * RATE_KEPT_MIN) / 100 } };
}

function p50(belowMs: number): Metric {
  return { ...less('end-to-end p50', 'ms'), least: { below: belowMs } };
}
