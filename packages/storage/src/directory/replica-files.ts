import { type Offset, pushAll, type Timestamp } from '@moldau/core';
import { HEADER_BYTES, nextOffset } from '@moldau/records';
import { ignoreRetriable } from '../log/is-retriable.ts';
import { LeaderEpochCache } from '../log/leader-epoch-cache.ts';
import type { Sidecars } from '../log/sidecars.ts';
import { type EncodedSnapshot, snapshotsToKeep } from '../producers/producer-snapshots.ts';
import { TransactionIndex } from '../producers/transaction-index.ts';
import { readTransactionIndex, writeTransactionIndex } from '../producers/transaction-index-files.ts';
import { endsAt } from '../read/cold-read.ts';
import { finishSwap } from '../recovery/finish-swap.ts';
import { removeLeftovers } from '../recovery/remove-leftovers.ts';
import { epochFiles, indexFiles } from '../segment/checked-files.ts';
import { IndexSaves } from '../segment/index-saves.ts';
import { LogSegment } from '../segment/log-segment.ts';
import { OffsetIndex } from '../segment/offset-index.ts';
import { OpenFile } from '../segment/open-files.ts';
import { readAt, scanBatches } from '../segment/scan-batches.ts';
import { fileName, SEGMENT_KINDS } from '../segment/segment-files.ts';
import { TimeIndex } from '../segment/time-index.ts';
import { truncateSegmentFile } from '../segment/truncate-segment-file.ts';
import { type LoadedSnapshot, loadSnapshot } from './load-snapshot.ts';
import type { LogDirectory } from './log-directory.ts';
import type { OffsetRange } from './replica-checkpoints.ts';
import { type Replica, sharedName } from './replica-directories.ts';

/** One file operation. It can be retried after a failure. */
type Step = () => Promise<void>;

/** `.snapshot` has Kafka's format. `.producers` is Moldau's own, and adds each producer's earlier batches. */
const SNAPSHOT_KINDS = ['snapshot', 'producers'];

/**
 * The files of one replica, in Kafka's layout. Calls must not overlap. `LogWriter` writes the batches themselves. The
 * directory is created with the first batch.
 */
export class ReplicaFiles {
  readonly segments: LogSegment[] = [];
  /** The offsets of the producer snapshots, in increasing order. */
  readonly snapshots: Offset[] = [];
  exists = false;
  /** No transaction starts below this offset, if any does. Segments that end before it need no transaction index. */
  transactionsFrom: Offset | undefined;
  /** The producer state at the end of the deleted segments, until it is saved. That must precede the next write (I4). */
  unsavedStartSnapshot: EncodedSnapshot | undefined;
  /** The contents of the leader epoch checkpoint, if it is known to be durable with its checksum. */
  #savedEpochs: string | undefined;
  readonly #replica: Replica;
  #directory: LogDirectory;
  readonly #saves = new IndexSaves();
  /** The offsets of all snapshots that may have a file. That includes those whose write or removal failed. */
  readonly #snapshotFiles = new Set<Offset>();
  /**
   * The file operations that remain of a truncation or deletion, last one first. They are kept for a retry, which could
   * not recompute them because the state in memory has already changed.
   */
  #steps: Step[] = [];
  /** The pending deletion of an earlier replica with the same directory name. */
  #leaving: Promise<void> | undefined;
  /** The directory has been renamed, but perhaps not durably. A retry then repeats only the flush. */
  #moved = false;
  /** The file that a failed roll may have left. Recovery would take it for the next segment, wherever the log ends. */
  #unfinished: OpenFile | undefined;

  constructor(directory: LogDirectory, { topicId, topicName, partition }: Replica) {
    this.#directory = directory;
    this.#replica = { topicId, topicName, partition };
    this.#leaving = directory.replicas.leaving.get(sharedName(this.#replica));
  }

  get path(): string {
    return this.#directory.replicas.pathOf(this.#replica);
  }

  /** The active segment. */
  get last(): LogSegment | undefined {
    return this.segments.at(-1);
  }

