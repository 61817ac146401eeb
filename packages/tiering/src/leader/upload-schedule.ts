import type { Instant, Offset, TopicConfiguration } from '@moldau/core';
import { localRetention } from '../retention-limits.ts';
import type { LeaderContext } from './leader-context.ts';

/** Bounds the list of past observations during a long outage. The oldest ones decide the lag. */
const OBSERVATIONS_MAX = 100;
/** The limits of the period over which an upload is spread. A shorter one than the minimum is not worth a timer. */
const SPREAD_MS_MIN = 1000;
const SPREAD_MS_MAX = 20_000;
/** An upload is never spread so far that it would be slower than this. */
const BYTES_PER_MS_MIN = 1000;

/** Decides which records of a partition are due for upload, and knows since when. */
export class UploadSchedule {
  readonly #context: LeaderContext;
  /** When the records below each offset were first seen to be due, oldest first. */
  #due: { readonly endOffset: Offset; readonly at: Instant }[] = [];
  /** The high watermark when records of the active segment began to wait. */
  #waiting: { readonly endOffset: Offset; readonly since: Instant } | undefined;
  /** The records below this offset have waited for `remote.copy.interval.ms`, so they need no closed segment. */
  #overdueEnd = 0 as Offset;
  #dueEnd = 0 as Offset;
  /** When more records last became due, or when the leadership began. */
  #grownAt: Instant;
  /** The period from `#grownAt` on, over which the upload of those records is spread. */
  #spreadMs = 0;

  constructor(context: LeaderContext) {
    this.#context = context;
    this.#grownAt = context.tier.host.clock.now();
  }

