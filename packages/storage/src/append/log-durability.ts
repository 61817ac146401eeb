import type { Instant, IoError, Offset, TopicConfiguration } from '@moldau/core';
import type { LogDirectory } from '../directory/log-directory.ts';
import type { ReplicaFiles } from '../directory/replica-files.ts';
import type { JournaledWrite, JournalMember } from '../journal/journal.ts';
import type { LogSegment } from '../segment/log-segment.ts';
import type { DeferredWrite } from './deferred-write.ts';
import type { Flushable } from './flusher.ts';

/** The parts of `LogWriter` that flushes depend on. */
export interface DurabilityWriter {
  readonly generation: number;
  readonly segmentsEndOffset: Offset;
  /** Counts file truncations, so that a flush notices a file that was truncated and grew back to the same size. */
  readonly truncations: number;
  /** False once the log's files may close. A flush skips closed files, so it then proves nothing. */
  readonly isOpen: boolean;
  /** Whether a write or another file operation is in progress. */
  readonly isBusy: boolean;
  /** Whether a caller waits until everything is flushed. */
  readonly isDraining: boolean;
  /** Called when `flushedOffset` has advanced. */
  flushed(): void;
  /** Called when `unflushedBytes` may have changed. */
  countBacklog(): void;
  retryDeferred(): void;
  readonly deferred: DeferredWrite;
  /** Set while the disk is full. */
  readonly blocked: IoError | undefined;
}

/** The parts of `Log` that flushes depend on. */
export interface DurabilityLog {
  readonly settings: TopicConfiguration;
  readonly startOffset: Offset;
  readonly journalTag: number | undefined;
}

interface Waiter {
  resolve(): void;
  reject(error: IoError): void;
}

const NONE = -1 as Offset;

/**
 * Makes a log's written batches durable. It copies small writes to the directory's journal while several logs need
 * flushes, and otherwise flushes the log's segments.
 */
export class LogDurability implements Flushable, JournalMember {
  flushedOffset: Offset;
  /** Records below this offset are durable without the journal. */
  segmentsFlushedOffset: Offset;
  /** Whether the journal may have entries with the log's current tag. */
  hasEntries = false;
  #directory: LogDirectory;
  readonly #files: ReplicaFiles;
  readonly #writer: DurabilityWriter;
  readonly #log: DurabilityLog;
  /** When the oldest unflushed batch was written. */
  #unflushedSince: Instant | undefined;
  /** The offset up to which the running flush of the segments reaches. */
  #flushingTo = NONE;
  /**
   * The latest series of writes that went to the journal without a gap, and how much of it is committed. It counts as
   * flushed only when everything before it is.
   */
  #journaledFrom = NONE;
  #journaledTo = NONE;
  #committedTo = NONE;
  #uncommittedBytes = 0;
  /** The bytes that did not go to the journal since the last flush of the segments began, and before that flush. */
  #directBytes = 0;
  #lastDirectBytes = 0;
  /** The callers of `flushSegments` whose flush has not started yet. */
  #waiters: Waiter[] | undefined;
  #stopped: IoError | undefined;

  constructor(directory: LogDirectory, files: ReplicaFiles, writer: DurabilityWriter, log: DurabilityLog) {
    this.#directory = directory;
    this.#files = files;
    this.#writer = writer;
    this.#log = log;
    this.flushedOffset = writer.segmentsEndOffset;
    this.segmentsFlushedOffset = writer.segmentsEndOffset;
  }

  get isUrgent(): boolean {
    return this.#directory.reserve.reservedFor === this.#log;
  }

  /** The bytes that have left the writer's queue, and that wait for a commit of the journal or for a flush that is due. */
  get unflushedBytes(): number {
    const awaitsFlush =
      this.flushedOffset < this.#writer.segmentsEndOffset && this.#log.settings['log.durability'] === 'fsync';
    if (!awaitsFlush) return this.#uncommittedBytes;
    return this.#uncommittedBytes + this.#directBytes + (this.#flushingTo === NONE ? 0 : this.#lastDirectBytes);
  }

