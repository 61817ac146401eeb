// The workloads of the comparison, and Moldau's bounds in each.
import { betweenClients, type Comparison, onNewClusters, onWarmClusters } from './comparisons.ts';
import { controllerKilled, firstStart, growth, leaderKilled, manyPartitions } from './life-cycle.ts';
import type { Metric } from './row.ts';
import { catchUp, fanOut, flushed, latency, soak, throughput, transactions } from './under-load.ts';

export interface PeerWorkload {
  /** `--only` with the part before a dash selects all workloads that begin with it. */
  readonly id: string;
  readonly what: string;
  /** CPU time comes first, because on few cores it says more than throughput. */
  readonly metrics: readonly Metric[];
  /** Differences between the two systems. */
  readonly notes: readonly string[];
  readonly compare: Comparison;
  /** The workload is so slow that it runs only when `--only` names it. */
  readonly onRequest?: true;
}

export interface Sizes {
  /** The number of partitions in C2. */
  readonly partitions: number;
  /** The length of W14. */
  readonly minutes: number;
}

/** The required and the desired ratio of Moldau's result to the rival's. */
type Ratios = readonly [least?: number, aim?: number];

const PUBLISHED: Ratios = [];
const GROWTH = [10, 100, 1000, 10_000];

const WARM = {
  /** The first workload on its clusters. */
  first: { own: 1, total: 1 },
  /** Runs mostly the same code as the previous workload. */
  alike: { own: 0.1, total: 1 },
  different: { own: 0.5, total: 1 },
  /** Tail latency is dominated by code that is not yet compiled. */
  latency: { own: 1, total: 3 },
  latencyAgain: { own: 0.1, total: 3 },
  /** Timeouts determine the result, so no warm-up is needed. */
  no: { own: 0, total: 0 },
} as const;

const NOTES = {
  checks:
    'Both systems validate the checksum and the records of each produced batch. Kafka runs without logging, Moldau with it.',
  rounds: 'Under high fan-out Moldau coalesces fetch responses every 5 ms; Kafka responds as soon as it can.',
  disk: 'Moldau verifies the checksum of everything that it reads from disk; Kafka sends it unverified.',
  flushes:
    'Kafka has `flush.messages=1` and flushes each batch; Moldau flushes once for all waiting batches of a partition.',
  clients:
    'Both clients use one node of Moldau. The SDK verifies the checksum of what it reads; @platformatic/kafka does not.',
  start:
    "Moldau's first start includes `moldau up` and creating its directories; Kafka's are formatted before the clock starts.",
  timers:
    "Moldau also detects a dead node when its connections close; Kafka waits for a timeout, which is as long as Moldau's when tuned.",
  soak: 'Only Moldau runs. Each result is sampled over the preceding twentieth of the run.',
} as const;

/** In run order: workloads that share clusters are adjacent, and those that kill nodes come last. */
export function workloads({ partitions, minutes }: Sizes): PeerWorkload[] {
  return [
    ...ON_ONE_NODE,
    ...ON_THREE_NODES,
    ...LIFE_CYCLE,
    withPartitions(partitions),
    ...GROWTH.map(growthWorkload),
    soakWorkload(minutes),
  ];
}

const ON_ONE_NODE: readonly PeerWorkload[] = [
  {
    id: 'W1',
    what: 'One node, 1 KiB records',
    metrics: throughputMetrics({
      produceCpu: [0.8, 0.6],
      consumeCpu: [0.85, 0.7],
      produce: [1.05, 1.2],
      consume: [1, 1.1],
    }),
    notes: [NOTES.checks],
    compare: onWarmClusters(1, WARM.first, throughput({ bytes: 1024, acks: 1 })),
  },
  {
    id: 'W2',
    what: 'One node, 100-byte records',
    metrics: throughputMetrics({ produceCpu: [0.9, 0.7], consumeCpu: [0.9, 0.7] }),
    notes: [NOTES.checks],
    compare: onWarmClusters(1, WARM.alike, throughput({ bytes: 100, acks: 1 })),
  },
  {
    id: 'W7',
    what: 'Fan-out to 20 consumer groups',
    metrics: [
      less('CPU per node', 's/GB', [0.6, 0.4]),
      more('consume', 'MB/s'),
      less("reader's p50", 'ms', PUBLISHED),
      less("reader's p99", 'ms', PUBLISHED),
    ],
    notes: [NOTES.checks, NOTES.rounds],
    compare: onWarmClusters(1, WARM.different, fanOut),
  },
  {
    id: 'W8',
    what: 'Catch-up read from disk',
    metrics: [
      less('CPU per node', 's/GB'),
      more('consume', 'MB/s', [1, 1.2]),
      less("producer's p50", 'ms'),
      less("producer's p99", 'ms', [0.9, 0.6]),
    ],
    notes: [NOTES.disk],
    compare: onWarmClusters(1, WARM.alike, catchUp),
  },
  {
    id: 'W12',
    what: 'SDK throughput',
    metrics: [
      less('produce CPU of the client', 's/GB'),
      less('consume CPU of the client', 's/GB'),
      ...throughputMetrics({ produce: [1.6, 2], consume: [1.3, 1.6] }),
    ],
    notes: [NOTES.clients],
    compare: betweenClients(throughput({ bytes: 1024, acks: 1 })),
  },
];