  lag(remoteEnd: Offset): { readonly bytes: number; readonly ms: number } {
    const { tier, replica } = this.#context;
    if (this.#dueEnd <= remoteEnd) return { bytes: 0, ms: 0 };
    const { at } = this.#due.find(({ endOffset }) => endOffset > remoteEnd) ?? this.#due.at(-1)!;
    const bytes = replica.tiering.bytesFrom(remoteEnd) - replica.tiering.bytesFrom(this.#dueEnd);
    return { bytes: Math.max(bytes, 0), ms: tier.host.clock.now() - at };
  }

  /** Whether the times of closed segments decide, which `LogTiering.loadTimes` must then have made known. */
  get needsTimes(): boolean {
    return isDelayed(this.#settings);
  }

  /** Looks at the log. It is called periodically, also while an upload hangs. */
  observe(remoteEnd: Offset): void {
    const settings = this.#settings;
    const now = this.#context.tier.host.clock.now();
    if (settings['remote.log.copy.disable']) {
      this.#due = [];
      this.#dueEnd = this.#overdueEnd = 0 as Offset;
      return;
    }
    if (!isDelayed(settings)) this.#observeActive(remoteEnd, settings['remote.copy.interval.ms'], now);
    this.#dueEnd = Math.max(this.#closedDueEnd(remoteEnd, settings), this.#overdueEnd) as Offset;
    this.#due = this.#due.filter(({ endOffset }) => endOffset > remoteEnd);
    const hasGrown = this.#dueEnd > (this.#due.at(-1)?.endOffset ?? remoteEnd);
    if (!hasGrown) return;
    if (this.#due.length < OBSERVATIONS_MAX) this.#due.push({ endOffset: this.#dueEnd, at: now });
    const spreadMs = Math.min((now - this.#grownAt) / 2, SPREAD_MS_MAX, this.lag(remoteEnd).bytes / BYTES_PER_MS_MIN);
    this.#spreadMs = spreadMs < SPREAD_MS_MIN ? 0 : spreadMs;
    this.#grownAt = now;
  }

  /**
   * How long the part at `from` waits. An upload at full speed would take the cores and the disk from producers, so it is
   * spread over half of the time since records last became due. The pauses are random, so that partitions that close their
   * segments together do not stay in step. They end when more records become due, and never outlast `remote.copy.interval.ms`.
   */
  pauseMs(from: Offset): number {
    const { host, limits } = this.#context.tier;
    const overdueAt = (this.#waiting?.since ?? Number.POSITIVE_INFINITY) + this.#settings['remote.copy.interval.ms'];
    const leftMs = Math.min(this.#grownAt + this.#spreadMs, overdueAt) - host.clock.now();
    if (leftMs <= 0 || this.#due.length !== 1 || from < this.#overdueEnd) return 0;
    const parts = Math.max(1, this.lag(from).bytes / limits.partBytes);
    return (host.random.next() * leftMs) / parts;
  }

  /**
   * Where the next upload should end, or undefined if none can start. It stays below the last stable offset: those
   * records are never truncated, and the outcome of every transaction among them is known (TS2, TS3).
   */
  nextEnd(remoteEnd: Offset): Offset | undefined {
    const { log, tiering } = this.#context.replica;
    const segment = tiering.segments.find(({ nextOffset }) => nextOffset > remoteEnd);
    if (segment === undefined) return undefined;
    const wanted = Math.min(segment.nextOffset, this.#dueEnd);
    const stable = log.lastStableOffset;
    const end = wanted <= stable ? wanted : Math.min(stable, this.#overdueEnd);
    return end > remoteEnd ? (end as Offset) : undefined;
  }

  /** Says so if an open transaction keeps due records from being uploaded. */
  obstacle(remoteEnd: Offset): string | undefined {
    const { lastStableOffset, highWatermark } = this.#context.replica.log;
    if (this.#dueEnd <= remoteEnd || this.nextEnd(remoteEnd) !== undefined) return undefined;
    return lastStableOffset < highWatermark
      ? `a transaction is open since offset ${lastStableOffset}; see moldau transactions find-hanging`
      : `the records from offset ${highWatermark} on are not committed yet`;
  }

  get #settings(): TopicConfiguration {
    return this.#context.tier.settingsOf(this.#context.replica.partition.topicName);
  }

  #observeActive(remoteEnd: Offset, intervalMs: number, now: Instant): void {
    const { highWatermark } = this.#context.replica.log;
    const covered = Math.max(remoteEnd, this.#overdueEnd);
    if (this.#waiting !== undefined && this.#waiting.endOffset <= covered) this.#waiting = undefined;
    if (highWatermark > covered) this.#waiting ??= { endOffset: highWatermark, since: now };
    if (this.#waiting === undefined || now - this.#waiting.since < intervalMs) return;
    // A deferred write belongs to the next upload, or it would follow this one as a tiny segment.
    const written = this.#context.replica.tiering.segments.at(-1)?.nextOffset ?? highWatermark;
    this.#overdueEnd = Math.min(highWatermark, written) as Offset;
  }

  /** A closed segment is due when it is old enough, or when enough bytes follow it (KIP-1241). */
  #closedDueEnd(remoteEnd: Offset, settings: TopicConfiguration): Offset {
    const { tier, replica } = this.#context;
    const segments = replica.tiering.segments.filter(({ nextOffset }) => nextOffset > remoteEnd);
    const active = replica.tiering.segments.at(-1);
    const local = localRetention(settings);
    const lagMs = settings['remote.copy.lag.ms'] < 0 ? local.ms : settings['remote.copy.lag.ms'];
    const lagBytes = settings['remote.copy.lag.bytes'] < 0 ? local.bytes : settings['remote.copy.lag.bytes'];
    const now = tier.host.clock.wall();
    let following = segments.reduce((sum, { bytes }) => sum + bytes, 0);
    let end = remoteEnd;
    for (const segment of segments) {
      following -= segment.bytes;
      // A timestamp in the future must not keep a segment on the disk.
      const ageMs = segment.maxTimestamp > now ? Number.POSITIVE_INFINITY : now - segment.maxTimestamp;
      const isOld = lagMs === 0 || (lagMs > 0 && segment.timesKnown && ageMs >= lagMs);
      if (segment === active || !(isOld || (lagBytes >= 0 && following >= lagBytes))) break;
      end = segment.nextOffset;
    }
    return end;
  }
}

function isDelayed(settings: TopicConfiguration): boolean {
  return settings['remote.copy.lag.ms'] !== 0 && settings['remote.copy.lag.bytes'] !== 0;
}
