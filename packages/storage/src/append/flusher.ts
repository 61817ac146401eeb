import type { Clock, Instant, Metrics } from '@moldau/core';

export interface Flushable {
  /** Makes durable what is written by now; `done` comes later, also after a failure. */
  flush(done: () => void): void;
}

/**
 * Group commit over all logs of a directory: a log has one flush running and at most one waiting, and what is written
 * meanwhile shares the next. Never more than `flushesMax` run at once; logs take turns.
 */
export class Flusher {
  readonly #flushesMax: number;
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
    this.#next();
  }

  /** The log wants no further flush; one that runs ends by itself. */
  withdraw(log: Flushable): void {
    this.#waiting.delete(log);
  }

  /** When the flush running longest began. One that hangs means a stalled disk (L3). */
  get busySince(): Instant | undefined {
    return this.#running.values().next().value;
  }

  #next(): void {
    for (const log of this.#waiting) {
      if (this.#running.size >= this.#flushesMax) return;
      if (this.#running.has(log)) continue;
      this.#waiting.delete(log);
      const since = this.#clock.now();
      this.#running.set(log, since);
      log.flush(() => {
        this.#running.delete(log);
        this.#metrics.duration('log_flush_ms', this.#clock.now() - since);
        this.#next();
      });
    }
  }
}
