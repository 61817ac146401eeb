import { KiB } from '../configuration/setting.ts';
import type { Instant } from '../ids.ts';
import type { Hold, Timer } from '../ports.ts';
import { runAfter } from '../time.ts';
import { countBoundReached, MemoryPool, type MemoryPoolPorts } from './memory-pool.ts';

/** A connection that holds memory until its client has sent or read something. */
export interface MemoryHolder {
  readonly pool: MemoryPool;
  /** From then on the connection is closed if its pool is full. */
  readonly deadline: Instant;
  evict(): void;
}

/** A client is fast if it sent its last large request, or read its last large response, within this time. */
export const FAST_CLIENT_MS = 500;
/** Enough to show which API a request is for. */
const FREE_BYTES_MIN = 16;
const FREE_BYTES_MAX = 64 * KiB;
const SWEEP_INTERVAL_MS = 250;

/**
 * A share of the budget whose memory is held for as long as clients take to send or read. Half of it is for the clients
 * that have proved to be fast, so that slow and stalled ones delay only each other and new connections.
 */
export class ClientPools {
  readonly fast: MemoryPool;
  readonly slow: MemoryPool;
  /** A message up to this size counts as memory of its connection, and never waits. */
  readonly freeBytes: number;
  readonly #ports: MemoryPoolPorts;
  readonly #holders = new Set<MemoryHolder>();
  #sweepTimer: Timer | undefined;

  constructor(name: string, limitBytes: number, ports: MemoryPoolPorts) {
    const half = Math.ceil(limitBytes / 2);
    this.fast = new MemoryPool(`${name}-of-fast-clients`, half, ports);
    this.slow = new MemoryPool(`${name}-of-other-clients`, half, ports, 'alternating');
    this.freeBytes = Math.min(FREE_BYTES_MAX, Math.max(Math.floor(half / 16), FREE_BYTES_MIN));
    this.#ports = ports;
  }

  now(): Instant {
    return this.#ports.clock.now();
  }

  /** Waits for bytes of `pool`. Releasing the result ends the wait, or returns the bytes if they were granted. */
  reserve(pool: MemoryPool, bytes: number, granted: () => void): Hold {
    let heldBytes = 0;
    const wait = pool.wait(bytes, () => {
      heldBytes = bytes;
      granted();
    });
    return {
      release() {
        wait.cancel();
        pool.release(heldBytes);
        heldBytes = 0;
      },
    };
  }

  after(ms: number, callback: () => void): Timer {
    return runAfter(this.#ports, ms, callback);
  }

  watch(holder: MemoryHolder): void {
    this.#holders.add(holder);
    this.#scheduleSweep();
  }

  unwatch(holder: MemoryHolder): void {
    this.#holders.delete(holder);
  }

  close(): void {
    this.#holders.clear();
    this.#sweepTimer?.cancel();
  }

  #scheduleSweep(): void {
    this.#sweepTimer ??= runAfter(this.#ports, SWEEP_INTERVAL_MS, () => this.#sweep());
  }

  #sweep(): void {
    this.#sweepTimer = undefined;
    const now = this.now();
    for (const holder of this.#holders) {
      const { pool, deadline } = holder;
      // Responses without records never wait, and show the shortage by exceeding the limit instead.
      const isShort = pool.hasWaiters || (pool.isOverLimit && (pool === this.fast || pool === this.slow));
      if (deadline > now || !isShort) continue;
      this.#holders.delete(holder);
      countBoundReached(this.#ports.metrics, 'stalled-client');
      holder.evict();
    }
    if (this.#holders.size > 0) this.#scheduleSweep();
  }
}
