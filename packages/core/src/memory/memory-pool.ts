import { invariant } from '../invariant.ts';
import type { Clock, Metrics, Timer, Timers } from '../ports.ts';

export interface MemoryPoolPorts {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly metrics: Metrics;
}

/** A caller that waits for memory. */
export interface MemoryWait {
  /** Ensures that the callback never runs. It does nothing after the callback has run. */
  cancel(): void;
}

/**
 * `alternating` serves the oldest and the newest caller in turn. No caller starves, and a long line of stalled clients
 * does not delay a new one.
 */
export type GrantOrder = 'fifo' | 'alternating';

interface Waiter {
  readonly bytes: number;
  readonly granted: () => void;
}

/** Counts that a caller waits, or does less work, because the queue or buffer named `bound` is full. */
export function countBoundReached(metrics: Metrics, bound: string): void {
  metrics.count('bound_reached_total', 1, { bound });
}

/**
 * One share of a node's memory budget. It counts bytes and allocates none. Callers that find it full wait in line. A
 * claim that is larger than the whole pool is granted when the pool is empty, so that every claim is granted eventually.
 */
export class MemoryPool {
  readonly name: string;
  readonly limitBytes: number;
  readonly #ports: MemoryPoolPorts;
  readonly #order: GrantOrder;
  readonly #waiters = new Set<Waiter>();
  /** For the alternating order: the waiters by arrival, including some that have left. */
  #arrivals: Waiter[] = [];
  /** The waiter that is served next. Once chosen it stays, so that smaller claims cannot overtake it forever. */
  #next: Waiter | undefined;
  #servedOldest = false;
  #usedBytes = 0;
  #grantTimer: Timer | undefined;

  constructor(name: string, limitBytes: number, ports: MemoryPoolPorts, order: GrantOrder = 'fifo') {
    this.#order = order;
    this.name = name;
    this.limitBytes = limitBytes;
    this.#ports = ports;
    ports.metrics.gauge('memory_pool_used_bytes', () => this.#usedBytes, { pool: name });
    ports.metrics.gauge('memory_pool_limit_bytes', () => limitBytes, { pool: name });
  }

  get usedBytes(): number {
    return this.#usedBytes;
  }

  /** The bytes that a new caller can get without waiting. */
  get availableBytes(): number {
    return this.hasWaiters ? 0 : Math.max(0, this.limitBytes - this.#usedBytes);
  }

  get isOverLimit(): boolean {
    return this.#usedBytes > this.limitBytes;
  }

  get waiterCount(): number {
    return this.#waiters.size;
  }

  get hasWaiters(): boolean {
    return this.#waiters.size > 0;
  }

  /** Takes the bytes if they fit and no other caller waits. */
  tryAcquire(bytes: number): boolean {
    if (this.hasWaiters || !this.#fits(bytes)) return false;
    this.#usedBytes += bytes;
    return true;
  }

  /** Waits for the bytes, after `tryAcquire` has failed. `granted` runs in an event of its own, and then owns them. */
  wait(bytes: number, granted: () => void): MemoryWait {
    const waiter = { bytes, granted };
    this.#waiters.add(waiter);
    if (this.#order === 'alternating') this.#arrivals.push(waiter);
    countBoundReached(this.#ports.metrics, this.name);
    this.#scheduleGrants();
    return {
      cancel: () => {
        if (this.#remove(waiter)) this.#scheduleGrants();
      },
    };
  }

  /** Counts bytes that are in memory already, even beyond the limit. Later callers wait for them. */
  charge(bytes: number): void {
    this.#usedBytes += bytes;
  }

  release(bytes: number): void {
    this.#usedBytes -= bytes;
    invariant(this.#usedBytes >= 0, 'a memory pool got back more bytes than it gave out');
    if (this.hasWaiters) this.#scheduleGrants();
  }

  /** Drops the waiting callers without calling them. */
  close(): void {
    this.#waiters.clear();
    this.#arrivals = [];
    this.#next = undefined;
    this.#grantTimer?.cancel();
    this.#grantTimer = undefined;
  }

  #fits(bytes: number): boolean {
    return this.#usedBytes === 0 || this.#usedBytes + bytes <= this.limitBytes;
  }

  #remove(waiter: Waiter): boolean {
    if (!this.#waiters.delete(waiter)) return false;
    if (this.#next === waiter) this.#next = undefined;
    if (this.#arrivals.length > 2 * this.#waiters.size) this.#arrivals = [...this.#waiters];
    return true;
  }

  #newest(): Waiter | undefined {
    while (this.#arrivals.length > 0 && !this.#waiters.has(this.#arrivals.at(-1)!)) this.#arrivals.pop();
    return this.#arrivals.at(-1);
  }

  #nextWaiter(): Waiter | undefined {
    this.#next ??= (this.#servedOldest ? this.#newest() : undefined) ?? this.#waiters.values().next().value;
    return this.#next;
  }

  #scheduleGrants(): void {
    const first = this.#nextWaiter();
    if (first === undefined || !this.#fits(first.bytes)) return;
    this.#grantTimer ??= this.#ports.timers.at(this.#ports.clock.now(), () => this.#grant());
  }

  #grant(): void {
    this.#grantTimer = undefined;
    // A caller that waits again in its callback is served in a later event.
    for (let left = this.#waiters.size; left > 0; left--) {
      const waiter = this.#nextWaiter();
      if (waiter === undefined || !this.#fits(waiter.bytes)) return;
      this.#remove(waiter);
      this.#servedOldest = !this.#servedOldest;
      this.#usedBytes += waiter.bytes;
      waiter.granted();
    }
    this.#scheduleGrants();
  }
}
