import { type FileHandle, NO_EPOCH, type Offset, type Yield } from '@moldau/core';
import { baseOffset, checkBatch, isControl, leaderEpochOf, nextOffset } from '@moldau/records';
import { isCompactionGap } from '../compaction/is-compaction-gap.ts';
import type { LogDirectory } from '../directory/log-directory.ts';
import type { ReplicaCheckpoint } from '../directory/replica-checkpoints.ts';
import { ReplicaFiles } from '../directory/replica-files.ts';
import { LeaderEpochCache } from '../log/leader-epoch-cache.ts';
import type { LogState } from '../log/log-state.ts';
import { ProducerState } from '../producers/producer-state.ts';
import { promotionBelow } from '../producers/promotion.ts';
import { TransactionIndex } from '../producers/transaction-index.ts';
import type { LogSegment } from '../segment/log-segment.ts';
import { fdatasync } from '../segment/open-files.ts';
import { type BatchVisitor, readAt, scanBatches } from '../segment/scan-batches.ts';
import { rebuildEpochs } from './rebuild-epochs.ts';
import { repairReplica } from './repair-replica.ts';
import { restoreRecentBatches } from './restore-recent-batches.ts';
import { isTornWrite, validBatchFollows } from './torn-write.ts';

const REWRITE_BLOCK_BYTES = 1024 * 1024;

/** The reason why a replica's files cannot be used. */
export interface Corruption {
  readonly corruption: string;
}

/** How far beyond an invalid batch recovery searches for a valid one. */
const SEARCH_BYTES = 8 * 1024 * 1024;

/**
 * Recovers a log after a clean or unclean shutdown. Everything below the recovery point was flushed, so a missing or
 * invalid batch there is corruption (S3). Above it, writes may be lost or torn, and the log is truncated at the first
 * such write. Producer state and leader epochs come from the latest snapshot and the batch headers after it.
 */
export async function recoverLog(
  directory: LogDirectory,
  checkpoint: ReplicaCheckpoint,
  intervalBytes: number,
): Promise<LogState | Corruption> {
  const files = new ReplicaFiles(directory, checkpoint);
  if (checkpoint.materialised && !(await files.find(checkpoint.swap)))
    return { corruption: 'its directory is missing' };
  const repaired = await repairReplica(directory, checkpoint, files);
  return await new Recovery(directory, repaired, files, intervalBytes).run();
}

class Recovery {
  readonly #directory: LogDirectory;
  readonly #checkpoint: ReplicaCheckpoint;
  readonly #files: ReplicaFiles;
  readonly #intervalBytes: number;
  #epochs = new LeaderEpochCache();
  #producers = new ProducerState();
  /** Everything below this offset was flushed. It is the recovery point, or the offset of a later snapshot. */
  #flushedOffset: Offset;
  /** The offset of the producer snapshot that was loaded. */
  #snapshotOffset = 0 as Offset;
  #knowsRecentBatches = true;
  /** The offset after the last valid batch so far. */
  #endOffset: Offset;
  #scannedBytes = 0;

  constructor(directory: LogDirectory, checkpoint: ReplicaCheckpoint, files: ReplicaFiles, intervalBytes: number) {
    this.#directory = directory;
    this.#checkpoint = checkpoint;
    this.#files = files;
    files.transactionsFrom = checkpoint.transactionsFrom;
    this.#intervalBytes = intervalBytes;
    this.#flushedOffset = checkpoint.recoveryPoint;
    this.#endOffset = checkpoint.logStartOffset;
  }

