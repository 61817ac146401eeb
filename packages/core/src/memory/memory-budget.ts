import type { Configuration } from '../configuration/index.ts';
import { MiB } from '../configuration/setting.ts';
import { ClientPools } from './client-pools.ts';
import { MemoryPool, type MemoryPoolPorts } from './memory-pool.ts';

/** The bytes of each share of a node's memory budget. */
export interface MemoryShares {
  /** Large Produce requests, from the moment that they are admitted until their batches are appended. */
  readonly requests: number;
  /** Large requests of other APIs, such as commits and joins, which therefore never wait behind producers. */
  readonly controlRequests: number;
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

type MemorySettings = Pick<Configuration, 'memory.budget.bytes' | 'queued.max.request.bytes'>;

/** The value of `memory.budget.bytes`, whose default depends on the memory that the process may use. */
export function memoryBudgetBytes(configuration: MemorySettings, processLimitBytes = Number.POSITIVE_INFINITY): number {
  const derived = Math.min(Math.max(processLimitBytes * CONTAINER_SHARE, DEFAULT_BYTES_MIN), DEFAULT_BYTES_MAX);
  return configuration['memory.budget.bytes'] ?? derived;
}

export function memoryShares(configuration: MemorySettings, processLimitBytes?: number): MemoryShares {
  const unit = Math.floor(memoryBudgetBytes(configuration, processLimitBytes) / 32);
  const queuedMax = configuration['queued.max.request.bytes'];
  const requestBytes = queuedMax > 0 ? Math.min(queuedMax, 8 * unit) : 8 * unit;
  return {
    requests: Math.ceil(requestBytes * 0.75),
    controlRequests: Math.ceil(requestBytes * 0.25),
    responses: 6 * unit,
    writes: 5 * unit,
    replication: 5 * unit,
    transfers: 4 * unit,
    cache: 4 * unit,
  };
}

/** The memory that a node's queues and buffers may use together. Each kind of traffic has a pool of its own. */
export class MemoryBudget {
  readonly requests: ClientPools;
  readonly controlRequests: ClientPools;
  /** Requests that do not fit into their pool are read one at a time, beside the others. */
  readonly oversizedRequest: MemoryPool;
  readonly oversizedControlRequest: MemoryPool;
  readonly responses: ClientPools;
  /** The part of the responses' share for file regions that cannot be sent with `sendfile`, and are read in pieces. */
  readonly regionCopies: ClientPools;
  readonly writes: MemoryPool;
  readonly replication: MemoryPool;
  readonly transfers: MemoryPool;
  /** The cache evicts batches instead of waiting, so it needs no pool. */
  readonly cacheBytes: number;
  /** The number of connections and gRPC streams from which requests are read. */
  connections = 0;

  constructor(ports: MemoryPoolPorts, shares: MemoryShares = DEFAULT_SHARES) {
    this.requests = new ClientPools('requests', shares.requests, ports);
    this.controlRequests = new ClientPools('control-requests', shares.controlRequests, ports);
    this.oversizedRequest = new MemoryPool('oversized-request', 0, ports, 'alternating');
    this.oversizedControlRequest = new MemoryPool('oversized-control-request', 0, ports, 'alternating');
    this.responses = new ClientPools('responses', shares.responses * 0.75, ports);
    this.regionCopies = new ClientPools('region-copies', shares.responses * 0.25, ports);
    this.writes = new MemoryPool('writes', shares.writes, ports);
    this.replication = new MemoryPool('replication', shares.replication, ports);
    this.transfers = new MemoryPool('transfers', shares.transfers, ports);
    this.cacheBytes = shares.cache;
  }

  get pools(): readonly MemoryPool[] {
    const ofClients = this.#clientPools.flatMap(({ fast, slow }) => [fast, slow]);
    return [
      ...ofClients,
      this.oversizedRequest,
      this.oversizedControlRequest,
      this.writes,
      this.replication,
      this.transfers,
    ];
  }

  get #clientPools(): readonly ClientPools[] {
    return [this.requests, this.controlRequests, this.responses, this.regionCopies];
  }

  close(): void {
    for (const pools of this.#clientPools) pools.close();
    for (const pool of this.pools) pool.close();
  }
}

const DEFAULT_SHARES = memoryShares({ 'memory.budget.bytes': null, 'queued.max.request.bytes': -1 });
