import {
  type ErrorCode,
  Errors,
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
import type { BacklogKind, LogBacklog } from '../append/backlog.ts';
import { checkReplicatedBatches } from '../append/check-replicated-batches.ts';
import {
  type AppendOrigin,
  type LeaderAppend,
  prepareLeaderAppend,
  rejectAppend,
  stampAppend,
} from '../append/leader-append.ts';
import { LogWriter, type LogWriterHost } from '../append/log-writer.ts';
import { type BatchInspection, inspectProducedBatch } from '../append/prepare-append.ts';
import { type CompactionState, compactionState } from '../compaction/compaction-state.ts';
import type { LogDirectory } from '../directory/log-directory.ts';
import {
  type CompactionOffsets,
  compactionOffsetsOf,
  NEVER_CLEANED,
  type OffsetRange,
  type ReplicaCheckpoint,
} from '../directory/replica-checkpoints.ts';
import { ReplicaFiles } from '../directory/replica-files.ts';
import type { PendingMarker } from '../producers/pending-marker.ts';
import type { ProducerState } from '../producers/producer-state.ts';
import type { Quarantine } from '../read/disk-reader.ts';
import { LogReader, type LogReaderHost } from '../read/log-reader.ts';
import type { LogSegment } from '../segment/log-segment.ts';
import { CommittedTruncation, needsProducerRebuild } from './committed-truncation.ts';
import { type EpochEnd, LeaderEpochCache } from './leader-epoch-cache.ts';
import { LogCleanup, type LogCleanupHost } from './log-cleanup.ts';
import { LogMirroring } from './log-mirroring.ts';
import type { LogOwner } from './log-owner.ts';
import type { LogState } from './log-state.ts';
import { LogTransactions, type LogTransactionsHost } from './log-transactions.ts';
import { type Sidecars, sidecarsOf } from './sidecars.ts';

/** What a log that starts at the remote end must know about the records below it (TS5). */
export interface ProducerSeed {
  readonly producers: ProducerState;
  readonly markers: readonly PendingMarker[];
}

const NO_OWNER: LogOwner<Log> = {};
const CLOSED: IoError = { code: 'ECANCELED', message: 'the log is closed' };
/** A crash before the seed is on disk leaves a log that is empty at offset 0, not one that lacks producers (TS5). */
const UNSEEDED = { recoveryPoint: 0 as Offset, highWatermark: 0 as Offset, logStartOffset: 0 as Offset };

/**
 * The log of one replica. Appends, truncations and reads near the end run synchronously in memory. The files follow,
 * and the owner is notified of their progress. No offset is acknowledged before it is written or flushed (P2).
 */
export class Log implements LogWriterHost, LogReaderHost, LogCleanupHost, LogTransactionsHost {
  readonly topicId: TopicId;
  readonly topicName: string;
  readonly partition: number;
  owner = NO_OWNER;
  /** Counts the readers, such as a loading coordinator, for whose sake the cleaner must replace no segments. */
  pinned = 0;
  /** Every replica has flushed the log below this offset, so tombstones there may go. Undefined prevents compaction. */
  allHave: Offset | undefined;
  #settings: TopicConfiguration;
  #verifiedAt: Instant | undefined;
  #journalTag: number | undefined;
  #isMaterialized: boolean;
  #isDeleting = false;
  #isTruncating = false;
  #cutEpoch: LeaderEpoch | undefined;
  #directory: LogDirectory;
  /** The following parts are created on first use, so that an unused replica takes little memory and has no files. */
  #lazyFiles: ReplicaFiles | undefined;
  #lazyWriter: LogWriter | undefined;
  #lazyReader: LogReader | undefined;
  #lazyCleanup: LogCleanup | undefined;
  #lazyMirroring: LogMirroring | undefined;
  #lazyTruncation: CommittedTruncation | undefined;
  #transactions: LogTransactions | undefined;
  #fileChanges = 0;
  readonly #epochs: LeaderEpochCache;
  readonly producers: ProducerState;
  #startOffset: Offset;
  #durableStartOffset: Offset;
  #flushedStartOffset: Offset;
  #endOffset: Offset;
  #highWatermark: Offset;
  #failure: IoError | undefined;
  #moved: Promise<void> | undefined;

  constructor(directory: LogDirectory, settings: TopicConfiguration, state: LogState) {
    const { checkpoint, files, endOffset } = state;
    this.topicId = checkpoint.topicId;
    this.topicName = checkpoint.topicName;
    this.partition = checkpoint.partition;
    this.#settings = settings;
    this.#journalTag = checkpoint.journalTag;
    this.#cutEpoch = checkpoint.cutEpoch;
    this.#directory = directory;
    this.#lazyFiles = files;
    this.#epochs = state.epochs;
    this.producers = state.producers;
    this.producers.unseenBelow = checkpoint.gapsBelow ?? (0 as Offset);
    this.#startOffset = checkpoint.logStartOffset;
    this.#durableStartOffset = checkpoint.logStartOffset;
    this.#flushedStartOffset = checkpoint.logStartOffset;
    this.#endOffset = endOffset;
    this.#highWatermark = checkpoint.highWatermark;
    this.#isMaterialized = checkpoint.materialised;
    if (state.unsavedBytes > 0) this.#writer.unsavedBytes = state.unsavedBytes;
    if (files?.transactionsFrom !== undefined) this.#transactions = new LogTransactions(directory, files, this);
    if (checkpoint.gapsBelow || checkpoint.cleanedTo || checkpoint.formerCleanedTo)
      this.cleanup.cleaned = compactionOffsetsOf(checkpoint);
    if (this.hasFiles) this.cleanup.deleteBelowStartOffset();
    if (state.createsFiles) this.#writer.begin();
  }

  get settings(): TopicConfiguration {
    return this.#settings;
  }

  get directory(): LogDirectory {
    return this.#directory;
  }

  /** When the background verification of checksums last began on this log. */
  get verifiedAt(): Instant | undefined {
    return this.#verifiedAt;
  }

  get journalTag(): number | undefined {
    return this.#journalTag;
  }

  /** Whether the checkpoint records that the replica has a directory. */
  get isMaterialized(): boolean {
    return this.#isMaterialized;
  }

  get isDeleting(): boolean {
    return this.#isDeleting;
  }

  /** The leader epoch of the last cut that this replica of a mirror partition has applied. */
  get cutEpoch(): LeaderEpoch | undefined {
    return this.#cutEpoch;
  }

  /** Whether the replica has a directory on disk. */
  get hasFiles(): boolean {
    return this.#lazyFiles?.exists ?? false;
  }

  get files(): ReplicaFiles {
    this.#lazyFiles ??= new ReplicaFiles(this.#directory, this);
    return this.#lazyFiles;
  }

  /**
   * Creates the writer on first use. Read this before changing `#endOffset`, because a new writer assumes that
   * everything below that offset is written and flushed.
   */
  get #writer(): LogWriter {
    this.#lazyWriter ??= new LogWriter(this.#directory, this.files, this, this.#endOffset);
    return this.#lazyWriter;
  }

  get backlog(): LogBacklog {
    return this.#writer.backlog;
  }

  get reader(): LogReader {
    this.#lazyReader ??= new LogReader(this.#directory, this);
    return this.#lazyReader;
  }

  /** The first offset that is known to be corrupt, and that no other replica had then. */
  get corruptOffset(): Offset | undefined {
    return this.#lazyReader?.corruptOffset;
  }

  /** Finds aborted transactions for `read_committed` fetches. Undefined until the log has contained a transaction. */
  get transactions(): LogTransactions | undefined {
    return this.#transactions;
  }

  /** Why the log rejects appends and reads, if it has failed or is closed. */
  get failure(): IoError | undefined {
    return this.#failure;
  }

  get cleanup(): LogCleanup {
    this.#lazyCleanup ??= new LogCleanup(this.files, this.#writer, this);
    return this.#lazyCleanup;
  }

  get mirroring(): LogMirroring {
    this.#lazyMirroring ??= new LogMirroring(this);
    return this.#lazyMirroring;
  }

  /** Increases on each truncation (in memory, and again on disk), reset, close, and swap of cleaned segments. */
  get generation(): number {
    return (this.#lazyWriter?.generation ?? 0) + this.#fileChanges;
  }

  /** The number of truncations and resets that have reached the disk. */
  get truncations(): number {
    return this.#lazyWriter?.truncations ?? 0;
  }

  get startOffset(): Offset {
    return this.#startOffset;
  }

  /** The log start offset in the state store. Segments above it must not be deleted. */
  get durableStartOffset(): Offset {
    return this.#durableStartOffset;
  }

  /** The log start offset without the raises that a crash would still undo. A reset counts at once. */
  get flushedStartOffset(): Offset {
    return this.#flushedStartOffset;
  }

  /** The log end offset. The last records may be in memory only. */
  get endOffset(): Offset {
    return this.#endOffset;
  }

  /** Records below this offset are in the segment files. Later ones are in the cache, even if they are flushed. */
  get segmentsEndOffset(): Offset {
    return this.#lazyWriter?.segmentsEndOffset ?? this.#endOffset;
  }

  /** Records below this offset survive a crash of the process. */
  get writtenOffset(): Offset {
    return Math.max(this.segmentsEndOffset, this.flushedOffset) as Offset;
  }

  /** Whether the journal has batches that the segments lack. */
  get hasDeferredWrite(): boolean {
    return this.#lazyWriter?.deferred.segment !== undefined;
  }

  /** Records below this offset survive a power failure. */
  get flushedOffset(): Offset {
    return this.#lazyWriter?.durability.flushedOffset ?? this.#endOffset;
  }

  get highWatermark(): Offset {
    return this.#highWatermark;
  }

  /** `read_committed` consumers read only below this offset. */
  get lastStableOffset(): Offset {
    const { transactions } = this.producers;
    return transactions?.lastStableOffset(this.#startOffset, this.#highWatermark) ?? this.#highWatermark;
  }

  /** The epoch of the last record, or of a leader that has not appended anything yet. */
  get lastEpoch(): LeaderEpoch {
    return this.#epochs.latest;
  }

  /** How far the log has been compacted. */
  get cleaned(): CompactionOffsets {
    return this.#lazyCleanup?.cleaned ?? NEVER_CLEANED;
  }

  get compaction(): CompactionState | undefined {
    return compactionState(this, this.#lazyCleanup?.history);
  }

  /** A log that is compacted beyond a cut starts over, and so discards more than the resync has shown. */
  get isCompactionPaused(): boolean {
    return this.#lazyMirroring?.awaitsCut ?? false;
  }

  get gapsBelow(): Offset {
    return this.cleaned.gapsBelow;
  }

  /** The segments on disk, oldest first. */
  get segments(): readonly LogSegment[] {
    return this.#lazyFiles?.segments ?? [];
  }

  /** The total size of the segments, with their deferred write. */
  get bytes(): number {
    return (this.#lazyFiles?.bytes ?? 0) + (this.#lazyWriter?.deferred.bytes ?? 0);
  }

  /** Each checkpoint replaces the previous one, so it must record all work that is in progress. */
  get checkpoint(): ReplicaCheckpoint {
    const { flushedOffset, cleaned } = this;
    const { pendingMarkers, promotion } = this.producers;
    const transactionsFrom = this.#transactions && this.files.transactionsFrom;
    const resetting = this.#lazyWriter?.isResetting ?? false;
    const segmentsFlushedOffset = this.#lazyWriter?.durability.segmentsFlushedOffset ?? flushedOffset;
    const swap = this.#lazyCleanup?.swapping;
    return {
      topicId: this.topicId,
      topicName: this.topicName,
      partition: this.partition,
      materialised: this.#isMaterialized,
      recoveryPoint: flushedOffset,
      highWatermark: this.#highWatermark,
      logStartOffset: this.#startOffset,
      ...(transactionsFrom !== undefined && { transactionsFrom }),
      resetting,
      ...(this.#isTruncating && { truncating: true }),
      ...(this.#isDeleting && { deleting: true }),
      ...(swap !== undefined && { swap }),
      ...(this.#journalTag !== undefined && { journalTag: this.#journalTag }),
      ...(segmentsFlushedOffset < flushedOffset && { journaledFrom: segmentsFlushedOffset }),
      ...(this.#cutEpoch !== undefined && { cutEpoch: this.#cutEpoch }),
      ...(promotion !== undefined && { promotion }),
      ...(cleaned !== NEVER_CLEANED && cleaned),
      ...((cleaned !== NEVER_CLEANED || transactionsFrom !== undefined) && { repaired: true }),
      ...(pendingMarkers !== undefined && (resetting ? UNSEEDED : { pendingMarkers })),
    };
  }

  /**
   * Appends one batch from a producer, or any number of batches that this node built. The log takes ownership of the
   * buffer. The batches are in memory when the call returns, and the owner is notified when they are on disk.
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
      return rejectAppend({
        error: Errors.FENCED_LEADER_EPOCH,
        message: `cannot append: leader epoch ${epoch} is stale`,
      });
    const prepared = prepareLeaderAppend(batches, origin, wall, this, transactionVersion, inspection);
    if (!Buffer.isBuffer(prepared)) return prepared;
    // Check the disk only now: a duplicate needs no space, and must not be reported as unwritten.
    const { backlog } = this.#writer;
    const ofOtherLogs = origin === 'client' && backlog.rejectsProducers ? backlog.directory.diskFullError : undefined;
    const appendError = this.#failure ?? this.#writer.appendError(origin) ?? ofOtherLogs;
    if (appendError !== undefined)
      return rejectAppend({ error: Errors.KAFKA_STORAGE_ERROR, message: appendError.message });
    const append = stampAppend(prepared, this.#endOffset, epoch, wall, this.#settings);
    this.#epochs.assign(epoch, this.#endOffset);
    this.#append(prepared, append.nextOffset, 'writes');
    return append;
  }

  inspect(batch: Buffer, meter: DecompressionMeter): BatchInspection {
    return inspectProducedBatch(batch, this.#settings, meter);
  }

  /** Called on a follower if the leader's log is compacted: that log has gaps, and may lack tombstones and markers. */
  expectGaps(gapsBelow: Offset, goneTo: Offset, tombstonesGoneTo: Offset = goneTo): void {
    this.cleanup.expectGaps(gapsBelow, goneTo, tombstonesGoneTo);
    if (gapsBelow > this.producers.unseenBelow) this.producers.unseenBelow = gapsBelow;
  }

  /** Appends the leader's batches unchanged. The first must start at `endOffset`, unless `expectGaps` allows a gap. */
  appendAsFollower(
    batches: Buffer,
    kind: BacklogKind = 'replication',
  ): { readonly error: ErrorCode; readonly message?: string } {
    const appendError = this.#failure ?? this.#writer.appendError('client');
    if (appendError !== undefined) return { error: Errors.KAFKA_STORAGE_ERROR, message: appendError.message };
    // Drop an epoch in which this replica led but appended nothing: other leaders may have written at that offset.
    this.#epochs.truncateFromEnd(this.#endOffset);
    const rejection = checkReplicatedBatches(batches, {
      endOffset: this.#endOffset,
      lastEpoch: this.#epochs.latest,
      gapsBelow: this.gapsBelow,
      empty: this.#startOffset === this.#endOffset,
    });
    if (rejection !== undefined) return rejection;
    this.#append(batches, this.#epochs.assignBatches(batches, this.#endOffset), kind);
    return { error: Errors.NONE };
  }

  /** The offset up to which a replica with this last epoch can match this log (KIP-101, KIP-279). */
  endOffsetForEpoch(epoch: LeaderEpoch): EpochEnd {
    const end = this.#epochs.endOffsetFor(epoch, this.#endOffset);
    return end.endOffset < this.#startOffset ? { epoch: NO_EPOCH, endOffset: this.#startOffset } : end;
  }

  epochAt(offset: Offset): LeaderEpoch {
    return this.#epochs.epochAt(offset);
  }

  /** Called when this replica becomes leader. The epoch starts at the log end offset (KIP-101). */
  beginEpoch(epoch: LeaderEpoch): void {
    this.#epochs.assign(epoch, this.#endOffset);
  }

  /** Removes all records from `offset` on: from memory at once, and from the files before the next write. */
  truncateTo(offset: Offset): void {
    if (offset >= this.#endOffset) return;
    // Below `gapsBelow`, compaction removed records in favor of newer ones. Truncating there could remove the newer
    // ones too and lose their keys, so the log starts over.
    if (offset < this.#startOffset || offset < this.gapsBelow)
      return this.resetTo(Math.min(offset, this.#startOffset) as Offset);
    const writer = this.#writer;
    this.#truncateInMemory(offset);
    writer.truncateTo(offset, async () => {
      this.#isTruncating = true;
      await this.leaveJournal();
      // Lower the recovery point first: recovery treats files that end below it as corrupt.
      await this.#flushCheckpoint();
      await this.files.truncateTo(offset, this.#settings['index.interval.bytes']);
      this.#fileChanges++;
      if (this.files.transactionsFrom === offset) await this.#flushCheckpoint();
      this.#isTruncating = false;
    });
  }

  /** Truncates records that may be committed. Returns false while it reads the log for that; the caller then retries. */
  tryTruncateTo(offset: Offset): boolean {
    if (needsProducerRebuild(this, offset)) {
      this.#lazyTruncation ??= new CommittedTruncation(this);
      return this.#lazyTruncation.attempt(offset);
    }
    this.truncateTo(offset);
    return true;
  }

  /** Empties the log and restarts it at `offset`. It then knows only the producers of `seed`. */
  resetTo(offset: Offset, seed?: ProducerSeed): void {
    const writer = this.#writer;
    this.#truncateInMemory(0 as Offset);
    const resetFiles = this.#plantSeed(offset, seed);
    this.#startOffset = offset;
    this.#durableStartOffset = 0 as Offset;
    this.#flushedStartOffset = offset;
    this.#endOffset = offset;
    this.#highWatermark = offset;
    if (this.#lazyCleanup !== undefined) this.#lazyCleanup.cleaned = NEVER_CLEANED;
    const persist = () => this.#flushCheckpoint();
    writer.resetTo(offset, persist, () => this.leaveJournal().then(resetFiles));
    if (offset > 0) this.owner.onSkipped?.(this);
  }

  /** Hides the records below `offset` at once. Their segments are deleted when the new start offset is durable. */
  raiseStartOffset(offset: Offset): void {
    if (offset <= this.#startOffset) return;
    if (offset > this.#endOffset) return this.resetTo(offset);
    this.#startOffset = offset;
    if (this.#highWatermark < offset) this.#highWatermark = offset;
    this.#writer.run(async () => {
      await this.#flushCheckpoint();
      if (offset > this.#startOffset) return;
      // Drop older segments and epochs only after the flush: until then, a crash restores the old start offset.
      this.#durableStartOffset = offset;
      if (offset > this.#flushedStartOffset) this.#flushedStartOffset = offset;
      this.#epochs.truncateFromStart(offset);
      this.advanced();
    });
  }

  /** Raises the high watermark, at most to the log end offset. Only a truncation lowers it. */
  setHighWatermark(offset: Offset): void {
    if (offset > this.#endOffset) offset = this.#endOffset;
    if (offset <= this.#highWatermark) return;
    this.#highWatermark = offset;
    this.producers.settle(this);
  }

  /** Makes `writtenOffset` reach the log end without waiting for a flush. */
  expediteWrite(): void {
    this.#lazyWriter?.deferred.expedite();
  }

  configure(settings: TopicConfiguration): void {
    this.#settings = settings;
    this.#lazyWriter?.durability.request();
  }

  /** Called when a compacted segment has replaced this offset range. Evicts its stale batches from the cache. */
  replaced(range: OffsetRange): void {
    this.#fileChanges++;
    this.#lazyReader?.evict(range);
  }

  /** Called about once a second. Starts a flush if `flush.ms` has passed. */
  tick(): void {
    this.#lazyCleanup?.tick();
    this.#lazyWriter?.durability.request();
  }

  /** The bytes that recovery would scan, because no producer snapshot covers them. */
  get unsavedBytes(): number {
    return this.#lazyWriter?.unsavedBytes ?? 0;
  }

  /** Stops the log once all its records are flushed in its segments. If that fails, it stops and rejects. */
  async flushAndStop(): Promise<void> {
    this.#failure ??= CLOSED;
    try {
      await this.#writer.drain();
      if (this.#writer.durability.hasEntries) await this.flushSegments();
    } finally {
      this.stop();
    }
  }

  /** Stops the log at once. It drops the records that it has not written, none of which was acknowledged. */
  stop(): void {
    this.#failure ??= CLOSED;
    this.#writer.stop();
    this.#lazyCleanup?.stop();
    this.#lazyReader?.evictAll();
  }

  /** Saves the files that recovery would otherwise rebuild (S7). Call it only after `flushAndStop` has succeeded. */
  async saveSidecars(): Promise<void> {
    if (this.unsavedBytes > 0 || this.files.hasNewIndexes) await this.#writer.save();
  }

  /** Closes the log after the file operation in progress, without a flush. */
  async abandon(): Promise<void> {
    this.#failure ??= CLOSED;
    try {
      await this.#writer.finish(() => Promise.resolve());
    } finally {
      this.stop();
      await this.files.close();
    }
  }

  /** Stops the log at once and renames its directory to `path`. Only the first call has an effect. */
  closeAndRename(path: string): Promise<void> {
    this.#failure ??= { code: 'ECANCELED', message: 'the log is deleted' };
    this.#lazyCleanup?.stop();
    this.#lazyReader?.evictAll();
    this.#moved ??= this.#writer.finish(async () => {
      // A quarantined directory is kept, and a replay of the journal does not reach it.
      if (!this.#isDeleting && this.#writer.durability.hasEntries) await this.flushSegments();
      await this.files.moveTo(path);
    });
    return this.#moved;
  }

  /** Called when the log directory has failed. The log then accepts, serves and acknowledges nothing. */
  fail(error: IoError): void {
    this.#writer.stop(error); // This also stops a log that is being closed.
    if (this.#failure !== undefined) return;
    this.#failure = error;
    this.#lazyReader?.evictAll();
    this.owner.onFailed?.(this, error);
  }

  /** Called by the writer when its offsets have advanced. */
  advanced(): void {
    this.reader.cache.segmentsEndOffset = this.#writer.segmentsEndOffset;
    this.#transactions?.written(this.segmentsEndOffset);
    this.producers.settle(this);
    if (this.hasFiles) this.cleanup.deleteBelowStartOffset();
    this.owner.onAdvanced?.(this);
  }

  diskFull(): void {
    this.owner.onDiskFull?.(this);
  }

  sidecars(): Sidecars {
    return sidecarsOf(this, this.#epochs);
  }

  /** Continues with the copy of the files that a `ReplicaMove` has made. Reads and compactions in progress start over. */
  relocate(directory: LogDirectory): void {
    this.#writer.relocate(directory);
    this.#directory.replicaCount--;
    directory.replicaCount++;
    this.#directory = directory;
    this.#fileChanges++;
  }

  /** Persists that the replica has a directory, so that recovery notices if the directory is lost (S12). */
  async markMaterialized(): Promise<void> {
    if (this.#isMaterialized) return;
    this.#isMaterialized = true;
    await this.#flushCheckpoint().catch((error: IoError) => {
      this.#isMaterialized = false;
      throw error;
    });
  }

  /** From now on the checkpoint records that the replica is being deleted. */
  markDeleting(): void {
    this.#isDeleting = true;
  }

  /** The next background verification is due one interval after `at`, or at once if that is undefined. */
  markVerified(at: Instant | undefined): void {
    this.#verifiedAt = at;
  }

  /** Persists the leader epoch of a mirror's cut, after the jobs that apply the cut to the files. */
  markCut(epoch: LeaderEpoch): Promise<void> {
    return this.runExclusive(() => {
      this.#cutEpoch = epoch;
      return this.#flushCheckpoint();
    });
  }

  flushSegments(): Promise<void> {
    return this.#writer.durability.flushSegments();
  }

  /**
   * Flushes the segments and voids the log's journal entries. A job calls this before it changes bytes of a segment
   * file, which a replay would otherwise overwrite (S14).
   */
  async leaveJournal(): Promise<void> {
    const { durability } = this.#writer;
    if (!durability.hasEntries) return;
    await this.#writer.writeDeferred();
    await durability.flushSegments();
    this.#journalTag = this.#directory.checkpoints.newJournalTag();
    await this.#flushCheckpoint();
    durability.hasEntries = false;
  }

  /** Runs `work` while no write, truncation or deletion is in progress. */
  runExclusive<Result>(work: () => Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => this.#writer.run(async () => resolve(await work()), reject));
  }

  /** Quarantines a corrupt log, unless it is the last copy or its owner defers that. Its valid batches are then served. */
  tryQuarantine(error: IoError, offset: Offset): Quarantine {
    if (this.owner.hasOtherCopy?.(this) === false) return 'last-copy';
    const quarantine = () => this.#directory.quarantine(this, this.files.path, error, offset);
    if (this.owner.requestQuarantine === undefined) quarantine();
    else this.owner.requestQuarantine(this, quarantine);
    return this.owner.requestQuarantine === undefined ? 'begun' : 'requested';
  }

  #flushCheckpoint(): Promise<void> {
    return this.#directory.checkpoints.flush(this.checkpoint);
  }

  #append(batches: Buffer, next: Offset, kind: BacklogKind): void {
    const chunk = this.reader.cache.append(this.#endOffset, next, batches);
    const { bytes } = chunk;
    const { promotion } = this.producers;
    for (let at = 0; at < bytes.length; at += batchBytes(bytes, at))
      this.producers.replay(bytes, at, this.#startOffset);
    if (this.#transactions === undefined && this.producers.transactions !== undefined) this.#beginTransactions();
    // Recovery must know where a promoted log's own producers begin (MI6).
    if (this.producers.promotion !== promotion) this.#writer.run(() => this.#flushCheckpoint());
    const writer = this.#writer;
    this.#endOffset = next;
    writer.write(chunk, kind);
  }

  /** Flushes the checkpoint with the offset of the first transaction before that transaction is written. */
  #beginTransactions(): void {
    this.files.transactionsFrom ??= this.#endOffset;
    this.#transactions = new LogTransactions(this.#directory, this.files, this);
    this.#writer.run(() => this.#flushCheckpoint());
  }

  /** Gives the emptied log the seed's producers, if any. Returns the job that empties its files and stores the seed. */
  #plantSeed(offset: Offset, seed: ProducerSeed | undefined): () => Promise<void> {
    const { producers } = this;
    const emptyFiles = () => this.files.truncateTo(0 as Offset, 0);
    producers.pendingMarkers = seed?.markers;
    if (seed === undefined) return emptyFiles;
    producers.adopt(seed.producers);
    const offsets = { highWatermark: offset, flushedOffset: offset, segmentsEndOffset: offset };
    const sidecars = sidecarsOf({ ...offsets, producers }, new LeaderEpochCache());
    return async () => {
      await emptyFiles();
      if (!this.files.exists) await this.files.createDirectory();
      await this.files.save(sidecars);
      await this.markMaterialized();
    };
  }

  #truncateInMemory(offset: Offset): void {
    this.#endOffset = offset;
    if (this.#highWatermark > offset) this.#highWatermark = offset;
    this.#lazyReader?.truncateTo(offset);
    this.#epochs.truncateFromEnd(offset);
    this.producers.truncateTo(offset);
    this.#transactions?.truncateTo(offset);
    this.#lazyCleanup?.truncateTo(offset);
  }
}