  async run(): Promise<LogState | Corruption> {
    const { logStartOffset } = this.#checkpoint;
    const { segments } = this.#files;
    if (this.#checkpoint.resetting) {
      await this.#files.truncateTo(0 as Offset, this.#intervalBytes);
      await this.#directory.checkpoints.flush({ ...this.#checkpoint, resetting: false });
    }
    const { baseOffset: beginning = logStartOffset } = segments[0] ?? {};
    if (beginning > logStartOffset)
      return {
        corruption: `its first segment begins at offset ${beginning}, above log start offset ${logStartOffset}`,
      };

    const first = await this.#loadState();
    // Beyond the snapshot, the replay finds again where a promoted log's own producers begin.
    this.#producers.promotion = promotionBelow(this.#checkpoint.promotion, this.#snapshotOffset);
    for (let i = first; i < segments.length; i++) {
      const corruption = await this.#scan(segments[i]!, segments[i + 1]);
      const next = segments[i + 1]?.baseOffset ?? this.#endOffset;
      // Segments whose deletion was interrupted are scanned only for producer state. The log deletes them later.
      if (next <= logStartOffset && i + 1 < segments.length) this.#endOffset = next;
      else if (corruption !== undefined) return { corruption };
      if (next !== this.#endOffset && next > this.#flushedOffset) break;
    }
    if (this.#endOffset < logStartOffset && this.#flushedOffset <= logStartOffset) await this.#resetToStartOffset();
    if (this.#endOffset < this.#flushedOffset) {
      return { corruption: `it ends at offset ${this.#endOffset}, below flushed offset ${this.#flushedOffset}` };
    }
    await this.#files.truncateTo(this.#endOffset, this.#intervalBytes);
    // Otherwise a power failure could bring back the records that a killed process had truncated.
    if (this.#checkpoint.truncating) await this.#files.last?.file.use(fdatasync);
    this.#epochs.truncateFromStart(logStartOffset);
    if (!this.#knowsRecentBatches && this.#producers.size > 0) {
      const { pause } = this.#directory;
      this.#scannedBytes += await restoreRecentBatches(
        this.#files,
        this.#producers,
        logStartOffset,
        this.#intervalBytes,
        pause,
      );
    }
    return this.#state();
  }

  #state(): LogState {
    const endOffset = this.#endOffset;
    // Cap the high watermark at the recovery point. The files may still have batches above it that were truncated in
    // memory before the crash, and those were never committed.
    const { highWatermark: stored, recoveryPoint } = this.#checkpoint;
    const highWatermark = Math.min(stored, recoveryPoint, endOffset) as Offset;
    const files = this.#files;
    // Older versions did not store `transactionsFrom`.
    if (this.#producers.transactions !== undefined) files.transactionsFrom ??= files.segments[0]?.baseOffset;
    this.#producers.pendingMarkers = this.#checkpoint.pendingMarkers;
    return {
      checkpoint: { ...this.#checkpoint, recoveryPoint: endOffset, highWatermark },
      files,
      endOffset,
      epochs: this.#epochs,
      producers: this.#producers,
      unsavedBytes: this.#scannedBytes,
    };
  }

  /** Empties a log whose remaining segments all end below the log start offset. */
  async #resetToStartOffset(): Promise<void> {
    const { logStartOffset } = this.#checkpoint;
    this.#endOffset = logStartOffset;
    if (this.#snapshotOffset >= logStartOffset) {
      await this.#files.removeSegments(this.#files.segments.length, 0);
      return;
    }
    await this.#files.truncateTo(0 as Offset, this.#intervalBytes);
    this.#producers = new ProducerState();
    this.#epochs = new LeaderEpochCache();
  }

  /** Loads the producer snapshot and the leader epochs. Returns the index of the first segment to scan. */
  async #loadState(): Promise<number> {
    const { segments, path } = this.#files;
    const firstOffset = segments[0]?.baseOffset ?? this.#checkpoint.logStartOffset;
    const snapshot = await this.#files.loadProducers();
    let epochs = await this.#files.loadEpochs();
    this.#endOffset = firstOffset;
    if (snapshot === undefined) return 0;
    // On a full disk, segments are deleted before a newer snapshot is saved.
    const isOutdated = snapshot.offset < firstOffset;
    if (isOutdated) snapshot.producers.keepOnlyEpochs(firstOffset);
    if (epochs === undefined) {
      this.#directory.logger.warn('leader epoch checkpoint is missing or corrupt; it will be rebuilt from the log', {
        path,
      });
      epochs = await rebuildEpochs(segments, snapshot.offset, this.#directory.pause);
      if (epochs === undefined) return 0; // The scan of the whole log reports the corruption.
      this.#scannedBytes++; // A clean shutdown then saves the checkpoint.
    }
    this.#snapshotOffset = snapshot.offset;
    this.#producers = snapshot.producers;
    this.#knowsRecentBatches = snapshot.isWhole || isOutdated;
    this.#epochs = epochs;
    this.#epochs.truncateFromEnd(snapshot.offset);
    if (snapshot.offset > firstOffset) this.#endOffset = snapshot.offset;
    if (snapshot.offset > this.#flushedOffset) this.#flushedOffset = snapshot.offset;
    return Math.max(
      segments.findLastIndex((segment) => segment.baseOffset <= this.#endOffset),
      0,
    );
  }

  /** Replays a segment's batches from the current end offset. Returns a description of any corruption. */
  async #scan(segment: LogSegment, next: LogSegment | undefined): Promise<string | undefined> {
    const { pause } = this.#directory;
    const to = segment.bytes;
    await this.#files.loadIndexes(segment, this.#endOffset, this.#intervalBytes);
    this.#endOffset = segment.nextOffset;
    // The recovery of another log must not evict the index that the replay adds to.
    if (segment.bytes < to) segment.indexedBytesSaved = -1;
    if (segment.bytes === 0) segment.aborted = new TransactionIndex();
    else await this.#files.loadTransactionIndex(segment);
    return await segment.file.use(async (file) => {
      const from = segment.bytes;
      const flushed: BatchVisitor = (batch, at) =>
        nextOffset(batch, at) <= this.#flushedOffset && this.#replay(segment, batch, at);
      const checked: BatchVisitor = (batch, at) =>
        checkBatch(batch, at, batch.length) === undefined &&
        this.#follows(baseOffset(batch, at)) &&
        this.#replay(segment, batch, at);
      const middle = await scanBatches(file, { from, to, whole: false }, flushed, pause);
      const end = await scanBatches(file, { from: middle, to, whole: true }, checked, pause);
      this.#scannedBytes += end - from;
      if (end < to) {
        const corruption = await this.#checkInvalidTail(file, end, to, next);
        if (corruption !== undefined) return corruption;
        await file.truncate(end);
      }
      // These batches may be in the page cache only. They are now part of the log, so make them durable (S1).
      if (end > middle) await rewriteRange(file, middle, end, pause);
      if (end < to || end > middle) await fdatasync(file);
      return undefined;
    });
  }

  /** Whether a batch may come next. A gap before it is allowed only in the compacted part of the log. */
  #follows(base: Offset): boolean {
    return base === this.#endOffset || isCompactionGap(this.#endOffset, base, this.#checkpoint.gapsBelow ?? 0);
  }

