// The workloads that resemble typical applications, and Moldau's bounds in each. All run on one node.
import type { EverydayLoad } from '../load/everyday-load.ts';
import { RATE_KEPT_MIN } from './compare-peers.ts';
import { LINEUPS, onWarmClusters, type WarmUp } from './comparisons.ts';
import { againstFewPartitions, everyday, FEW_PARTITIONS, kafkaTools } from './everyday.ts';
import type { Metric } from './row.ts';
import { less, more, type PeerWorkload, PUBLISHED, type Ratios, SAME_CHECKS, WARM } from './workload.ts';

/** A load with its name, which is the last part of a workload's id. */
interface NamedLoad {
  readonly name: string;
  readonly what: string;
  readonly load: EverydayLoad;
}

const RATE = 20_000;
const KEEPS_RATE: Metric = { ...more('throughput', 'records/s'), least: { above: (RATE * RATE_KEPT_MIN) / 100 } };

const NOTES = {
  defaults: 'Moldau flushes each record to disk before it acknowledges it. Kafka acknowledges from the page cache.',
  tools:
    "Kafka's tools start a new JVM for each run, which limits both rates. They count the records, but do not compare them.",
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

/** Both systems acknowledge from the page cache. */
export const EVERYDAY: readonly PeerWorkload[] = [
  fromPageCache(WAITING, WARM.first, flatOutMetrics([0.9, 0.6], [1])),
  ...(['none', 'lz4', 'snappy', 'zstd', 'gzip'] as const).map((codec) =>
    fromPageCache(smallBatches(codec), WARM.alike, flatOutMetrics([1, 0.7], [1])),
  ),
  fromPageCache(PARTITIONS, WARM.different, fixedRateMetrics([0.9, 0.5], [1])),
  fromPageCache(IDLE, WARM.alike, fixedRateMetrics(PUBLISHED, PUBLISHED)),
];

/** A cross-check of two everyday workloads with another client and another method. */
export const KAFKA_TOOLS: readonly PeerWorkload[] = (['none', 'lz4'] as const).map((codec) => ({
  id: `kafka-tools-${smallBatches(codec).name}`,
  what: `Kafka's perf tests, ${smallBatches(codec).name}`,
  metrics: [
    less('CPU per record', 'µs', PUBLISHED),
    more('produce', 'records/s', PUBLISHED),
    more('consume', 'records/s', PUBLISHED),
  ],
  notes: [SAME_CHECKS, NOTES.tools],
  compare: onWarmClusters(1, WARM.alike, kafkaTools(codec), LINEUPS.tuned),
}));

/** Both systems have their default settings. */
export const DEFAULTS: readonly PeerWorkload[] = [
  withDefaults(WAITING, WARM.first, flatOutMetrics(PUBLISHED, PUBLISHED)),
  withDefaults(smallBatches('lz4'), WARM.alike, flatOutMetrics(PUBLISHED, PUBLISHED)),
  withDefaults(PARTITIONS, WARM.different, fixedRateMetrics(PUBLISHED, PUBLISHED)),
];

/** What the default durability costs with many partitions. The first workload counts for `flushSeconds`. */
export function durabilityWorkloads(flushSeconds: number): PeerWorkload[] {
  const latency = (p50Below: number): Metric[] => [
    { ...less('end-to-end p50', 'ms'), least: { below: p50Below } },
    less('end-to-end p99', 'ms'),
    less('CPU per record', 'µs'),
    KEEPS_RATE,
  ];
  return [
    {
      id: 'durable-flushes',
      what: `500 durable partitions for ${flushSeconds} s`,
      metrics: [
        less('device writes', '1/s', [2]),
        less('device flushes', '1/s', [2]),
        less('flush calls', '1/s', PUBLISHED),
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

function withDefaults({ name, what, load }: NamedLoad, warmUp: WarmUp, metrics: Metric[]): PeerWorkload {
  const compare = onWarmClusters(1, warmUp, everyday(load), LINEUPS.defaults);
  return { id: `defaults-${name}`, what: `Defaults, ${what}`, metrics, notes: [NOTES.defaults], compare };
}

function flatOutMetrics(cpu: Ratios, throughput: Ratios): Metric[] {
  return metricsWith(cpu, more('throughput', 'records/s', throughput), PUBLISHED);
}

function fixedRateMetrics(cpu: Ratios, p99: Ratios): Metric[] {
  return metricsWith(cpu, KEEPS_RATE, p99);
}

function metricsWith(cpu: Ratios, throughput: Metric, p99: Ratios): Metric[] {
  return [
    less('CPU per record', 'µs', cpu),
    throughput,
    less('end-to-end p50', 'ms'),
    less('end-to-end p99', 'ms', p99),
    less('client CPU per record', 'µs'),
  ];
}
