import {
  type ErrorCode,
  Errors,
  type FileRegion,
  type Instant,
  type IoError,
  type LeaderEpoch,
  NO_EPOCH,
  type Offset,
  type Timestamp,
  type TopicConfiguration,
  type TopicId,
} from '@moldau/core';
import { batchBytes, type DecompressionMeter } from '@moldau/records';
import { checkReplicatedBatches } from '../append/check-replicated-batches.ts';
import {
  type AppendOrigin,
  type LeaderAppend,
  prepareLeaderAppend,
  refuseAppend,
  stampAppend,
} from '../append/leader-append.ts';
import { LogWriter, type LogWriterHost } from '../append/log-writer.ts';
import { type BatchInspection, inspectProducedBatch } from '../append/prepare-append.ts';
import { type CompactionState, compactionState } from '../compaction/compaction-state.ts';
import type { LogDirectory } from '../directory/log-directory.ts';
import { ReplicaFiles, type Sidecars } from '../directory/replica-files.ts';
import {
  type CleanedPart,
  cleanedPartOf,
  NEVER_CLEANED,
  type OffsetRange,
  type ReplicaRow,
} from '../directory/replica-rows.ts';
import type { ProducerState } from '../producers/producer-state.ts';
import { type Chunk, LogCache } from '../read/batch-cache.ts';
import type { TimestampDone } from '../read/cold-read.ts';
import { DiskReader, type DiskReaderHost } from '../read/disk-reader.ts';
import { COLD, type LogRead, OUT_OF_RANGE, STORAGE_ERROR } from '../read/log-read.ts';
import { readParts } from '../read/read-parts.ts';
import type { LogSegment } from '../segment/log-segment.ts';
import type { EpochEnd, LeaderEpochCache } from './leader-epoch-cache.ts';
import { LogCleanup, type LogCleanupHost } from './log-cleanup.ts';
import type { LogState } from './log-state.ts';
import { LogTransactions, type LogTransactionsHost } from './log-transactions.ts';
import { rowOf } from './row-of.ts';

const unheard = () => {};

/**
 * One replica's log. Appends, truncations and reads near the end happen in memory, at once; the files follow, and
 * `onAdvanced` tells how far they are. No offset counts for anybody before it is written or flushed (P2).
 */
export class Log implements LogWriterHost, DiskReaderHost, LogCleanupHost, LogTransactionsHost {
  readonly topicId: TopicId;
  readonly topicName: string;
  readonly partition: number;
  settings: TopicConfiguration;
  /** `writtenOffset`, `flushedOffset` or `startOffset` rose. */
  onAdvanced: (log: Log) => void = unheard;
  /** The disk is full: what was appended is written when there is room, and until then no more is taken. */
  onHeld: (log: Log) => void = unheard;
  /** The disk failed, or the log is damaged (`EBADMSG`): it takes and serves nothing any more. */
  onFailed: (log: Log, error: IoError) => void = unheard;
  /**
   * Whether another replica has everything committed that this one has, so that this one can be copied again when it is
   * damaged. Unset for the log on which votes rest.
   */
  isSpare?: (log: Log) => boolean;
  /**
   * Readers that must not see records vanish: a coordinator adds one while it loads the log, and takes it off again. Until then
   * no cleaned segment takes the place of others.
   */
  pinned = 0;
  /** Below it every replica has the log on its disk: deletions there may go. Undefined: the log may not be cleaned. */
  allHave: Offset | undefined;
  /** For the scrubber, which counts its interval from here: when it last began to read all of it. */
  verifiedAt: Instant | undefined;
  readonly #directory: LogDirectory;
  /** All five begin with the first change: a replica that nobody uses costs its row only, in memory as on disk. */
  #begunFiles: ReplicaFiles | undefined;
  #begunWriter: LogWriter | undefined;
  #begunCache: LogCache | undefined;
  #begunReader: DiskReader | undefined;
  #begunCleanup: LogCleanup | undefined;
  #transactions: LogTransactions | undefined;
  #fileChanges = 0;
  readonly #epochs: LeaderEpochCache;
  readonly producers: ProducerState;
  #startOffset: Offset;
  /** As the state store has it; nothing above may be deleted. */
  durableStartOffset: Offset;
  #endOffset: Offset;
  #highWatermark: Offset;
  #materialised: boolean;
  #failure: IoError | undefined;
  #moved: Promise<void> | undefined;

