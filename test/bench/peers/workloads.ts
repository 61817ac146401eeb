// The table: what is compared, and what Moldau must reach in it.
import { betweenClients, type Contest, onNewClusters, onWarmClusters } from './contests.ts';
import { controllerKilled, firstStart, growth, leaderKilled, manyPartitions } from './life-cycle.ts';
import type { Metric } from './row.ts';
import { catchUp, fanOut, flushed, latency, soak, throughput, transactions } from './under-load.ts';

export interface PeerWorkload {
  /** What stands before a dash chooses all that begin so. */
  readonly id: string;
  readonly what: string;
  /** Processor time first: on few cores it says more than throughput. */
  readonly metrics: readonly Metric[];
  /** What one side does and the other does not. */
  readonly notes: readonly string[];
  readonly contest: Contest;
  /** It takes so long that it runs only when it is asked for. */
  readonly onRequest?: true;
}

export interface Sizes {
  /** Of C2. */
  readonly partitions: number;
  /** Of W14. */
  readonly minutes: number;
}

/** At least, and aim: Moldau's figure as a part of the rival's. */
type Ratios = readonly [least?: number, aim?: number];

const SHOWN: Ratios = [];
const GROWTH = [10, 100, 1000, 10_000];

const WARM = {
  /** Comes first on its clusters. */
  first: { own: 1, total: 1 },
  /** Runs through much the same code as the one before. */
  alike: { own: 0.1, total: 1 },
  different: { own: 0.5, total: 1 },
  /** The rarest delays are those of code that is not compiled yet. */
  latency: { own: 1, total: 3 },
  latencyAgain: { own: 0.1, total: 3 },
  /** Timers decide. */
  no: { own: 0, total: 0 },
} as const;

const NOTES = {
  checks:
    'Both check the checksum and the records of each batch that they take. Kafka runs without logging, Moldau with it.',
  rounds: 'Moldau answers a crowd of consumers every 5 ms; Kafka answers as soon as it can.',
  disk: 'Moldau checks the checksum of all that it reads from the disk; Kafka sends it unchecked.',
  flushes:
    'Kafka has `flush.messages=1` and flushes each batch; Moldau flushes once for all batches of a partition that wait.',
  clients:
    'Both clients use one node of Moldau. The SDK checks the checksum of what it reads; @platformatic/kafka does not.',
  start:
    "Moldau's first start includes `moldau up` and making its directories; Kafka's are formatted before the clock starts.",
  timers:
    "Moldau also notices a death by the end of its connections; Kafka waits for a timeout, which is as long as Moldau's when tuned.",
  soak: 'Moldau alone. The figures are samples from the last twentieth of the time before each moment.',
} as const;

/** In the order in which they run: those on the same clusters follow each other, and what kills nodes comes last. */
export function workloads({ partitions, minutes }: Sizes): PeerWorkload[] {
  return [
    ...ON_ONE_NODE,
    ...ON_THREE_NODES,
    ...LIFE_CYCLE,
    withPartitions(partitions),
    ...GROWTH.map(grown),
    soaked(minutes),
  ];
}

const ON_ONE_NODE: readonly PeerWorkload[] = [
  {
    id: 'W1',
    what: 'one node, 1 KiB',
    metrics: throughputMetrics({
      produceCpu: [0.8, 0.6],
      consumeCpu: [0.85, 0.7],
      produce: [1.05, 1.2],
      consume: [1, 1.1],
    }),
    notes: [NOTES.checks],
    contest: onWarmClusters(1, WARM.first, throughput({ bytes: 1024, acks: 1 })),
  },
  {
    id: 'W2',
    what: 'one node, 100 bytes',
    metrics: throughputMetrics({ produceCpu: [0.9, 0.7], consumeCpu: [0.9, 0.7] }),
    notes: [NOTES.checks],
    contest: onWarmClusters(1, WARM.alike, throughput({ bytes: 100, acks: 1 })),
  },
  {
    id: 'W7',
    what: '20 groups read the newest',
    metrics: [
      less('CPU per node', 's/GB', [0.6, 0.4]),
      more('consume', 'MB/s'),
      less("reader's p50", 'ms', SHOWN),
      less("reader's p99", 'ms', SHOWN),
    ],
    notes: [NOTES.checks, NOTES.rounds],
    contest: onWarmClusters(1, WARM.different, fanOut),
  },
  {
    id: 'W8',
    what: 'old records from the disk',
    metrics: [
      less('CPU per node', 's/GB'),
      more('consume', 'MB/s', [1, 1.2]),
      less("producer's p50", 'ms'),
      less("producer's p99", 'ms', [0.9, 0.6]),
    ],
    notes: [NOTES.disk],
    contest: onWarmClusters(1, WARM.alike, catchUp),
  },
  {
    id: 'W12',
    what: 'the SDK',
    metrics: [
      less('produce CPU of the client', 's/GB'),
      less('consume CPU of the client', 's/GB'),
      ...throughputMetrics({ produce: [1.6, 2], consume: [1.3, 1.6] }),
    ],
    notes: [NOTES.clients],
    contest: betweenClients(throughput({ bytes: 1024, acks: 1 })),
  },
];

