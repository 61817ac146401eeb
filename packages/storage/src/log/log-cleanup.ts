import type { Offset, Timestamp, TopicConfiguration } from '@moldau/core';
import type { LogWriter } from '../append/log-writer.ts';
import { type CleaningHistory, NOTHING_CLEANED } from '../compaction/compaction-state.ts';
import { SegmentCopy } from '../compaction/segment-copy.ts';
import { SegmentSwap } from '../compaction/segment-swap.ts';
import type { LogDirectory } from '../directory/log-directory.ts';
import type { ReplicaFiles } from '../directory/replica-files.ts';
import { type CleanedPart, NEVER_CLEANED, type OffsetRange, type ReplicaRow } from '../directory/replica-rows.ts';
import type { LogSegment } from '../segment/log-segment.ts';
import { reportKept, retainedFrom } from './retention.ts';

/** What `cleanup.policy` needs of a log. */
export interface LogCleanupHost {
  readonly settings: TopicConfiguration;
  readonly highWatermark: Offset;
  readonly flushedOffset: Offset;
  /** Records below are gone for good. */
  readonly durableStartOffset: Offset;
  readonly pinned: number;
  readonly generation: number;
  readonly row: ReplicaRow;
  raiseStartOffset(offset: Offset): void;
  /** Work that must not meet a write, a truncation or a deletion. */
  inFiles<Result>(work: () => Promise<Result>): Promise<Result>;
  /** Other bytes stand in the files there. */
  replaced(range: OffsetRange): void;
}

/** `pinned`: not now. `over`: the segments are not what they were. */
export type Replacement = 'done' | 'pinned' | 'over';

/** Takes segments out of a log: by age and size, and by putting cleaned ones in their place. */
export class LogCleanup {
  cleaned: CleanedPart = NEVER_CLEANED;
  /** Kept by the cleaner. */
  history: CleaningHistory = NOTHING_CLEANED;
  readonly #directory: LogDirectory;
  readonly #files: ReplicaFiles;
  readonly #writer: LogWriter;
  readonly #log: LogCleanupHost;

  constructor(directory: LogDirectory, files: ReplicaFiles, writer: LogWriter, log: LogCleanupHost) {
    this.#directory = directory;
    this.#files = files;
    this.#writer = writer;
    this.#log = log;
  }

  /** Deletes old segments as the topic's retention settings say; `now` is the wall clock. */
  deleteOldSegments(now: Timestamp): void {
    this.#writer.run(async () => {
      const { settings, highWatermark } = this.#log;
      const files = this.#files;
      const from = await retainedFrom(files.segments, settings, now, highWatermark, {
        loadIndexes: (segment) => files.loadClosed(segment, settings['index.interval.bytes']),
        keptByFuture: (segment) => reportKept(segment, files.path, this.#directory.logger),
      });
      if (from !== undefined) this.#log.raiseStartOffset(from);
    });
  }

  /** Segments at the beginning that nobody can read any more. In page-cache mode they may have to be flushed first. */
  deleteUnreadable(): void {
    const upTo = () => Math.min(this.#log.durableStartOffset, this.#log.flushedOffset) as Offset;
    if (this.#files.countBelow(upTo()) === 0) return;
    this.#writer.run(async () => {
      await this.#files.resume();
      const count = this.#files.countBelow(upTo());
      const last = this.#files.segments[count - 1];
      if (last === undefined) return;
      // Producers outlive their records.
      if ((this.#files.snapshots.at(-1) ?? 0) < last.nextOffset) await this.#writer.save();
      await this.#files.removeSegments(count, this.#log.settings['file.delete.delay.ms']);
    });
  }

  /** What comes next was cleaned where it comes from. The row says so before any of it is written. */
  expectGaps(gapsBelow: Offset, goneTo: Offset): void {
    const { cleaned } = this;
    if (gapsBelow <= cleaned.gapsBelow && goneTo <= cleaned.goneTo) return;
    this.cleaned = {
      ...cleaned,
      gapsBelow: larger(gapsBelow, cleaned.gapsBelow),
      goneTo: larger(goneTo, cleaned.goneTo),
    };
    this.#writer.run(() => this.#noteGaps(this.#log.row));
  }

  /** The growing segment is to be cleaned as well. */
  closeSegment(): void {
    this.#writer.closeSegment();
  }

  async #noteGaps(row: ReplicaRow): Promise<void> {
    await this.#directory.beforeGaps();
    await this.#directory.rows.flush(row);
  }

  async loadTimes(segment: LogSegment): Promise<void> {
    const intervalBytes = this.#log.settings['index.interval.bytes'];
    if (!segment.timesKnown) await this.#log.inFiles(() => this.#files.loadClosed(segment, intervalBytes));
  }

  /** A segment that begins where a cleaned one will. */
  beginCopy(baseOffset: Offset, bufferBytes: number): Promise<SegmentCopy> {
    const intervalBytes = this.#log.settings['index.interval.bytes'];
    const hasTransactions = this.#files.transactionsFrom !== undefined;
    return SegmentCopy.begin(this.#directory, this.#files, baseOffset, { intervalBytes, bufferBytes, hasTransactions });
  }

  /** Everything below is clean. */
  noteCleaned(cleanedTo: Offset): void {
    this.cleaned = { ...this.cleaned, cleanedTo: larger(cleanedTo, this.cleaned.cleanedTo) };
    this.#directory.rows.write([this.#log.row]);
  }

  /**
   * Puts a cleaned segment in the place of those that it was made from, if they are as they were in `generation`. Rejects when
   * the log stops.
   */
  replaceSegments(
    old: readonly LogSegment[],
    fresh: LogSegment,
    part: CleanedPart,
    generation: number,
  ): Promise<Replacement> {
    const swap = new SegmentSwap(
      this.#directory,
      this.#files,
      { old, fresh },
      {
        deleteDelayMs: this.#log.settings['file.delete.delay.ms'],
        begin: (range) => {
          const { gapsBelow, goneTo, cleanedTo } = this.cleaned;
          this.cleaned = {
            cleanedTo,
            gapsBelow: larger(part.gapsBelow, gapsBelow),
            goneTo: larger(part.goneTo, goneTo),
          };
          return this.#noteGaps({ ...this.#log.row, swap: range });
        },
        replaced: (range) => this.#log.replaced(range),
        end: () => this.noteCleaned(part.cleanedTo),
      },
    );
    return new Promise((resolve, reject) => {
      this.#writer.run(async () => {
        if (!swap.hasBegun) {
          if (this.#log.pinned > 0) return resolve('pinned');
          const areThere = old.every((segment) => this.#files.segments.includes(segment));
          if (!areThere || generation !== this.#log.generation) return resolve('over');
        }
        await swap.run();
        resolve('done');
      }, reject);
    });
  }
}

function larger(a: Offset, b: Offset): Offset {
  return Math.max(a, b) as Offset;
}