  /**
   * Called when batches were written to the end of a segment, before `segmentsEndOffset` rises to `upTo`. From then on the
   * cache may reuse their memory.
   */
  wrote(segment: LogSegment, batches: readonly Buffer[], bytes: number, upTo: Offset): void {
    const [position, from] = [segment.bytes - bytes, this.#writer.segmentsEndOffset];
    if (!this.prefersJournal(bytes) || !this.addToJournal(segment, position, batches, bytes, from, upTo))
      this.#directBytes += bytes;
  }

  /** Copies the batches from offset `from` up to `upTo` to the journal. Returns false if it does not take them. */
  addToJournal(
    { baseOffset: segment }: LogSegment,
    position: number,
    batches: readonly Buffer[],
    bytes: number,
    from: Offset,
    upTo: Offset,
  ): boolean {
    const { generation } = this.#writer;
    const write = { member: this, tag: this.#log.journalTag!, segment, position, bytes, upTo, generation };
    if (!this.#directory.journal!.add(write, batches)) return false;
    if (this.#journaledTo !== from) this.#journaledFrom = from;
    this.#journaledTo = upTo;
    this.#uncommittedBytes += bytes;
    this.hasEntries = true;
    return true;
  }

  prefersJournal(bytes: number): boolean {
    const { journal, flusher, reserve } = this.#directory;
    if (journal === undefined || this.#log.settings['log.durability'] !== 'fsync') return false;
    // The metadata log depends on no other log's load or disk space.
    if (reserve.reservedFor === this.#log || this.#log.journalTag === undefined) return false;
    const isLarge = Math.max(this.#uncommittedBytes + bytes, this.#lastDirectBytes) > journal.logBytesMax;
    if (isLarge || flusher.isWaiting(this) || this.#hasUnflushedClosedSegment) return false;
    return journal.isActive || flusher.isBusyWithOthers(this);
  }

  committed({ bytes, upTo, generation }: JournaledWrite): void {
    this.#uncommittedBytes -= bytes;
    this.#writer.countBacklog();
    if (generation !== this.#writer.generation) return;
    // After a move, the journal of the old directory may commit later than that of the new one.
    if (upTo > this.#committedTo) this.#committedTo = upTo;
    this.#advanceTo(this.flushedOffset);
  }

  notCommitted({ bytes }: JournaledWrite): void {
    this.#uncommittedBytes -= bytes;
    this.#forgetJournaled();
    this.#writer.deferred.expedite();
    this.request();
  }

  /** Called when the log is truncated in memory. Flushes and commits that are running no longer count. */
  truncateTo(offset: Offset): void {
    if (this.flushedOffset > offset) this.flushedOffset = offset;
    if (this.segmentsFlushedOffset > offset) this.segmentsFlushedOffset = offset;
    this.#flushingTo = NONE;
    this.#forgetJournaled();
  }

  /** Requests a flush if one is due: always in fsync mode, otherwise by the flush settings or after a roll. */
  request(): void {
    this.#writer.countBacklog();
    const { segmentsEndOffset, isOpen, isDraining } = this.#writer;
    const needed =
      this.#journaledTo < segmentsEndOffset ? segmentsEndOffset : Math.min(this.#journaledFrom, segmentsEndOffset);
    if (needed <= this.flushedOffset || needed <= this.#flushingTo || !isOpen) return;
    const { settings, startOffset } = this.#log;
    const due =
      settings['log.durability'] === 'fsync' ||
      isDraining ||
      startOffset > this.flushedOffset ||
      segmentsEndOffset - this.flushedOffset >= settings['flush.messages'] ||
      this.#isOlderThan(settings['flush.ms']) ||
      this.#hasUnflushedClosedSegment;
    const { flusher, unflushedLogs } = this.#directory;
    if (due) flusher.request(this);
    else if (!flusher.isWaiting(this)) unflushedLogs.add(this);
  }

  flushSoon(): void {
    if (this.#writer.isOpen) this.#directory.flusher.request(this);
  }

  async flushEntries(): Promise<void> {
    const { deferred, blocked } = this.#writer;
    if (blocked !== undefined && deferred.segment !== undefined) throw blocked;
    await deferred.whenWritten();
    await this.flushSegments();
  }

  retryDeferred(): void {
    this.#writer.retryDeferred();
  }

  /** Resolves when everything that is in the segments now is flushed. Rejects if the log stops. */
  flushSegments(): Promise<void> {
    if (this.#stopped !== undefined) return Promise.reject(this.#stopped);
    return new Promise((resolve, reject) => {
      this.#waiters ??= [];
      this.#waiters.push({ resolve, reject });
      this.#directory.flusher.request(this);
    });
  }

  /** Flushes the written segments. Called by the `Flusher`, never while another flush of this log is running. */
  flush(done: () => void): void {
    const { generation, segmentsEndOffset, truncations, isOpen } = this.#writer;
    const directory = this.#directory; // The log may move meanwhile.
    const waiters = this.#waiters ?? [];
    this.#waiters = undefined;
    this.#unflushedSince = undefined;
    directory.unflushedLogs.delete(this);
    this.#flushingTo = segmentsEndOffset;
    this.#lastDirectBytes = this.#directBytes;
    this.#directBytes = 0;
    const segments = this.#files.segments.filter((segment) => segment.unflushed !== undefined);
    const sizes = segments.map((segment) => segment.bytes);
    syncInOrder(segments, (error) => {
      this.#flushingTo = NONE;
      if (error) directory.fail(error);
      else if (isOpen && generation === this.#writer.generation) {
        if (truncations === this.#writer.truncations) this.#release(segments, sizes);
        this.segmentsFlushedOffset = segmentsEndOffset;
        this.#advanceTo(segmentsEndOffset);
      }
      for (const waiter of waiters) {
        if (error) waiter.reject(error);
        else waiter.resolve();
      }
      this.request(); // Must precede `done`, which starts the next flush, or one too many would be queued.
      done();
    });
  }

  relocate(directory: LogDirectory): void {
    const { flusher } = this.#directory;
    const isWaiting = flusher.isWaiting(this);
    flusher.withdraw(this);
    this.#directory = directory;
    if (isWaiting) directory.flusher.request(this);
  }

  /** Cancels the waiting flush, unless a caller of `flushSegments` needs it. */
  withdraw(): void {
    if (this.#waiters === undefined) this.#directory.flusher.withdraw(this);
  }

  /** Starts no more flushes. After a failed flush, another could succeed although data is lost. */
  stop(error: IoError): void {
    this.#stopped = error;
    this.#directory.unflushedLogs.delete(this);
    for (const { reject } of this.#waiters ?? []) reject(error);
    this.#waiters = undefined;
    this.withdraw();
  }

  /** Whether the oldest unflushed batch has reached this age. The clock is not read again for `flush.ms`'s default. */
  #isOlderThan(ms: number): boolean {
    const { clock } = this.#directory;
    this.#unflushedSince ??= clock.now();
    return ms < Number.MAX_SAFE_INTEGER && clock.now() - this.#unflushedSince >= ms;
  }

  get #hasUnflushedClosedSegment(): boolean {
    const { segments } = this.#files;
    return segments.length > 1 && segments[segments.length - 2]!.unflushed !== undefined;
  }

  #forgetJournaled(): void {
    this.#journaledFrom = NONE;
    this.#journaledTo = NONE;
    this.#committedTo = NONE;
  }

  /** Lets the files of the flushed segments close, unless they have been written since. */
  #release(segments: readonly LogSegment[], sizes: readonly number[]): void {
    segments.forEach((segment, i) => {
      const writing = this.#writer.isBusy && segment === this.#files.last;
      if (segment.bytes === sizes[i] && !writing) segment.markFlushed();
    });
  }

  /** Raises `flushedOffset` to `upTo`, and beyond it through the committed entries that follow without a gap. */
  #advanceTo(upTo: Offset): void {
    let flushed = Math.max(upTo, this.flushedOffset);
    if (this.#journaledFrom !== NONE && this.#journaledFrom <= flushed) flushed = Math.max(flushed, this.#committedTo);
    if (flushed === this.flushedOffset) return;
    this.flushedOffset = flushed as Offset;
    this.#writer.flushed();
  }
}

/** Flushes the segments in order. Skips those deleted meanwhile, whose files are closed. */
function syncInOrder(segments: readonly LogSegment[], done: (error: IoError | null) => void): void {
  const next = segments.findIndex((segment) => segment.unflushed !== undefined);
  const file = segments[next]?.file;
  const handle = file?.hold();
  if (handle === undefined) {
    done(null);
    return;
  }
  handle.fdatasync((error) => {
    file!.release();
    if (error) done(error);
    else syncInOrder(segments.slice(next + 1), done);
  });
}
