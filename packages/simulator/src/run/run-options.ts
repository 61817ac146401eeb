import type { NodeOptions } from '@moldau/server';
import type { BackgroundOptions } from '../client/background-clients.ts';
import type { KeyedOptions } from '../client/compaction-workload.ts';
import type { MirrorOptions } from '../client/mirror/mirror-workload.ts';
import type { PipelineOptions } from '../client/pipeline/pipeline.ts';
import type { ProcessingOptions } from '../client/processing/processing-workload.ts';
import type { QueueOptions } from '../client/queue/queue-workload.ts';
import type { RemoteOptions } from '../client/remote/remote-workload.ts';
import type { ResizingOptions } from '../client/resizing-workload.ts';
import type { TransactionOptions } from '../client/transaction/transaction-workload.ts';
import type { WorkloadOptions } from '../client/workload.ts';
import type { ClusterOptions } from '../cluster/node-options.ts';
import { drawFaultOptions, type FaultOptions } from '../faults/fault-plan.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { Draw, Feature } from './features.ts';

/** The configuration of a run, which is drawn from its seed. */
export interface RunOptions {
  readonly features: readonly Feature[];
  readonly cluster: ClusterOptions;
  readonly workload: WorkloadOptions;
  /** Set if a topic is compacted. */
  readonly keyed: KeyedOptions | undefined;
  /** Set if a topic is written only in transactions. */
  readonly transactions: TransactionOptions | undefined;
  /** Set with transactions, and with the transactional `run`. */
  readonly pipeline: PipelineOptions | undefined;
  readonly neighbours: BackgroundOptions;
  /** Set unless the voters are static. */
  readonly resizing?: ResizingOptions;
  /** The mean pause between two moves of replicas between log directories, if the nodes have several. */
  readonly movePauseMs?: number;
  /** Set if the cluster mirrors a scripted source. */
  readonly mirror?: MirrorOptions;
  /** Set if a share group reads some of the topics. */
  readonly queue?: QueueOptions;
  /** Set if hosts run a topology. */
  readonly processing?: ProcessingOptions;
  /** Set if the cluster has an object store. */
  readonly remote?: RemoteOptions;
  /** Undefined for a run without faults. */
  readonly faults: FaultOptions | undefined;
}

/** The cluster layouts to pick from. The one with three nodes is repeated, so that it is the most common. */
const SHAPES: readonly Pick<ClusterOptions, 'nodes' | 'voters' | 'separateRoles'>[] = [
  ...Array.from({ length: 6 }, () => ({ nodes: 3, voters: 3 })),
  { nodes: 4, voters: 3 },
  { nodes: 5, voters: 3 },
  { nodes: 5, voters: 5 },
  { nodes: 6, voters: 3, separateRoles: true },
  { nodes: 7, voters: 5 },
];

/** Fetch size limits. Most are small, so that transfers take several parts and can be interrupted. */
const PARTS = [300, 2000, 10_000, 1 << 20];
/**
 * Batch cache sizes. The small ones evict batches that are still being read, which exposes early reuse of their memory.
 */
const CACHES = [4000, 30_000, 32 << 20];
/** Values of `log.cleaner.dedupe.buffer.size`. The small ones hold few keys, so a compaction pass can end anywhere. */
const KEY_TABLES = [24 * 6, 24 * 12, 1 << 20];
/** The lowest valid value of `fetch.max.bytes`. */
const SERVED_MIN = 1024;

/** Enables the ACL workload. Clients are anonymous super users, except the living topic's and the redrive. */
const WITH_AUTHORIZER = { 'authorizer.class.name': 'moldau', 'super.users': 'User:ANONYMOUS' };

/** The low limits make a node trim its journal often, and mix journal entries with flushes of segments. */
function drawJournal(random: SeededRandom): NodeOptions['journal'] {
  return {
    logBytesMax: random.pick([300, 1000, 65_536]),
    deferMs: random.pick([20, 250, 250]),
    fileBytes: random.pick([3000, 50_000, 1 << 20]),
    fileMs: random.pick([2000, 60_000]),
    logsMax: random.pick([3, 4096, 4096]),
    paddingBytes: random.pick([0, 4096, 16_384]),
  };
}

function drawCleaner(random: SeededRandom): ClusterOptions['settings'] {
  return {
    'log.cleaner.backoff.ms': random.pick([0, 1000, 5000]),
    'log.cleaner.dedupe.buffer.size': random.pick(KEY_TABLES),
    'log.cleaner.io.buffer.size': random.pick([0, 2000, 524_288]),
    'log.cleaner.min.cleanable.ratio': random.pick([0, 0.2, 0.5]),
    'log.cleaner.delete.retention.ms': random.pick([0, 2000, 86_400_000]),
  };
}

