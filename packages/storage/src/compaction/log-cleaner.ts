import {
  type Clock,
  errorFields,
  type Instant,
  type IoError,
  instantAfter,
  type Logger,
  type Metrics,
  type Random,
  runAfter,
  type StoppedParts,
  type Timer,
  type Timers,
  type Timestamp,
  type Yield,
} from '@moldau/core';
import { FailingLogs, hasLogChanged } from '../log/failing-logs.ts';
import type { Log } from '../log/log.ts';
import { type CleanableRange, cleanableRange, rollOverdueSegment } from './cleanable-range.ts';
import { CleaningPass } from './cleaning-pass.ts';
import { isCompacted } from './compaction-state.ts';
import { HASH_SECRET_BYTES } from './key-hash.ts';

/** The broker settings that the log cleaner reads. */
export interface CleanerSettings {
  readonly 'log.cleaner.enable': boolean;
  readonly 'log.cleaner.threads': number;
  readonly 'log.cleaner.dedupe.buffer.size': number;
  readonly 'log.cleaner.io.buffer.size': number;
  readonly 'log.cleaner.io.max.bytes.per.second': number;
  readonly 'log.cleaner.backoff.ms': number;
}

export type CleanerSetting = <Name extends keyof CleanerSettings>(name: Name) => CleanerSettings[Name];

export interface CleanerOptions {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly stoppedParts: StoppedParts;
  readonly pause: Yield;
  readonly random: Pick<Random, 'bytes'>;
  /** Returns a cleaner setting's current value, which can change at runtime. If undefined, no log is compacted. */
  readonly setting: CleanerSetting | undefined;
  /** The wall clock for computing ages, or 0 for a while after a clock jump, so that no record counts as old. */
  trustedTime(): Timestamp;
  /** Whether the log is moving to another log directory. A compaction would make its copy start over. */
  readonly isMoving?: (log: Log) => boolean;
}

interface Candidate {
  readonly log: Log;
  readonly part: CleanableRange;
}

const SECOND = 1000;

/**
 * Compacts the logs of topics with `cleanup.policy=compact`, the dirtiest first. It works in short slices, at most one
 * in each event-loop iteration, so that requests wait little, and a busy node gives it little time.
 */
export class LogCleaner {
  readonly #options: CleanerOptions;
  readonly #logs: () => Iterable<Log>;
  readonly #busy = new Set<Log>();
  readonly #failing: FailingLogs;
  #isSearching = false;
  #isStopped = false;
  #nextSearchAt = 0 as Instant;
  readonly #timersSet = new Set<Timer>();
  /** When the last cleaning pass ended, or when this process started. */
  #lastAt: Instant;
  readonly #gauges: readonly (() => void)[];