  constructor(directory: LogDirectory, settings: TopicConfiguration, state: LogState) {
    const { row, files, endOffset } = state;
    this.topicId = row.topicId;
    this.topicName = row.topicName;
    this.partition = row.partition;
    this.settings = settings;
    this.#directory = directory;
    this.#begunFiles = files;
    this.#epochs = state.epochs;
    this.producers = state.producers;
    this.#startOffset = row.logStartOffset;
    this.durableStartOffset = row.logStartOffset;
    this.#endOffset = endOffset;
    this.#highWatermark = row.highWatermark;
    this.#materialised = row.materialised;
    if (state.unsavedBytes > 0) this.#writer.unsavedBytes = state.unsavedBytes;
    if (files?.transactionsFrom !== undefined) this.#transactions = new LogTransactions(directory, files, this);
    if (row.gapsBelow || row.cleanedTo) this.cleanup.cleaned = cleanedPartOf(row);
    if (this.hasFiles) this.cleanup.deleteUnreadable();
    if (state.beginsFiles) this.#writer.begin();
  }

  /** Something was written, or is about to be. */
  get hasFiles(): boolean {
    return this.#begunFiles?.exists ?? false;
  }

  get #files(): ReplicaFiles {
    this.#begunFiles ??= new ReplicaFiles(this.#directory, this);
    return this.#begunFiles;
  }

  /** Ask for it before the end of the log moves: it takes what it begins with as written and flushed. */
  get #writer(): LogWriter {
    this.#begunWriter ??= new LogWriter(this.#directory, this.#files, this, this.#endOffset);
    return this.#begunWriter;
  }

  get #cache(): LogCache {
    this.#begunCache ??= new LogCache(this.#directory.cache, this.writtenOffset);
    return this.#begunCache;
  }

  get #reader(): DiskReader {
    this.#begunReader ??= new DiskReader(this.#directory, this.#files, this);
    return this.#begunReader;
  }

  /** For the cleaner, and what it leaves in the row. */
  get cleanup(): LogCleanup {
    this.#begunCleanup ??= new LogCleanup(this.#directory, this.#files, this.#writer, this);
    return this.#begunCleanup;
  }

  /** Rises with each truncation (in memory, then in the files), each reset, the close, and when cleaned segments replace others. */
  get generation(): number {
    return (this.#begunWriter?.generation ?? 0) + this.#fileChanges;
  }

  get startOffset(): Offset {
    return this.#startOffset;
  }

  /** After the last record, which may be in memory only. */
  get endOffset(): Offset {
    return this.#endOffset;
  }

  /** Everything below is in the page cache and survives the end of the process. */
  get writtenOffset(): Offset {
    return this.#begunWriter?.writtenOffset ?? this.#endOffset;
  }

  /** Everything below survives a power cut. */
  get flushedOffset(): Offset {
    return this.#begunWriter?.flushedOffset ?? this.#endOffset;
  }

  get highWatermark(): Offset {
    return this.#highWatermark;
  }

  /** Nothing above is for readers that want committed transactions only. */
  get lastStableOffset(): Offset {
    const { transactions } = this.producers;
    return transactions?.lastStableOffset(this.#startOffset, this.#highWatermark) ?? this.#highWatermark;
  }

  /** Of the last record, or of a leadership that has written nothing yet. */
  get lastEpoch(): LeaderEpoch {
    return this.#epochs.latest;
  }

  /** What compaction did to it. */
  get cleaned(): CleanedPart {
    return this.#begunCleanup?.cleaned ?? NEVER_CLEANED;
  }

  get compaction(): CompactionState | undefined {
    return compactionState(this, this.#begunCleanup?.history);
  }

  get gapsBelow(): Offset {
    return this.cleaned.gapsBelow;
  }

  /** On disk, oldest first: for the simulator, which holds what is known of them against their batches. */
  get segments(): readonly LogSegment[] {
    return this.#begunFiles?.segments ?? [];
  }

  /** Size of the segments on disk. */
  get bytes(): number {
    return this.#begunFiles?.bytes ?? 0;
  }

  get row(): ReplicaRow {
    const transactionsFrom = this.#transactions && this.#files.transactionsFrom;
    return rowOf(this, this.#materialised, this.#begunWriter?.isResetting ?? false, transactionsFrom);
  }

  /**
   * Appends one batch of a producer, or any number that this node wrote itself. The buffer belongs to the log
   * afterwards; it is in memory when the call returns, and in the files when `onAdvanced` says so.
   */
  appendAsLeader(
    batches: Buffer,
    epoch: LeaderEpoch,
    wall: Timestamp,
    origin: AppendOrigin = 'client',
    transactionVersion = 0,
    inspection?: BatchInspection,
  ): LeaderAppend {
    if (epoch < this.lastEpoch)
      return refuseAppend({ error: Errors.FENCED_LEADER_EPOCH, message: `leader epoch ${epoch} is over` });
    const prepared = prepareLeaderAppend(batches, origin, wall, this, transactionVersion, inspection);
    if (!Buffer.isBuffer(prepared)) return prepared;
    // Only now: a batch that is in the log needs no room, and must not be called unwritten.
    const unable = this.#failure ?? this.#writer.unable(origin);
    if (unable !== undefined) return refuseAppend({ error: Errors.KAFKA_STORAGE_ERROR, message: unable.message });
    const append = stampAppend(prepared, this.#endOffset, epoch, wall, this.settings);
    this.#epochs.assign(epoch, this.#endOffset);
    this.#append(prepared, append.nextOffset);
    return append;
  }

  inspect(batch: Buffer, meter: DecompressionMeter): BatchInspection {
    return inspectProducedBatch(batch, this.settings, meter);
  }

  /** The leader's log was cleaned: what is copied from it now may have gaps, and lacks deletions that were taken out. */
  expectGaps(gapsBelow: Offset, goneTo: Offset): void {
    this.cleanup.expectGaps(gapsBelow, goneTo);
  }

  /** Appends batches as the leader wrote them; the first begins at `endOffset`, unless `expectGaps` was told of a gap. */
  appendAsFollower(batches: Buffer): { readonly error: ErrorCode; readonly message?: string } {
    const unable = this.#failure ?? this.#writer.unable('client');
    if (unable !== undefined) return { error: Errors.KAFKA_STORAGE_ERROR, message: unable.message };
    // An epoch that this replica led without a record says nothing of what other leaders wrote.
    this.#epochs.truncateFromEnd(this.#endOffset);
    const refusal = checkReplicatedBatches(batches, {
      endOffset: this.#endOffset,
      lastEpoch: this.#epochs.latest,
      gapsBelow: this.gapsBelow,
      empty: this.#startOffset === this.#endOffset,
    });
    if (refusal !== undefined) return refusal;
    this.#append(batches, this.#epochs.assignBatches(batches, this.#endOffset));
    return { error: Errors.NONE };
  }

  /** Whole batches that end at or before `upTo`, from memory. `atLeastOne` lets the first exceed `bytesMax`. */
  read(from: Offset, upTo: Offset, bytesMax: number, atLeastOne: boolean): LogRead {
    if (this.#failure !== undefined) return STORAGE_ERROR;
    if (from < this.#startOffset || from > this.#endOffset) return OUT_OF_RANGE;
    if (from >= upTo || from === this.#endOffset) return { kind: 'served', batches: [], bytes: 0, next: from };
    return this.#cache.read(from, upTo, bytesMax, atLeastOne) ?? COLD;
  }

  /** The same up to the last stable offset, with the aborted transactions among them. */
  readCommitted(from: Offset, bytesMax: number, atLeastOne: boolean): LogRead {
    const read = (upTo: Offset) => this.read(from, upTo, bytesMax, atLeastOne);
    return this.#transactions?.read(from, read) ?? read(this.#highWatermark);
  }

  /** `read` up to the HighWatermark, or `readCommitted`, for a consumer whose connection takes regions. */
  readParts(from: Offset, bytesMax: number, atLeastOne: boolean, isCommitted: boolean): LogRead<Buffer | FileRegion> {
    const read = (upTo: Offset) => readParts(this, from, { upTo, bytesMax, atLeastOne });
    return (isCommitted && this.#transactions?.read(from, read)) || read(this.#highWatermark);
  }

  /** Brings the batches from `from` on into memory with one pread; when `done` comes, read again. */
  load(from: Offset, bytesMax: number, done: (error: IoError | null) => void): void {
    const batches = () => this.#reader.read(from, { bytesMax, frames: this.#directory.frames });
    (this.#transactions?.load(from).then(batches) ?? batches()).then((chunk) => {
      if (chunk !== undefined) this.#cache.add(chunk);
      done(null);
    }, done);
  }

  /** See `DiskReader.read`. */
  readFromDisk(from: Offset, bytesMax: number): Promise<Chunk | undefined> {
    return this.#reader.read(from, { bytesMax });
  }

  /** The first record at or after that time among those written, or the newest one; undefined when there is none. */
  offsetForTimestamp(timestamp: Timestamp | 'largest', done: TimestampDone): void {
    if (!this.hasFiles) return done(null);
    this.#reader.offsetForTimestamp(timestamp).then((found) => (found ? done(null, found) : done(null)), done);
  }

  /** Where a replica whose last epoch this is may agree with this log (KIP-101, 279): see LeaderEpochCache. */
  endOffsetForEpoch(epoch: LeaderEpoch): EpochEnd {
    const end = this.#epochs.endOffsetFor(epoch, this.#endOffset);
    return end.endOffset < this.#startOffset ? { epoch: NO_EPOCH, endOffset: this.#startOffset } : end;
  }

  epochAt(offset: Offset): LeaderEpoch {
    return this.#epochs.epochAt(offset);
  }

  /** This replica leads from here on: the epoch begins at the end of the log, before its first record (KIP-101). */
  beginEpoch(epoch: LeaderEpoch): void {
    this.#epochs.assign(epoch, this.#endOffset);
  }

  /** Drops everything from `offset` on: in memory at once, in the files before the next write. */
  truncateTo(offset: Offset): void {
    if (offset >= this.#endOffset) return;
    // What was cleaned lacks records because newer ones of their keys stood behind: without those it is worth nothing.
    if (offset < this.#startOffset || offset < this.gapsBelow)
      return this.resetTo(Math.min(offset, this.#startOffset) as Offset);
    const writer = this.#writer;
    this.#cutMemory(offset);
    writer.truncateTo(offset, async () => {
      // First the recovery point: were the files shorter than it says, they would count as damaged.
      await this.#directory.rows.flush(this.row);
      await this.#files.truncateTo(offset, this.settings['index.interval.bytes']);
      this.#fileChanges++;
    });
  }

  /** Empties the log; it goes on at `offset`. */
  resetTo(offset: Offset): void {
    const writer = this.#writer;
    this.#cutMemory(0 as Offset);
    this.#startOffset = offset;
    this.durableStartOffset = 0 as Offset;
    this.#endOffset = offset;
    this.#highWatermark = offset;
    if (this.#begunCleanup !== undefined) this.#begunCleanup.cleaned = NEVER_CLEANED;
    const note = () => this.#directory.rows.flush(this.row);
    writer.resetTo(offset, note, () => this.#files.truncateTo(0 as Offset, 0));
  }

  /** Records below are gone for readers at once; their segments go when the new start is durable. */
  raiseStartOffset(offset: Offset): void {
    if (offset <= this.#startOffset) return;
    if (offset > this.#endOffset) return this.resetTo(offset);
    this.#startOffset = offset;
    if (this.#highWatermark < offset) this.#highWatermark = offset;
    this.#writer.run(async () => {
      await this.#directory.rows.flush(this.row);
      if (offset > this.#startOffset) return;
      // Not before: had the new start not lasted, the records below would be needed, and their epochs.
      this.durableStartOffset = offset;
      this.#epochs.truncateFromStart(offset);
      this.advanced();
    });
  }

  /** As the leader knows it. Never above the end; never lowered but by truncation. */
  setHighWatermark(offset: Offset): void {
    if (offset > this.#endOffset) offset = this.#endOffset;
    if (offset <= this.#highWatermark) return;
    this.#highWatermark = offset;
    this.#settleProducers();
  }

  configure(settings: TopicConfiguration): void {
    this.settings = settings;
    this.#begunWriter?.requestFlush();
  }

  /** For the cleaner: what was read of the range is not what the files hold now. */
  replaced({ from, upTo }: OffsetRange): void {
    this.#fileChanges++;
    this.#begunCache?.forget(from, upTo);
  }

  /** Called every second or so: flushes what `flush.ms` says is due. */
  tick(): void {
    this.#begunWriter?.requestFlush();
  }

  /** Writes and flushes everything if it shall `save`, then stops. Rejects where it cannot, and is closed all the same. */
  async close(save = true): Promise<void> {
    this.#failure ??= { code: 'ECANCELED', message: 'the log is closed' };
    try {
      if (!save) return await this.#writer.finish(() => Promise.resolve());
      await this.#writer.drain();
      if (this.#writer.unsavedBytes > 0 || this.#files.hasNewIndexes) await this.#writer.save();
    } finally {
      this.#writer.stop();
      this.#begunCache?.clear();
      await this.#files.close();
    }
  }

  /** Stops at once and moves the directory out of the way, under the new name; the first one counts. */
  moveAway(path: string): Promise<void> {
    this.#failure ??= { code: 'ECANCELED', message: 'the log is deleted' };
    this.#begunCache?.clear();
    this.#moved ??= this.#writer.finish(() => this.#files.moveTo(path));
    return this.#moved;
  }

  /** The directory failed: nothing more is taken, served or reported as safe. */
  fail(error: IoError): void {
    this.#writer.stop(error); // of a log that is being closed, too
    if (this.#failure !== undefined) return;
    this.#failure = error;
    this.#begunCache?.clear();
    this.onFailed(this, error);
  }

  /** For the writer. */
  advanced(): void {
    this.#cache.writtenOffset = this.#writer.writtenOffset;
    this.#transactions?.written(this.writtenOffset);
    this.#settleProducers();
    if (this.hasFiles) this.cleanup.deleteUnreadable();
    this.onAdvanced(this);
  }

  /** For the writer. */
  held(): void {
    this.onHeld(this);
  }

  /**
   * For the writer: what a later start reads instead of batches. As of an offset that is flushed and below which no
   * truncation goes, or a later truncation would need what was read over.
   */
  sidecars(): Sidecars {
    const offset = Math.min(this.#highWatermark, this.flushedOffset) as Offset;
    const [producers, recentBatches] = [this.producers.encode(offset), this.producers.encodeRecent(offset)];
    return { offset, epochs: this.#epochs.encode(), producers, recentBatches };
  }

  /** For the writer: resolves when the row says durably that there is a directory, so its loss will be noticed (S12). */
  async materialised(): Promise<void> {
    if (this.#materialised) return;
    this.#materialised = true;
    await this.#directory.rows.flush(this.row).catch((error: IoError) => {
      this.#materialised = false;
      throw error;
    });
  }

  /** For the reader. */
  inFiles<Result>(work: () => Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => this.#writer.run(async () => resolve(await work()), reject));
  }

  /** For the reader, which found damage. Where no other replica has a copy, all that is sound is still served. */
  giveUp(error: IoError, offset: Offset): boolean {
    if (this.isSpare?.(this) === false) return false;
    this.#directory.setAside(this, this.#files.path, error, offset);
    return true;
  }

  #append(batches: Buffer, next: Offset): void {
    const chunk = this.#directory.cache.chunkOf(this.#endOffset, next, batches);
    const { bytes } = chunk;
    for (let at = 0; at < bytes.length; at += batchBytes(bytes, at)) this.producers.replay(bytes, at);
    if (this.#transactions === undefined && this.producers.transactions !== undefined) this.#beginTransactions();
    const writer = this.#writer;
    this.#endOffset = next;
    this.#cache.add(chunk);
    writer.write(chunk);
  }

  /** The row says so before any of it is written. */
  #beginTransactions(): void {
    this.#files.transactionsFrom ??= this.#endOffset;
    this.#transactions = new LogTransactions(this.#directory, this.#files, this);
    this.#writer.run(() => this.#directory.rows.flush(this.row));
  }

  #cutMemory(offset: Offset): void {
    this.#begunReader = undefined;
    this.#endOffset = offset;
    if (this.#highWatermark > offset) this.#highWatermark = offset;
    this.#begunCache?.truncateTo(offset);
    this.#epochs.truncateFromEnd(offset);
    this.producers.truncateTo(offset);
    this.#transactions?.truncateTo(offset);
  }

  /** Neither a truncation nor a snapshot asks for the state of producers below. */
  #settleProducers(): void {
    this.producers.transactions?.committed(Math.min(this.#highWatermark, this.writtenOffset) as Offset);
    this.producers.settledOffset = Math.min(this.#highWatermark, this.flushedOffset) as Offset;
  }
}
