import {
  type Clock,
  errorFields,
  type Instant,
  type IoError,
  type Logger,
  type Offset,
  type Timer,
  type Timers,
} from '@moldau/core';
import type { Log } from '../log/log.ts';

export interface ScrubberOptions {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger: Logger;
  /** Time from one look at a log to the next. */
  readonly intervalMs: number;
  readonly bytesPerSecondMax: number;
}

const SECOND = 1000;
/** What could not be read to its end is looked at again after this time: others may be back who have the records. */
const RETRY_MS = 600 * SECOND;

/**
 * Reads old records again though nobody asks for them: each log soon after the start, then at every interval. Damage is
 * found while other replicas still have the records, and mostly before this one leads.
 */
export class Scrubber {
  readonly #options: ScrubberOptions;
  readonly #logs: () => Iterable<Log>;
  #isBusy = false;
  #isStopped = false;
  #timer: Timer | undefined;

  constructor(logs: () => Iterable<Log>, options: ScrubberOptions) {
    this.#logs = logs;
    this.#options = options;
  }

  /** Called every second or so: looks for a log whose time has come. */
  tick(): void {
    if (this.#isBusy || this.#isStopped) return;
    const log = this.#nextDue();
    if (log === undefined) return;
    this.#isBusy = true;
    const { clock, intervalMs } = this.#options;
    log.verifiedAt = clock.now();
    void this.#verify(log).then((isDone) => {
      if (!isDone) log.verifiedAt = (clock.now() - intervalMs + Math.min(intervalMs, RETRY_MS)) as Instant;
      this.#isBusy = false;
      this.tick();
    });
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  /** Never an empty one: after a start thousands of them would all be done, and looked for, in one turn of the loop. */
  #nextDue(): Log | undefined {
    const dueBefore = this.#options.clock.now() - this.#options.intervalMs;
    for (const log of this.#logs()) {
      if (log.isSpare === undefined || log.flushedOffset <= log.startOffset) continue;
      if ((log.verifiedAt ?? Number.NEGATIVE_INFINITY) <= dueBefore) return log;
    }
    return undefined;
  }

  /** False when something kept it from reading everything. */
  async #verify(log: Log): Promise<boolean> {
    const end = log.flushedOffset;
    for (let next = log.startOffset; next < end && !this.#isStopped; ) {
      const chunk = await log.readFromDisk(Math.max(next, log.startOffset) as Offset, 1).catch((error: IoError) => {
        const { topicName: topic, partition } = log;
        this.#options.logger.warn('old records cannot be read', {
          topic,
          partition,
          offset: next,
          ...errorFields(error),
        });
      });
      if (chunk === undefined) return false;
      next = chunk.next;
      await this.#pause(chunk.bytes.length);
    }
    return true;
  }

  #pause(bytes: number): Promise<void> {
    const { clock, timers, bytesPerSecondMax } = this.#options;
    const until = (clock.now() + (SECOND * bytes) / bytesPerSecondMax) as Instant;
    return new Promise((resolve) => {
      this.#timer = timers.at(until, resolve);
    });
  }
}