/** Draws the options of the common workloads, on a cluster with static voters. */
export function drawCommonOptions(random: SeededRandom, { features, hasFaults }: Draw): RunOptions {
  const usesRun = features.has('transactional run');
  const shape = random.pick(SHAPES);
  const brokers = shape.separateRoles ? shape.nodes - shape.voters : shape.nodes;
  const others = random.fork('neighbours');
  const sizes = random.fork('transfer sizes');
  const compaction = random.fork('compaction');
  const regions = random.fork('regions');
  const journal = random.fork('journal');
  const metadataPartBytes = sizes.pick([100, 300, 1000, 1 << 20]);
  const snapshotBytes = random.pick([1000, 1000, 5000, 20 << 20]);
  return {
    features: [...features],
    cluster: {
      ...shape,
      metadataPartBytes,
      cacheBytesMax: random.fork('cache').pick(CACHES),
      // A simulated batch has a few hundred bytes, so these low thresholds let even small reads use `sendfile`.
      regionBytesMin: regions.pick([64, 200, 500]),
      withoutSendfile: regions.pick([0, 1, shape.nodes]),
      journal: drawJournal(journal),
      settings: {
        'log.journal.enable': journal.chance(0.9),
        'replica.fetch.response.max.bytes': sizes.pick(PARTS),
        'fetch.max.bytes': Math.max(sizes.pick(PARTS), SERVED_MIN),
        ...(features.has('ACLs') && WITH_AUTHORIZER),
        'offsets.topic.num.partitions': 2,
        'transaction.state.log.num.partitions': random.fork('coordinators').pick([1, 2]),
        'group.initial.rebalance.delay.ms': random.fork('groups').pick([0, 500]),
        'group.consumer.session.timeout.ms': 6_000,
        'group.consumer.min.session.timeout.ms': 6_000,
        'group.consumer.stream.grace.ms': random.fork('grace').pick([300, 1000, 1000, 5000]),
        'replica.lag.time.max.ms': random.pick([2000, 5000, 10_000]),
        'metadata.log.max.record.bytes.between.snapshots': snapshotBytes,
        'leader.imbalance.check.interval.seconds': random.pick([3, 10, 300]),
        'log.retention.check.interval.ms': random.pick([2000, 300_000]),
        'log.roll.ms': others.pick([2000, 20_000, 604_800_000]),
        'log.scrub.interval.ms': others.pick([4000, 15_000]),
        'log.index.interval.bytes': others.pick([0, 500, 4096]),
        ...drawCleaner(compaction),
        'connections.max.idle.ms': others.pick([1000, 600_000]),
        // Faults move clocks by a day. Without this setting, brokers would reject records for their future timestamps.
        'log.message.timestamp.after.max.ms': Number.MAX_SAFE_INTEGER,
      },
    },
    workload: {
      ...drawWorkload(random, brokers),
      // Slower than the producers, which send 90 to 330 records per second.
      slowConsumer: { pauseMs: 400, recordsMax: sizes.pick([10, 30]), fetchBytes: sizes.pick(PARTS) },
    },
    keyed: features.has('compaction') ? drawKeyed(compaction) : undefined,
    transactions: features.has('transactions') ? drawTransactions(random.fork('transactions')) : undefined,
    pipeline:
      usesRun || features.has('transactions') ? drawPipeline(random.fork('pipeline'), brokers, usesRun) : undefined,
    neighbours: { choreMs: others.pick([1000, 3000, 10_000]), questionMs: others.pick([200, 400, 800]) },
    faults: hasFaults ? drawFaultOptions(random, snapshotBytes <= 1000 && metadataPartBytes <= 1000) : undefined,
  };
}

function drawWorkload(random: SeededRandom, brokers: number): WorkloadOptions {
  const partitions = random.chance(0.05) ? 20 : 1 + random.integer(4);
  const careful = 1 + random.integer(2);
  const careless = random.integer(2);
  const batchesPerSecond = random.pick([6, 10, 16]);
  const pauseMs = (1000 * partitions * (careful + careless)) / batchesPerSecond;
  const replicationFactor = random.pick(brokers < 5 ? [3, 3, 3, 3, 3, 3, 2, 1] : [3, 3, 3, 5]);
  const minInsyncReplicas = Math.min(random.pick([1, 2, 2, 3]), Math.ceil((replicationFactor + 1) / 2));
  return {
    partitions,
    replicationFactor,
    minInsyncReplicas,
    careful,
    careless,
    pauseMs,
    recordsMax: random.pick([30, 40]),
  };
}

/** Segments roll often, so that there is always something to compact. */
function drawKeyed(random: SeededRandom): KeyedOptions {
  return {
    partitions: 1 + random.integer(2),
    replicationFactor: 3,
    keys: random.pick([3, 10, 30]),
    pauseMs: random.pick([300, 600]),
    configs: {
      'min.insync.replicas': '2',
      'segment.ms': random.pick(['300', '1000', '3000']),
      'max.compaction.lag.ms': random.pick(['2000', String(Number.MAX_SAFE_INTEGER)]),
      'file.delete.delay.ms': random.pick(['0', '60000']),
    },
  };
}

/**
 * In most runs a new partition has fewer replicas than there are brokers. A broker without a replica may then
 * coordinate a transaction on that partition before its own metadata has the partition.
 */
function drawPipeline(random: SeededRandom, brokers: number, usesRun: boolean): PipelineOptions {
  return {
    usesRun,
    partitions: random.pick([1, 2, 2, 3]),
    members: random.pick([2, 2, 3]),
    uptimeMs: random.pick([8000, 20_000]),
    transactionTimeoutMs: random.pick([4000, 8000, 8000]),
    copyReplicas: brokers > 3 ? 3 : random.pick([2, 2, 3]),
  };
}

function drawTransactions(random: SeededRandom): TransactionOptions {
  return {
    partitions: 2,
    pauseMs: random.pick([4000, 15_000, 15_000, 15_000]),
    reignMs: random.pick([5000, 12_000]),
    timeoutMs: random.pick([2000, 6000]),
  };
}