  get bytes(): number {
    return this.segments.reduce((sum, segment) => sum + segment.bytes, 0);
  }

  /** The segment that contains the offset, or the next segment if the offset is in a compaction gap. */
  segmentAt(offset: Offset): LogSegment | undefined {
    return this.segments.find((segment) => segment.nextOffset > offset);
  }

  /** Whether any segment has indexes that are newer than their files. */
  get hasNewIndexes(): boolean {
    return this.segments.some((segment) => segment.hasNewIndexes);
  }

  /** The number of leading segments that lie entirely below the offset. */
  countBelow(offset: Offset): number {
    const kept = this.segments.findIndex(({ nextOffset }) => nextOffset > offset);
    return kept < 0 ? this.segments.length : kept;
  }

  newSegment(baseOffset: Offset, suffix = ''): LogSegment {
    const { openFiles, clock } = this.#directory;
    const file = new OpenFile(openFiles, this.#file(baseOffset, 'log') + suffix, baseOffset);
    return new LogSegment(baseOffset, file, clock.wall());
  }

  /**
   * Lists the segments and snapshots without loading indexes. Returns false if the directory does not exist. `swap`
   * comes from the replica's checkpoint.
   */
  async find(swap: OffsetRange | undefined): Promise<boolean> {
    const { files } = this.#directory;
    const found = await files.list(this.path);
    if (found === undefined) return false;
    this.exists = true;
    const names = await finishSwap(files, this.path, found, swap);
    await removeLeftovers(files, this.path, names);
    for (const name of names) {
      const base = Number(name.slice(0, name.indexOf('.'))) as Offset;
      if (name.endsWith('.snapshot')) this.snapshots.push(base);
      else if (name.endsWith('.log')) this.segments.push(await this.#findSegment(base));
    }
    for (const offset of this.snapshots) this.#snapshotFiles.add(offset);
    this.segments.forEach((segment, i) => {
      segment.nextOffset = this.segments[i + 1]?.baseOffset ?? segment.baseOffset;
    });
    return true;
  }

  async #findSegment(baseOffset: Offset): Promise<LogSegment> {
    const segment = this.newSegment(baseOffset);
    segment.bytes = await segment.file.use((file) => file.size());
    segment.indexedBytesSaved = segment.bytes;
    segment.indexed = false;
    segment.timesKnown = false;
    segment.aborted = undefined;
    return segment;
  }

  /** Loads the latest valid snapshot and removes corrupt ones. */
  async loadProducers(): Promise<LoadedSnapshot | undefined> {
    for (let offset = this.snapshots.at(-1); offset !== undefined; offset = this.snapshots.at(-1)) {
      const snapshot = await loadSnapshot(this.#directory, this.path, offset);
      if (snapshot !== undefined) return snapshot;
      this.snapshots.pop();
      await this.#removeSnapshot(offset);
    }
    return undefined;
  }

  async #removeSnapshot(offset: Offset): Promise<void> {
    for (const kind of SNAPSHOT_KINDS) await this.#directory.files.remove(this.#file(offset, kind));
    this.#snapshotFiles.delete(offset);
  }

  /** Returns undefined if the leader epoch checkpoint is missing or corrupt. */
  async loadEpochs(): Promise<LeaderEpochCache | undefined> {
    const read = await epochFiles(this.#directory.files, this.path).read();
    return read && LeaderEpochCache.decode(read.contents[0]!);
  }

  async createDirectory(): Promise<void> {
    await this.#leaving;
    this.#leaving = undefined;
    const { files, replicas } = this.#directory;
    if (await replicas.make(this.#replica)) {
      // An earlier process died before it checkpointed this directory. Remove its log files, but keep any other files.
      const names = (await files.list(this.path)) ?? [];
      const stale = names.filter((name) => /^\d+\.|^leader-epoch/.test(name));
      for (const name of stale) await files.remove(`${this.path}/${name}`);
      await files.syncDirectory(this.path);
    }
    this.exists = true;
  }

  /** Creates a new active segment, whose file survives a crash once this resolves. */
  async addSegment(baseOffset: Offset): Promise<void> {
    await this.removeUnfinishedSegment();
    const segment = this.newSegment(baseOffset);
    this.#unfinished = segment.file;
    await segment.file.use(() => this.#directory.files.syncDirectory(this.path));
    this.#unfinished = undefined;
    if (this.last !== undefined) this.#closed(this.last);
    this.segments.push(segment);
  }

  get hasUnfinishedSegment(): boolean {
    return this.#unfinished !== undefined;
  }

  /** Durably removes the file of a failed roll. It must be gone before the end of the log changes on disk. */
  async removeUnfinishedSegment(): Promise<void> {
    if (this.#unfinished === undefined) return;
    await this.#unfinished.retire();
    await this.#directory.files.remove(this.#unfinished.path);
    await this.#directory.files.syncDirectory(this.path);
    this.#unfinished = undefined;
  }

  /**
   * Loads a segment's indexes up to `upTo`, and rebuilds them if they are missing, truncated or corrupt (S7). Afterward
   * the segment ends at or before `upTo`.
   */
  async loadIndexes(segment: LogSegment, upTo: Offset, intervalBytes: number): Promise<void> {
    segment.adopt(await this.#scanIndexes(segment, upTo, intervalBytes));
    segment.indexedBytesSaved = segment.indexedBytesSaved < 0 ? -1 : segment.bytes;
  }

  /** Loads the indexes of a closed segment if they are not in memory. */
  async ensureIndexes(segment: LogSegment, intervalBytes: number): Promise<void> {
    if (segment.indexed || !this.segments.includes(segment)) return;
    segment.adoptIndexes(await this.#scanIndexes(segment, segment.nextOffset, intervalBytes, true));
    if (segment !== this.last) this.#directory.loadedIndexes.add(segment);
  }

  hasTransactions({ nextOffset }: LogSegment): boolean {
    return this.transactionsFrom !== undefined && nextOffset > this.transactionsFrom;
  }

  /** Loads a segment's transaction index. `segment.aborted` stays undefined if the index is missing or corrupt. */
  async loadTransactionIndex(segment: LogSegment): Promise<void> {
    if (segment.aborted !== undefined || !this.segments.includes(segment)) return;
    await this.#saves.ended;
    const aborted = this.hasTransactions(segment)
      ? await readTransactionIndex(this.#directory.files, this.path, segment.baseOffset)
      : new TransactionIndex();
    segment.adoptAborted(aborted);
    if (segment !== this.last) this.#directory.loadedTransactionIndexes.add(segment);
  }

  /** Installs and writes a transaction index that was rebuilt from the log. */
  async adoptTransactionIndex(segment: LogSegment, aborted: TransactionIndex): Promise<void> {
    if (segment.aborted !== undefined || !this.segments.includes(segment)) return;
    segment.aborted = aborted;
    if (segment !== this.last) this.#directory.loadedTransactionIndexes.add(segment);
    await writeTransactionIndex(this.#directory.files, this.path, segment.baseOffset, aborted.encode());
    await this.#directory.files.syncDirectory(this.path);
  }

  /** Rebuilds a segment's offset and time indexes because they do not match its batches. */
  async rebuildIndexes(segment: LogSegment, intervalBytes: number): Promise<void> {
    if (!this.segments.includes(segment)) return;
    const { pause, logger } = this.#directory;
    const indexes = () => Buffer.concat(segment.encodeIndexes());
    const previous = indexes();
    const range = { upTo: segment.nextOffset, fileBytes: segment.bytes };
    segment.adoptIndexes((await segment.scanIndexes(undefined, range, intervalBytes, pause)).segment);
    segment.indexedBytesSaved = -1;
    if (previous.equals(indexes())) return;
    logger.warn('segment index is missing, truncated or corrupt; rebuilt from the log', {
      path: this.#file(segment.baseOffset, 'index'),
    });
  }

  /**
   * The position of a batch at or before the one that contains the offset. Rebuilds the index if its entry is wrong.
   */
  async locate(segment: LogSegment, relativeOffset: number, intervalBytes: number): Promise<number> {
    const entry = segment.offsets.find(relativeOffset);
    if (entry === undefined) return 0;
    const batch = await segment.file.use((file) => readAt(file, entry.position, HEADER_BYTES));
    if (endsAt(batch, segment.baseOffset + entry.relativeOffset)) return entry.position;
    await this.rebuildIndexes(segment, intervalBytes);
    return segment.offsets.find(relativeOffset)?.position ?? 0;
  }

  /** The position at which a search for `timestamp` starts. Rebuilds the indexes if the time index entry is wrong. */
  async locateTime(segment: LogSegment, timestamp: Timestamp, intervalBytes: number): Promise<number> {
    const entry = segment.times.before(timestamp);
    if (entry !== undefined && !(await segment.verifyTimeEntry(entry, segment.bytes, this.#directory.pause)))
      await this.rebuildIndexes(segment, intervalBytes);
    return await this.locate(segment, segment.times.before(timestamp)?.relativeOffset ?? -1, intervalBytes);
  }

  async #scanIndexes(segment: LogSegment, upTo: Offset, intervalBytes: number, isWhole = false): Promise<LogSegment> {
    const { files, logger, pause } = this.#directory;
    const fileBytes = segment.bytes;
    const path = this.#file(segment.baseOffset, 'index');
    await this.#saves.ended;
    const stored = indexFiles(files, this.path, segment.baseOffset);
    const read = await stored.read();
    const [offsetBytes, timeBytes] = read?.contents ?? [];
    const offsets = offsetBytes && OffsetIndex.decode(offsetBytes, fileBytes);
    const times = timeBytes && TimeIndex.decode(timeBytes);
    const entries = times?.count;
    offsets?.truncate(upTo - segment.baseOffset);
    times?.truncate(upTo - segment.baseOffset);
    // An entry beyond the end of a closed segment may be a corrupt one, which had the newest timestamp.
    const isTruncated = times?.count !== entries && !(isWhole && segment !== this.last);
    const indexes = offsets && times && { offsets, times, isTruncated };
    const found = await segment.scanIndexes(indexes, { upTo, fileBytes }, intervalBytes, pause);
    if (!found.isValid) logger.warn('segment index is missing, truncated or corrupt; rebuilt from the log', { path });
    segment.indexedBytesSaved = found.isValid ? segment.bytes : -1;
    // No save rewrites the indexes of a segment that an older version has closed.
    if (found.isValid && read?.isChecked === false && segment !== this.last)
      await stored.writeChecksums(read.contents).catch(ignoreRetriable);
    return found.segment;
  }

  /**
   * Writes changed indexes, the leader epochs and a producer snapshot. Calls run in order, without blocking appends.
   */
  async save(sidecars: Sidecars): Promise<void> {
    const changed = this.segments.filter((segment) => segment.hasNewIndexes);
    const indexes = changed.map((segment) => {
      const aborted = this.hasTransactions(segment) ? segment.aborted?.encode() : undefined;
      return { base: segment.baseOffset, contents: segment.encodeIndexes(), aborted };
    });
    const start = this.unsavedStartSnapshot;
    await this.#saves.run(changed, async () => {
      const { files } = this.#directory;
      for (const { base, contents, aborted } of indexes) {
        await indexFiles(files, this.path, base).write(contents);
        if (aborted !== undefined) await writeTransactionIndex(files, this.path, base, aborted);
      }
      const epochs = sidecars.epochs.toString();
      if (epochs !== this.#savedEpochs) {
        this.#savedEpochs = undefined;
        await epochFiles(files, this.path).write([sidecars.epochs]);
      }
      // Write the snapshots last, because recovery rescans only the batches after the latest snapshot.
      await files.syncDirectory(this.path);
      this.#savedEpochs = epochs;
      if (start !== undefined) await this.#writeSnapshot(start);
      if (this.unsavedStartSnapshot === start) this.unsavedStartSnapshot = undefined;
      // After a crash, the high watermark can be below the loaded snapshot. The producer state is incomplete there.
      if (sidecars.offset < (this.snapshots.at(-1) ?? 0)) return;
      await this.#writeSnapshot(sidecars);
    });
    // An eviction that found a segment unsaved has stopped tracking it.
    for (const segment of changed) if (segment !== this.last) this.#closed(segment);
  }

  /** Removes all records from `offset` on from the files. The truncation is durable when this resolves. */
  async truncateTo(offset: Offset, intervalBytes: number): Promise<void> {
    const { files } = this.#directory;
    if (!this.exists) return;
    await this.#saves.ended;
    await this.resume();
    await this.removeUnfinishedSegment();
    const flush = () => files.syncDirectory(this.path);
    // Remove later snapshots first, because a snapshot asserts that the batches below it exist.
    const stale = [...this.#snapshotFiles].filter((snapshot) => snapshot > offset);
    while ((this.snapshots.at(-1) ?? offset) > offset) this.snapshots.pop();
    if ((this.unsavedStartSnapshot?.offset ?? offset) > offset) this.unsavedStartSnapshot = undefined;
    const steps = stale.map((snapshot) => () => this.#removeSnapshot(snapshot));
    if (stale.length > 0) steps.push(flush);
    const leaving = this.segments.filter(({ baseOffset }) => baseOffset >= offset);
    for (const segment of leaving.toReversed()) {
      // A crash can undo unflushed removals. If only the later segments came back, recovery would report corruption.
      if (segment === leaving[0] && leaving.length > 1) steps.push(flush);
      steps.push(() => this.retireSegment(this.segments.pop()!));
      for (const kind of SEGMENT_KINDS) steps.push(() => files.remove(this.#file(segment.baseOffset, kind)));
    }
    await this.#perform(steps);
    const { last } = this;
    if (last !== undefined) await this.#truncateSegment(last, offset, intervalBytes);
    // Any later append may start a transaction. The caller flushes the checkpoint with this before the next write.
    if (this.transactionsFrom !== undefined && this.transactionsFrom > offset) this.transactionsFrom = offset;
    await flush();
  }

  /** Renames the oldest segments to `.deleted`, and removes them after the delay because readers may have them open. */
  async removeSegments(count: number, delayMs: number): Promise<void> {
    if (count === 0) return;
    const { files, removals } = this.#directory;
    await this.#saves.ended;
    const present = new Set(await files.list(this.path));
    const removed = this.segments.splice(0, count);
    const names = removed.flatMap(({ baseOffset }) => SEGMENT_KINDS.map((kind) => fileName(baseOffset, kind)));
    const paths = names.filter((name) => present.has(name)).map((name) => `${this.path}/${name}`);
    const renamed = paths.map((path) => `${path}.deleted`);
    await this.#perform([
      ...removed.map((segment) => () => this.retireSegment(segment)),
      ...paths.map((path, i) => () => files.rename(path, renamed[i]!)),
      () => this.#saves.run([], () => this.#removeObsoleteSnapshots()),
      () => files.syncDirectory(this.path),
      async () => removals.add(renamed, delayMs),
    ]);
  }

  /** Completes a truncation or deletion that an error interrupted. A retry calls this before it looks at the segments. */
  async resume(): Promise<void> {
    for (let step = this.#steps.at(-1); step !== undefined; step = this.#steps.at(-1)) {
      await step();
      this.#steps.pop();
    }
  }

  #perform(steps: readonly Step[]): Promise<void> {
    this.#steps = [...steps.toReversed(), ...this.#steps];
    return this.resume();
  }

  /** Replaces segments in memory only. `SegmentSwap` renames the files. */
  replaceSegments(old: readonly LogSegment[], fresh: LogSegment): void {
    this.segments.splice(this.segments.indexOf(old[0]!), old.length, fresh);
    this.#closed(fresh);
  }

  /** Allows the segment's indexes to be evicted. */
  #closed(segment: LogSegment): void {
    this.#directory.loadedIndexes.add(segment);
    this.#directory.loadedTransactionIndexes.add(segment);
  }

  #forgetIndexes(segment: LogSegment): void {
    this.#directory.loadedIndexes.forget(segment);
    this.#directory.loadedTransactionIndexes.forget(segment);
  }

  /** Closes the files and renames the directory. The rename is durable when this resolves. */
  async moveTo(path: string): Promise<void> {
    await this.close();
    const { replicas } = this.#directory;
    if (replicas.isUnrecorded(this.#replica)) this.exists ||= (await replicas.isOwn(this.#replica)) === true;
    if (!this.exists) return;
    if (!this.#moved) await this.#directory.files.rename(this.path, path);
    this.#moved = true;
    await this.#directory.files.syncDirectory(this.#directory.path);
  }

  /** Resolves when the indexes and snapshots that are being saved are on disk. */
  async saved(): Promise<void> {
    await this.#saves.ended;
  }

  /** Uses the flushed copies of the files in another log directory from now on. Running reads end in the old files. */
  relocate(directory: LogDirectory): void {
    this.#directory = directory;
    for (const segment of this.segments) {
      segment.markFlushed();
      void segment.file.retire();
      segment.file = new OpenFile(directory.openFiles, this.#file(segment.baseOffset, 'log'), segment.baseOffset);
    }
  }

  async close(): Promise<void> {
    await this.#saves.ended;
    await this.#unfinished?.retire();
    for (const segment of this.segments) await this.retireSegment(segment);
  }

  /** Closes a segment for good, once its current readers are done. */
  async retireSegment(segment: LogSegment): Promise<void> {
    this.#forgetIndexes(segment);
    segment.markFlushed();
    await segment.file.retire();
  }

  /** Truncates a segment at `offset` and makes it the active segment. */
  async #truncateSegment(segment: LogSegment, offset: Offset, intervalBytes: number): Promise<void> {
    const { pause, files } = this.#directory;
    this.#forgetIndexes(segment);
    await this.ensureIndexes(segment, intervalBytes);
    await this.loadTransactionIndex(segment);
    if (segment.nextOffset <= offset) return;
    segment.indexedBytesSaved = -1;
    segment.aborted?.truncate(offset);
    const from = await this.locate(segment, offset - segment.baseOffset, intervalBytes);
    const { offsets, times } = segment;
    const before = (batch: Buffer, at: number) => nextOffset(batch, at) <= offset;
    const range = { from, to: segment.bytes, whole: false };
    const fileBytes = await segment.file.use((file) => scanBatches(file, range, before, pause));
    await truncateSegmentFile(this.#directory, segment, fileBytes);
    offsets.truncate(offset - segment.baseOffset);
    times.truncate(offset - segment.baseOffset);
    const indexes = { offsets, times, isTruncated: true };
    const cut = await segment.scanIndexes(indexes, { upTo: offset, fileBytes }, intervalBytes, pause);
    segment.adopt(cut.segment);
    await this.#perform([() => indexFiles(files, this.path, segment.baseOffset).write(segment.encodeIndexes())]);
    // The next save must still write the transaction index.
    if (!this.hasTransactions(segment)) segment.indexedBytesSaved = segment.bytes;
  }

  async #writeSnapshot({ offset, producers, recentBatches }: EncodedSnapshot): Promise<void> {
    const { files } = this.#directory;
    this.#snapshotFiles.add(offset);
    if (recentBatches) await files.replaceFile(this.#file(offset, 'producers'), recentBatches, true);
    await files.replaceFile(this.#file(offset, 'snapshot'), producers);
    if (this.snapshots.includes(offset)) return;
    this.snapshots.splice(this.snapshots.findLastIndex((each) => each < offset) + 1, 0, offset);
    await this.#removeObsoleteSnapshots();
  }

  async #removeObsoleteSnapshots(): Promise<void> {
    const baseOffsets = this.segments.map(({ baseOffset }) => baseOffset);
    const kept = new Set(snapshotsToKeep(this.snapshots, baseOffsets));
    this.snapshots.length = 0;
    pushAll(this.snapshots, [...kept]);
    for (const old of this.#snapshotFiles) if (!kept.has(old)) await this.#removeSnapshot(old);
  }

  #file(offset: Offset, kind: string): string {
    return `${this.path}/${fileName(offset, kind)}`;
  }
}