  #replay(segment: LogSegment, batch: Buffer, at: number): boolean {
    if (baseOffset(batch, at) < this.#endOffset || leaderEpochOf(batch, at) < this.#epochs.latest) return false;
    if (isControl(batch, at) && checkBatch(batch, at, batch.length) !== undefined) return false;
    segment.addBatch(batch, at, this.#intervalBytes);
    const isFirst = this.#epochs.latest === NO_EPOCH;
    this.#epochs.assign(leaderEpochOf(batch, at), isFirst ? this.#endOffset : baseOffset(batch, at));
    this.#producers.replay(batch, at, this.#checkpoint.logStartOffset);
    this.#endOffset = nextOffset(batch, at);
    for (const each of this.#producers.transactions?.takeAborted(this.#endOffset) ?? []) segment.aborted?.add(each);
    return true;
  }

  /**
   * Describes the corruption after the last valid batch. Returns undefined for an unflushed write, which is dropped.
   */
  async #checkInvalidTail(
    file: FileHandle,
    end: number,
    to: number,
    next: LogSegment | undefined,
  ): Promise<string | undefined> {
    const batchName = `the batch at offset ${this.#endOffset}`;
    if (this.#endOffset < this.#flushedOffset)
      return `${batchName} is corrupt, below flushed offset ${this.#flushedOffset}`;
    const bytes = await readAt(file, end, Math.min(to - end, SEARCH_BYTES));
    if (!isTornWrite(bytes, end) && (next !== undefined || validBatchFollows(bytes, this.#endOffset))) {
      return `${batchName} is corrupt, and later data follows it`;
    }
    this.#directory.logger.info('log recovery truncated an incomplete write that was never flushed', {
      path: this.#files.path,
      offset: this.#endOffset,
      bytes: to - end,
    });
    return undefined;
  }
}

/**
 * Rewrites a range of a file with its own contents. After a failed flush the kernel marks the pages clean although they
 * never reached the disk, and the next process sees no error. Only writing the pages again makes the next flush include
 * them.
 */
async function rewriteRange(file: FileHandle, from: number, to: number, pause: Yield): Promise<void> {
  for (let position = from; position < to; position += REWRITE_BLOCK_BYTES) {
    await pause();
    const bytes = await readAt(file, position, Math.min(REWRITE_BLOCK_BYTES, to - position));
    await new Promise<void>((resolve, reject) =>
      file.writev([bytes], position, (error) => (error ? reject(error) : resolve())),
    );
  }
}
