// The workloads of the comparison, and Moldau's bounds in each.

import { backlogWorkloads } from './backlog-workloads.ts';
import { betweenClients, onNewClusters, onWarmClusters } from './comparisons.ts';
import {
  BARE,
  DEFAULTS,
  durabilityWorkloads,
  EVERYDAY,
  KAFKA_TOOLS,
  LARGE_COMPRESSED,
  PINNED,
  SERVICES,
  SERVICES_TLS,
  threeNodes,
} from './everyday-workloads.ts';
import { controllerKilled, firstStart, growth, leaderKilled, manyPartitions } from './life-cycle.ts';
import { REQUESTS } from './request-workloads.ts';
import type { Metric } from './row.ts';
import { fanOut, flushed, latency, soak, throughput, transactions } from './under-load.ts';
import { less, more, type PeerWorkload, type Ratios, SAME_CHECKS, UNBOUNDED, WARM } from './workload.ts';

export interface Sizes {
  /** The number of partitions in `many-partitions`. */
  readonly partitions: number;
  /** The length of `soak`. */
  readonly minutes: number;
  /** The length of the run that counts device writes and flushes. */
  readonly flushSeconds?: number;
  /** The size of the backlogs, as a part of their full size. */
  readonly scale?: number;
  /** The records per second of `three-nodes`. */
  readonly threeNodesRate?: number;
}

/** It is low because nearly every record has its own batch, which three nodes store and two of them fetch. */
export const THREE_NODES_RATE = 400;
const GROWTH = [10, 100, 1000, 10_000];

const NOTES = {
  rounds: 'Under high fan-out Moldau coalesces fetch responses every 5 ms; Kafka responds as soon as it can.',
  flushes: 'Kafka has `flush.messages=1` and flushes each batch; Moldau flushes once for many waiting batches.',
  clients:
    'Both clients use one node of Moldau. The SDK verifies the checksum of what it reads; @platformatic/kafka does not.',
  start: "Moldau's first start includes creating its directories; Kafka's are formatted before the clock starts.",
  timers:
    "Moldau also detects a dead node when its connections close; Kafka waits for a timeout, which is as long as Moldau's when tuned.",
  soak: 'Only Moldau runs. Each result is sampled over the preceding twentieth of the run.',
} as const;

/** In run order: workloads that share clusters are adjacent, and those that kill nodes come last. */
export function workloads({
  partitions,
  minutes,
  flushSeconds = 60,
  scale = 1,
  threeNodesRate = THREE_NODES_RATE,
}: Sizes): PeerWorkload[] {
  return [
    ...EVERYDAY,
    ...KAFKA_TOOLS,
    ...ON_ONE_NODE,
    ...DEFAULTS,
    ...SERVICES,
    LARGE_COMPRESSED,
    ...backlogWorkloads(scale),
    SERVICES_TLS,
    ...REQUESTS,
    ...PINNED,
    ...BARE,
    ...durabilityWorkloads(flushSeconds),
    threeNodes(threeNodesRate),
    ...ON_THREE_NODES,
    ...LIFE_CYCLE,
    withPartitions(partitions),
    ...GROWTH.map(growthWorkload),
    soakWorkload(minutes),
  ];
}

/** Whether `--only` with this name selects the workload. A name also selects all ids that continue it after a dash. */
export function isNamed({ id, alias }: PeerWorkload, name: string): boolean {
  return [id, alias ?? id].some((known) => `${known}-`.toLowerCase().startsWith(`${name}-`.toLowerCase()));
}