  constructor(logs: () => Iterable<Log>, options: CleanerOptions) {
    this.#logs = logs;
    this.#options = options;
    this.#failing = new FailingLogs('log cleaner', options);
    this.#lastAt = options.clock.now();
    this.#gauges = [
      options.metrics.gauge('log_dirty_ratio_max', () => this.#dirtyRatioMax()),
      options.metrics.gauge('log_last_cleaned_ms_ago', () => options.clock.now() - this.#lastAt),
    ];
  }

  /** Called about once a second. Starts a cleaning pass if a log needs one. */
  tick(): void {
    const { clock, setting } = this.#options;
    this.#failing.keepOnly(this.#logs(), (log) => isCompacted(log) && setting?.('log.cleaner.enable') === true);
    if (this.#isStopped || this.#isSearching || clock.now() < this.#nextSearchAt) return;
    if (!setting?.('log.cleaner.enable') || this.#busy.size >= setting('log.cleaner.threads')) return;
    this.#isSearching = true;
    void this.#findDirtiest().then((found) => {
      this.#isSearching = false;
      if (this.#isStopped) return;
      if (found === undefined) this.#nextSearchAt = instantAfter(clock.now(), setting('log.cleaner.backoff.ms'));
      else if (!this.#options.isMoving?.(found.log)) void this.#clean(found, setting);
    });
  }

  isCleaning(log: Log): boolean {
    return this.#busy.has(log);
  }

  stop(): void {
    this.#isStopped = true;
    for (const timer of this.#timersSet) timer.cancel();
    for (const remove of this.#gauges) remove();
  }

  #dirtyRatioMax(): number {
    let most = 0;
    for (const { compaction } of this.#logs()) {
      const { dirtyBytes, cleanBytes } = compaction ?? { dirtyBytes: 0, cleanBytes: 0 };
      if (dirtyBytes > 0) most = Math.max(most, dirtyBytes / (dirtyBytes + cleanBytes));
    }
    return most;
  }

  async #findDirtiest(): Promise<Candidate | undefined> {
    const now = this.#options.trustedTime();
    let dirtiest: Candidate | undefined;
    for (const log of this.#logs()) {
      if (!isCompacted(log) || log.segments.length === 0) continue;
      if (this.#busy.has(log) || this.#failing.isBackingOff(log)) continue;
      if (log.failure !== undefined || this.#options.isMoving?.(log)) continue;
      const part = await this.#findCleanable(log, now);
      if (part === undefined) continue;
      if (dirtiest === undefined || part.dirtyRatio > dirtiest.part.dirtyRatio) dirtiest = { log, part };
    }
    return dirtiest;
  }

  /** Returns undefined unless the log needs a pass. */
  async #findCleanable(log: Log, now: Timestamp): Promise<CleanableRange | undefined> {
    try {
      await rollOverdueSegment(log, now);
      const part = await cleanableRange(log, now);
      if (part && (part.isOverdue || part.dirtyRatio > log.settings['min.cleanable.dirty.ratio'])) return part;
      this.#failing.succeeded(log);
    } catch (error) {
      if (log.failure === undefined) this.#failed(log, error as IoError);
    }
    return undefined;
  }

  async #clean({ log, part }: Candidate, setting: CleanerSetting): Promise<void> {
    const { clock, logger, metrics, trustedTime } = this.#options;
    const { topicName: topic, partition } = log;
    this.#busy.add(log);
    const since = clock.now();
    const pass = new CleaningPass(log, part, {
      now: trustedTime(),
      wall: clock.wall(),
      keyBytesMax: setting('log.cleaner.dedupe.buffer.size') / Math.max(setting('log.cleaner.threads'), 1),
      hashSecret: this.#options.random.bytes(HASH_SECRET_BYTES),
      bufferBytes: setting('log.cleaner.io.buffer.size'),
      pace: this.#pacer(setting('log.cleaner.io.max.bytes.per.second')),
      wait: () => this.#sleep(SECOND),
    });
    try {
      const { bytesBefore, bytesAfter } = await pass.run();
      this.#failing.succeeded(log);
      const ms = clock.now() - since;
      metrics.duration('log_cleaning_ms', ms);
      metrics.count('log_cleaned_bytes', bytesBefore);
      const saved = Math.max(bytesBefore - bytesAfter, 0);
      metrics.count('log_cleaning_saved_bytes', saved);
      this.#lastAt = clock.now();
      const savedBytes = log.cleanup.history.savedBytes + saved;
      log.cleanup.history = { lastAt: clock.wall(), savedBytes, error: '' };
      logger.info('log cleaned by compaction', {
        topic,
        partition,
        upTo: log.cleaned.cleanedTo,
        bytesBefore,
        bytesAfter,
        ms,
      });
    } catch (error) {
      // A pass can fail without any I/O. Starting the next one at once could then block the event loop forever.
      return this.#failed(log, error as IoError);
    } finally {
      this.#busy.delete(log);
    }
    this.tick();
  }

  #failed(log: Log, error: IoError): void {
    if (this.#isStopped || hasLogChanged(error)) return;
    const { topicName: topic, partition } = log;
    this.#options.logger.warn('log compaction failed', { topic, partition, ...errorFields(error) });
    this.#options.metrics.count('log_cleaning_errors', 1);
    log.cleanup.history = { ...log.cleanup.history, error: error.message };
    this.#failing.failed(log, error);
    if (error.code === 'EBADMSG') log.markVerified(undefined); // Makes the background verification find and handle it.
  }

  /** Returns a throttle that yields to the event loop, and sleeps once the rate limit requires a millisecond or more. */
  #pacer(bytesPerSecondMax: number): (bytes: number) => Promise<void> {
    let bytesSinceSleep = 0;
    return (bytes) => {
      bytesSinceSleep += bytes;
      const sleepMs = bytesSinceSleep === 0 ? 0 : (SECOND * bytesSinceSleep) / bytesPerSecondMax;
      if (sleepMs < 1) return this.#options.pause();
      bytesSinceSleep = 0;
      return this.#sleep(sleepMs);
    };
  }

  #sleep(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = runAfter(this.#options, ms, () => {
        this.#timersSet.delete(timer);
        resolve();
      });
      this.#timersSet.add(timer);
    });
  }
}
