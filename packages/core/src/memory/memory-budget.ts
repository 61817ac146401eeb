import type { Configuration } from '../configuration/index.ts';
import { MiB } from '../configuration/setting.ts';
import { MemoryPool, type MemoryPoolPorts } from './memory-pool.ts';

/** The bytes of each share of a node's memory budget. */
export interface MemoryShares {
  /** Large requests of clients, from the moment that their size is read until they are handled. */
  readonly requests: number;
  /** Small requests of clients, such as heartbeats and commits, which therefore never wait behind large ones. */
  readonly smallRequests: number;
  /** Responses that clients have not read yet. */
  readonly responses: number;
  /** Batches that leaders have appended and not yet written, in all log directories together. */
  readonly writes: number;
  /** Batches that followers and mirrors have requested and not yet written. */
  readonly replication: number;
  /** The parts of segments that are being uploaded to the object store. */
  readonly transfers: number;
  /** The cache of record batches. */
  readonly cache: number;
}

const DEFAULT_BYTES_MIN = 32 * MiB;
/** Larger queues add only latency, and the page cache makes better use of the memory. */
const DEFAULT_BYTES_MAX = 256 * MiB;
/** The rest of a container is for the JavaScript heap, for garbage and for the page cache. */
export const CONTAINER_SHARE = 1 / 4;

/** Divides `memory.budget.bytes`, whose default depends on the memory that the process may use. */
export function memoryShares(
  configuration: Pick<Configuration, 'memory.budget.bytes' | 'queued.max.request.bytes'>,
  processLimitBytes = Number.POSITIVE_INFINITY,
): MemoryShares {
  const derived = Math.min(Math.max(processLimitBytes * CONTAINER_SHARE, DEFAULT_BYTES_MIN), DEFAULT_BYTES_MAX);
  const unit = Math.floor((configuration['memory.budget.bytes'] ?? derived) / 32);
  const queuedMax = configuration['queued.max.request.bytes'];
  return {
    requests: queuedMax > 0 ? Math.min(queuedMax, 6 * unit) : 6 * unit,
    smallRequests: 2 * unit,
    responses: 6 * unit,
    writes: 5 * unit,
    replication: 5 * unit,
    transfers: 4 * unit,
    cache: 4 * unit,
  };
}

/** The memory that a node's queues and buffers may use together. Each kind of traffic has a pool of its own. */
export class MemoryBudget {
  readonly requests: MemoryPool;
  readonly smallRequests: MemoryPool;
  readonly responses: MemoryPool;
  readonly writes: MemoryPool;
  readonly replication: MemoryPool;
  readonly transfers: MemoryPool;
  /** The cache evicts batches instead of waiting, so it needs no pool. */
  readonly cacheBytes: number;

  constructor(ports: MemoryPoolPorts, shares: MemoryShares = DEFAULT_SHARES) {
    this.requests = new MemoryPool('requests', shares.requests, ports);
    this.smallRequests = new MemoryPool('small-requests', shares.smallRequests, ports);
    this.responses = new MemoryPool('responses', shares.responses, ports);
    this.writes = new MemoryPool('writes', shares.writes, ports);
    this.replication = new MemoryPool('replication', shares.replication, ports);
    this.transfers = new MemoryPool('transfers', shares.transfers, ports);
    this.cacheBytes = shares.cache;
  }

  get pools(): readonly MemoryPool[] {
    return [this.requests, this.smallRequests, this.responses, this.writes, this.replication, this.transfers];
  }

  close(): void {
    for (const pool of this.pools) pool.close();
  }
}

const DEFAULT_SHARES = memoryShares({ 'memory.budget.bytes': null, 'queued.max.request.bytes': -1 });
