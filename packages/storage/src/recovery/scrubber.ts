import {
  type Clock,
  errorFields,
  type Instant,
  type IoError,
  instantAfter,
  type Logger,
  type Offset,
  type StoppedParts,
  type Timer,
  type Timers,
} from '@moldau/core';
import { FailingLogs, hasLogChanged } from '../log/failing-logs.ts';
import type { Log } from '../log/log.ts';
import { CORRUPT_HERE } from '../read/disk-reader.ts';

export interface ScrubberOptions {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger: Logger;
  readonly stoppedParts: StoppedParts;
  /** The time between two verifications of a log. */
  readonly intervalMs: number;
  readonly bytesPerSecondMax: number;
}

const SECOND = 1000;
/** The delay before an incomplete verification is retried. Replicas that have the records may be back by then. */
const RETRY_MS = 600 * SECOND;

/**
 * Verifies the checksums of every log in the background, soon after startup and then once per interval. This finds
 * corruption while other replicas still have the records, and usually before this replica becomes leader.
 */
export class Scrubber {
  readonly #options: ScrubberOptions;
  readonly #logs: () => Iterable<Log>;
  readonly #failing: FailingLogs;
  #isBusy = false;
  #isStopped = false;
  #timer: Timer | undefined;

  constructor(logs: () => Iterable<Log>, options: ScrubberOptions) {
    this.#logs = logs;
    this.#options = options;
    this.#failing = new FailingLogs('background verification', options);
  }

  /** Called about once a second. Starts verifying a log that is due. */
  tick(): void {
    this.#failing.keepOnly(this.#logs(), hasRecordsToVerify);
    if (this.#isBusy || this.#isStopped) return;
    const log = this.#nextDue();
    if (log === undefined) return;
    this.#isBusy = true;
    const { clock, intervalMs } = this.#options;
    log.markVerified(clock.now());
    void this.#verify(log).then((retryMs) => {
      if (retryMs !== undefined)
        log.markVerified((clock.now() - intervalMs + Math.min(intervalMs, retryMs)) as Instant);
      this.#isBusy = false;
      this.tick();
    });
  }

  stop(): void {
    this.#isStopped = true;
    this.#timer?.cancel();
  }

  /**
   * Returns a log that is due for verification. It skips empty logs: they would finish without yielding, so thousands
   * of them could block the event loop after startup.
   */
  #nextDue(): Log | undefined {
    const dueBefore = this.#options.clock.now() - this.#options.intervalMs;
    for (const log of this.#logs()) {
      if (!hasRecordsToVerify(log)) continue;
      if ((log.verifiedAt ?? Number.NEGATIVE_INFINITY) <= dueBefore) return log;
    }
    return undefined;
  }

  /** Returns the time until the next attempt if the log could not be read to its end. */
  async #verify(log: Log): Promise<number | undefined> {
    const end = Math.min(log.flushedOffset, log.segmentsEndOffset);
    let next = log.startOffset;
    try {
      while (next < end && !this.#isStopped) {
        const chunk = await log.reader.readFromDisk(Math.max(next, log.startOffset) as Offset, 1);
        if (chunk === undefined) break;
        next = chunk.next;
        await this.#pause(chunk.bytes.length);
      }
    } catch (thrown) {
      const error = thrown as IoError;
      const fields = { topic: log.topicName, partition: log.partition, offset: next, ...errorFields(error) };
      this.#options.logger.warn('background verification cannot read the log', fields);
      // Corruption is what the verification looks for, and the reader reports it.
      const isCorrupt = error.code === 'EBADMSG' || error.code === CORRUPT_HERE;
      if (!isCorrupt && !hasLogChanged(error)) return this.#failing.failed(log, error);
    }
    this.#failing.succeeded(log);
    return next < end ? RETRY_MS : undefined;
  }

  #pause(bytes: number): Promise<void> {
    const { clock, timers, bytesPerSecondMax } = this.#options;
    const until = instantAfter(clock.now(), (SECOND * bytes) / bytesPerSecondMax);
    return new Promise((resolve) => {
      this.#timer = timers.at(until, resolve);
    });
  }
}

function hasRecordsToVerify(log: Log): boolean {
  return log.owner.hasOtherCopy !== undefined && log.flushedOffset > log.startOffset;
}