const ON_THREE_NODES: readonly PeerWorkload[] = [
  {
    id: 'W3',
    what: 'three nodes, all acks',
    metrics: throughputMetrics({ produceCpu: [0.5, 0.4], produce: [1.6, 2], consume: [1, 1.1] }),
    notes: [NOTES.checks],
    contest: onWarmClusters(3, WARM.first, throughput({ bytes: 1024, acks: 'all' })),
  },
  {
    id: 'W4',
    what: 'the same, flushed',
    metrics: [...throughputMetrics({ produce: [1.5, 2] }), less('flushes', 'in a run')],
    notes: [NOTES.flushes],
    contest: onWarmClusters(3, WARM.alike, flushed(0)),
  },
  {
    id: 'W4-slow',
    what: 'each flush 5 ms longer',
    metrics: [...throughputMetrics({ produce: [3, 10] }), less('flushes', 'in a run')],
    notes: [NOTES.flushes],
    contest: onWarmClusters(3, { ...WARM.alike, own: 0 }, flushed(5)),
  },
  {
    id: 'W10',
    what: 'transactions',
    metrics: [more('transactions', '1/s', [1.5, 3]), less('transaction p50', 'ms'), less('transaction p99', 'ms')],
    notes: [NOTES.checks],
    contest: onWarmClusters(3, WARM.different, transactions),
  },
  {
    id: 'W5-5000',
    what: 'latency at 5,000/s',
    ...latencyMetrics(),
    contest: onWarmClusters(3, WARM.latency, latency(5000)),
  },
  {
    id: 'W5',
    what: 'latency at 1,000/s',
    ...latencyMetrics(),
    contest: onWarmClusters(3, WARM.latencyAgain, latency(1000)),
  },
];

const LIFE_CYCLE: readonly PeerWorkload[] = [
  {
    id: 'C3',
    what: 'a leader is killed',
    metrics: [{ ...less('longest gap', 'ms'), least: { ratio: 0.3, below: 1000 }, aim: { below: 500 } }],
    notes: [NOTES.timers],
    contest: onWarmClusters(3, WARM.no, ({ system }) => leaderKilled(system)),
  },
  {
    id: 'C4',
    what: 'the controller is killed',
    metrics: [less('next topic accepted', 'ms', SHOWN)],
    notes: [NOTES.timers],
    contest: onWarmClusters(3, WARM.no, ({ system }) => controllerKilled(system)),
  },
  {
    id: 'C1',
    what: 'three empty nodes',
    metrics: [
      less('first acknowledgement', 's', [0.2, 0.1]),
      less('memory', 'MB', [0.3, 0.2]),
      less('memory, shared pages once', 'MB', SHOWN),
    ],
    notes: [NOTES.start],
    contest: onNewClusters('runs', firstStart),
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
    contest: onNewClusters('longRuns', (system) => manyPartitions(system, partitions)),
  };
}

function grown(partitions: number): PeerWorkload {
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
    contest: onNewClusters('longRuns', (system) => growth(system, partitions)),
    onRequest: true,
  };
}

function soaked(minutes: number): PeerWorkload {
  return {
    id: 'W14',
    what: `${minutes} minutes at 60 % of W3`,
    metrics: [less('memory per node', 'MB', [1.05])],
    notes: [NOTES.soak],
    contest: soak(minutes),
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