const ON_THREE_NODES: readonly PeerWorkload[] = [
  {
    id: 'W3',
    what: 'Three nodes, acks=all',
    metrics: throughputMetrics({ produceCpu: [0.5, 0.4], produce: [1.6, 2], consume: [1, 1.1] }),
    notes: [NOTES.checks],
    compare: onWarmClusters(3, WARM.first, throughput({ bytes: 1024, acks: 'all' })),
  },
  {
    id: 'W4',
    what: 'Three nodes, flushed',
    metrics: [...throughputMetrics({ produce: [1.5, 2] }), less('flushes', 'in a run')],
    notes: [NOTES.flushes],
    compare: onWarmClusters(3, WARM.alike, flushed(0)),
  },
  {
    id: 'W4-slow',
    what: 'Three nodes, flushed to a slow disk',
    metrics: [...throughputMetrics({ produce: [3, 10] }), less('flushes', 'in a run')],
    notes: [NOTES.flushes],
    compare: onWarmClusters(3, { ...WARM.alike, own: 0 }, flushed(5)),
  },
  {
    id: 'W10',
    what: 'Transactions',
    metrics: [more('transactions', '1/s', [1.5, 3]), less('transaction p50', 'ms'), less('transaction p99', 'ms')],
    notes: [NOTES.checks],
    compare: onWarmClusters(3, WARM.different, transactions),
  },
  {
    id: 'W5-5000',
    what: 'Latency at 5,000 records/s',
    ...latencyMetrics(),
    compare: onWarmClusters(3, WARM.latency, latency(5000)),
  },
  {
    id: 'W5',
    what: 'Latency at 1,000 records/s',
    ...latencyMetrics(),
    compare: onWarmClusters(3, WARM.latencyAgain, latency(1000)),
  },
];

const LIFE_CYCLE: readonly PeerWorkload[] = [
  {
    id: 'C3',
    what: 'Leader failover',
    metrics: [{ ...less('longest gap', 'ms'), least: { ratio: 0.3, below: 1000 }, aim: { below: 500 } }],
    notes: [NOTES.timers],
    compare: onWarmClusters(3, WARM.no, ({ system }) => leaderKilled(system)),
  },
  {
    id: 'C4',
    what: 'Controller failover',
    metrics: [less('next topic accepted', 'ms', PUBLISHED)],
    notes: [NOTES.timers],
    compare: onWarmClusters(3, WARM.no, ({ system }) => controllerKilled(system)),
  },
  {
    id: 'C1',
    what: 'Startup of three empty nodes',
    metrics: [
      less('first acknowledgement', 's', [0.2, 0.1]),
      less('memory', 'MB', [0.3, 0.2]),
      less('memory, shared pages once', 'MB', PUBLISHED),
    ],
    notes: [NOTES.start],
    compare: onNewClusters('runs', firstStart),
  },
];

function withPartitions(partitions: number): PeerWorkload {
  return {
    id: 'C2',
    what: `${partitions.toLocaleString('en')} partitions`,
    metrics: [
      less('idle CPU per node', '%'),
      less('memory', 'MB', [0.5, 0.3]),
      less('create', 's', [0.8, 0.5]),
      less('start after kill -9', 's', [0.5, 0.3]),
    ],
    notes: [],
    compare: onNewClusters('longRuns', (system) => manyPartitions(system, partitions)),
  };
}

function growthWorkload(partitions: number): PeerWorkload {
  return {
    id: `growth-${partitions}`,
    what: `${partitions.toLocaleString('en')} partitions`,
    metrics: [
      less('idle CPU per node', '%'),
      less('memory', 'MB'),
      less('create', 's'),
      less('first acknowledgement after kill -9', 's'),
      less('start after kill -9', 's'),
      less('longest gap', 'ms'),
      less('next topic accepted', 'ms'),
    ],
    notes: [],
    compare: onNewClusters('longRuns', (system) => growth(system, partitions)),
    onRequest: true,
  };
}

function soakWorkload(minutes: number): PeerWorkload {
  return {
    id: 'W14',
    what: `${minutes} minutes at 60 % of peak load`,
    metrics: [less('memory per node', 'MB', [1.05])],
    notes: [NOTES.soak],
    compare: soak(minutes),
    onRequest: true,
  };
}

function throughputMetrics(
  bounds: Partial<Record<'produceCpu' | 'consumeCpu' | 'produce' | 'consume', Ratios>>,
): Metric[] {
  return [
    less('produce CPU per node', 's/GB', bounds.produceCpu),
    less('consume CPU per node', 's/GB', bounds.consumeCpu),
    more('produce', 'MB/s', bounds.produce),
    more('produce records', '1/s'),
    more('consume', 'MB/s', bounds.consume),
    less('memory per node', 'MB'),
  ];
}

function latencyMetrics(): Pick<PeerWorkload, 'metrics' | 'notes'> {
  const metrics = [
    less('produce p50', 'ms'),
    less('produce p99', 'ms', [0.7, 0.3]),
    less('produce p99.9', 'ms', [0.7, 0.3]),
  ];
  return { metrics, notes: [NOTES.checks] };
}

function less(metric: string, unit: string, ratios?: Ratios): Metric {
  const [least, aim] = ratios ?? [];
  return {
    metric,
    unit,
    better: 'less',
    ...(ratios !== undefined && { least: least === undefined ? {} : { ratio: least } }),
    ...(aim !== undefined && { aim: { ratio: aim } }),
  };
}

function more(metric: string, unit: string, ratios?: Ratios): Metric {
  return { ...less(metric, unit, ratios), better: 'more' };
}