const ON_ONE_NODE: readonly PeerWorkload[] = [
  {
    id: 'large-batches-1kib',
    alias: 'W1',
    what: '1 MB batches, 1 KiB records',
    metrics: throughputMetrics({
      produceCpu: [0.8, 0.6],
      consumeCpu: UNBOUNDED,
      produce: [1.05, 1.2],
      consume: [1, 1.1],
    }),
    notes: [SAME_CHECKS],
    compare: onWarmClusters(1, WARM.different, throughput({ bytes: 1024, acks: 1 })),
  },
  {
    id: 'large-batches-100b',
    alias: 'W2',
    what: '1 MB batches, 100-byte records',
    metrics: throughputMetrics({ produceCpu: [0.9, 0.7], consumeCpu: [0.9, 0.7] }),
    notes: [SAME_CHECKS],
    compare: onWarmClusters(1, WARM.alike, throughput({ bytes: 100, acks: 1 })),
  },
  {
    id: 'fan-out',
    alias: 'W7',
    what: 'Fan-out to 20 consumer groups',
    metrics: [
      less('CPU per node', 's/GB', [0.6, 0.4]),
      more('consume', 'MB/s'),
      less("reader's p50", 'ms', UNBOUNDED),
      less("reader's p99", 'ms', UNBOUNDED),
    ],
    notes: [SAME_CHECKS, NOTES.rounds],
    compare: onWarmClusters(1, WARM.different, fanOut),
  },
  {
    id: 'sdk',
    alias: 'W12',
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
    id: 'large-batches-replicated',
    alias: 'W3',
    what: 'Three nodes, 1 MB batches',
    metrics: throughputMetrics({ produceCpu: [0.5, 0.4], produce: [1.6, 2], consume: [1, 1.1] }),
    notes: [SAME_CHECKS],
    compare: onWarmClusters(3, WARM.first, throughput({ bytes: 1024, acks: 'all' })),
  },
  {
    id: 'flushed',
    alias: 'W4',
    what: 'Three nodes, flushed',
    metrics: [...throughputMetrics({ produce: [1.5, 2] }), less('flushes', 'in a run')],
    notes: [NOTES.flushes],
    compare: onWarmClusters(3, WARM.alike, flushed(0)),
  },
  {
    id: 'flushed-slow-disk',
    alias: 'W4-slow',
    what: 'Three nodes, flushed to a slow disk',
    metrics: [...throughputMetrics({ produce: [3, 10] }), less('flushes', 'in a run')],
    notes: [NOTES.flushes],
    compare: onWarmClusters(3, { ...WARM.alike, own: 0 }, flushed(5)),
  },
  {
    id: 'transactions',
    alias: 'W10',
    what: 'Transactions',
    metrics: [more('transactions', '1/s', [1.5, 3]), less('transaction p50', 'ms'), less('transaction p99', 'ms')],
    notes: [SAME_CHECKS],
    compare: onWarmClusters(3, WARM.different, transactions),
  },
  {
    id: 'latency-5000',
    alias: 'W5-5000',
    what: 'Latency at 5,000 records/s',
    ...latencyMetrics(),
    compare: onWarmClusters(3, WARM.latency, latency(5000)),
  },
  {
    id: 'latency-1000',
    alias: 'W5',
    what: 'Latency at 1,000 records/s',
    ...latencyMetrics(),
    compare: onWarmClusters(3, WARM.latencyAgain, latency(1000)),
  },
];

const LIFE_CYCLE: readonly PeerWorkload[] = [
  {
    id: 'failover-leader',
    alias: 'C3',
    what: 'Leader failover',
    metrics: [{ ...less('longest gap', 'ms'), least: { ratio: 0.3, below: 1000 }, aim: { below: 500 } }],
    notes: [NOTES.timers],
    compare: onWarmClusters(3, WARM.no, ({ system }) => leaderKilled(system)),
  },
  {
    id: 'failover-controller',
    alias: 'C4',
    what: 'Controller failover',
    metrics: [less('next topic accepted', 'ms', UNBOUNDED)],
    notes: [NOTES.timers],
    compare: onWarmClusters(3, WARM.no, ({ system }) => controllerKilled(system)),
  },
  {
    id: 'startup',
    alias: 'C1',
    what: 'Startup of three empty nodes',
    metrics: [
      less('first acknowledgement', 's', [0.2, 0.1]),
      less('memory', 'MB'),
      less('memory, shared pages once', 'MB', UNBOUNDED),
    ],
    notes: [NOTES.start],
    compare: onNewClusters('runs', firstStart),
  },
];

function withPartitions(partitions: number): PeerWorkload {
  return {
    id: 'many-partitions',
    alias: 'C2',
    what: `${partitions.toLocaleString('en')} partitions`,
    metrics: [
      less('idle CPU per node', '%'),
      less('memory', 'MB'),
      less('memory, shared pages once', 'MB', [0.5, 0.3]),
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
      less('memory, shared pages once', 'MB'),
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
    id: 'soak',
    alias: 'W14',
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
  return { metrics, notes: [SAME_CHECKS] };
}
