import { type Hold, type MemoryBudget, MemoryPool, type Ports } from '@moldau/core';

/** Leaves room for the fields around the records, so that a full response fits a pooled frame of 4 MiB. */
const RESPONSE_BYTES_MAX = 4 * 1024 * 1024 - 128 * 1024;
const RESPONSE_BYTES_MIN = 64 * 1024;
/** A fetcher requests this many times what it got last, so one that waits at the source's end holds little memory. */
const GROWTH = 4;

/** The memory for one Fetch response of a source. */
export interface FetchReservation extends Hold {
  /** The size limit for the request. */
  readonly maxBytes: number;
}

/**
 * The memory for the responses that all mirrors of a broker have requested. It is a quarter of the pool for
 * replication, against which the logs count the batches once they are appended.
 */
export class FetchMemory {
  readonly #requested: MemoryPool;
  readonly #replication: MemoryPool;

  constructor(ports: Pick<Ports, 'clock' | 'timers' | 'metrics'> & { memory: Pick<MemoryBudget, 'replication'> }) {
    this.#replication = ports.memory.replication;
    this.#requested = new MemoryPool('mirror-fetches', Math.ceil(this.#replication.limitBytes / 4), ports);
  }

  /**
   * Reserves the next response of a fetcher whose last one had `lastBytes`, and a first batch of `batchBytes`, which a
   * source sends whatever the limit is. It takes at most half of what is free, so a source that hangs leaves some.
   */
  async reserve(lastBytes: number, batchBytes: number): Promise<FetchReservation> {
    const pool = this.#requested;
    const least = Math.min(RESPONSE_BYTES_MIN, Math.ceil(pool.limitBytes / 16));
    const most = Math.min(RESPONSE_BYTES_MAX, pool.availableBytes >> 1);
    const maxBytes = Math.max(Math.min(GROWTH * lastBytes, most), least);
    const bytes = Math.max(maxBytes, batchBytes);
    if (!pool.tryAcquire(bytes)) await new Promise<void>((granted) => pool.wait(bytes, granted));
    this.#replication.charge(bytes);
    return {
      maxBytes,
      release: () => {
        pool.release(bytes);
        this.#replication.release(bytes);
      },
    };
  }

  close(): void {
    this.#requested.close();
  }
}
