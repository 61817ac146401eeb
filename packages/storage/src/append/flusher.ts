import type { Clock, Instant, Metrics } from '@moldau/core';

export interface Flushable {
  /** Set for the metadata log, whose flushes wait for no other log's. A late one would cost the quorum its leader. */
  readonly isUrgent?: boolean;
  /** Flushes everything written so far. Calls `done` asynchronously, even after a failure. */
  flush(done: () => void): void;
}

/**
 * Group commit for all logs of a directory. Each log has at most one flush running and one waiting, and writes that
 * arrive meanwhile share the next flush. At most `flushesMax` flushes run at once, in the order requested.
 */
export class Flusher {
  #flushesMax: number;
  readonly #clock: Clock;
  readonly #metrics: Metrics;
  readonly #waiting = new Set<Flushable>();
  readonly #running = new Map<Flushable, Instant>();

  constructor(ports: { clock: Clock; metrics: Metrics }, flushesMax: number) {
    this.#clock = ports.clock;
    this.#metrics = ports.metrics;
    this.#flushesMax = flushesMax;
  }

  request(log: Flushable): void {
    this.#waiting.add(log);
    this.#startIfUrgent(log);
    this.#next();
  }

  /** Called once at shutdown. Flushes then also take the half of the directory's I/O threads that was left for reads. */
  useAllThreads(): void {
    this.#flushesMax *= 2;
    this.#next();
  }

  /** Cancels the log's waiting flush. A running flush completes normally. */
  withdraw(log: Flushable): void {
    this.#waiting.delete(log);
  }

  isWaiting(log: Flushable): boolean {
    return this.#waiting.has(log);
  }

  /** Whether a flush of another log is running. */
  isBusyWithOthers(log: Flushable): boolean {
    return this.#running.size > (this.#running.has(log) ? 1 : 0);
  }

  /** When the oldest running flush started. A flush that hangs indicates a stalled disk (L3). */
  get busySince(): Instant | undefined {
    return this.#running.values().next().value;
  }

  #next(): void {
    for (const log of this.#waiting) {
      if (this.#running.size >= this.#flushesMax) return;
      if (!this.#running.has(log)) this.#start(log);
    }
  }

  #startIfUrgent(log: Flushable): void {
    if (log.isUrgent && this.#waiting.has(log) && !this.#running.has(log)) this.#start(log);
  }

  #start(log: Flushable): void {
    this.#waiting.delete(log);
    const since = this.#clock.now();
    this.#running.set(log, since);
    log.flush(() => {
      this.#running.delete(log);
      this.#metrics.duration('log_flush_ms', this.#clock.now() - since);
      this.#startIfUrgent(log);
      this.#next();
    });
  }
}
