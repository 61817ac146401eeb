import { errorFields, type IoError, type Offset, type Timer, type Timestamp, totalLength } from '@moldau/core';
import type { LogDirectory } from '../directory/log-directory.ts';
import type { ReplicaFiles } from '../directory/replica-files.ts';
import { isRetriable } from '../log/is-retriable.ts';
import type { Sidecars } from '../log/sidecars.ts';
import type { Chunk } from '../read/batch-cache.ts';
import { type LogSegment, SEGMENT_OFFSETS_MAX } from '../segment/log-segment.ts';
import { type BacklogKind, LogBacklog } from './backlog.ts';
import { DeferredWrite } from './deferred-write.ts';
import type { AppendOrigin } from './leader-append.ts';
import { type DurabilityLog, type DurabilityWriter, LogDurability } from './log-durability.ts';
import { bytesOf, firstOffset, nextWrite, partsBySegment, truncateChunks } from './queued-chunks.ts';

/** The parts of `Log` that the writer uses. */
export interface LogWriterHost extends DurabilityLog {
  readonly isMaterialized: boolean;
  sidecars(): Sidecars;
  /** Resolves when the replica's checkpoint durably records that it has a directory. */
  markMaterialized(): Promise<void>;
  advanced(): void;
  /** Called when the disk is full. Queued batches are written once there is space. */
  diskFull(): void;
}

/** A file operation that runs between two writes. If the disk is full, it is retried from the start. */
type Work = () => Promise<void>;
interface Job {
  readonly work: Work;
  /** Called if the log stops before the work is done. */
  readonly dropped: ((error: IoError) => void) | undefined;
}

const DISK_FULL_RETRY_MS = 1000;
/** The metadata log takes no share of the memory budget, so that no other log can delay it. It has this bound instead. */
const METADATA_QUEUED_BYTES_MAX = 64 * 1024 * 1024;
const METADATA_STALLED: IoError = { code: 'EBUSY', message: 'the disk has stopped completing its writes' };
/** Shared by all idle writers. It is never modified. */
const NO_CHUNKS: Chunk[] = [];
const STOPPED: IoError = { code: 'ECANCELED', message: 'the log is closed' };

/**
 * Writes a log's batches to its segments, one writev at a time. Batches that arrive meanwhile share the next writev.
 * Jobs run before writes, so a truncation is on disk before any later batch.
 *
 * While the log has nothing else to do, it hands small batches to the journal at once, and defers their write. A deferred
 * write precedes all jobs, unless the disk is full: a job may be what frees the space.
 */
export class LogWriter implements DurabilityWriter {
  /** Increases on each truncation, reset and close. Completions from an older generation do not advance offsets. */
  generation = 0;
  /** Records below this offset are in the segment files. */
  segmentsEndOffset: Offset;
  readonly durability: LogDurability;
  readonly deferred = new DeferredWrite(() => this.#advance());
  readonly backlog: LogBacklog;
  truncations = 0;
  /** Bytes written since the last producer snapshot, which recovery would have to scan. */
  unsavedBytes = 0;
  /** Set while the disk is full. Queued batches are kept, and client appends are rejected. */
  blocked: IoError | undefined;
  readonly #files: ReplicaFiles;
  #directory: LogDirectory;
  readonly #host: LogWriterHost;
  #endOffset: Offset;
  #queue = NO_CHUNKS;
  #queuedBytes = 0;
  /** The chunks of the running writev, without those that were truncated meanwhile. */
  #inFlight = NO_CHUNKS;
  #jobs: Job[] = [];
  /** The `generation` at which the latest reset was requested, and that of the latest reset applied to the files. */
  #reset = -1;
  #resetOnDisk = -1;
  #busy = false;
  /** A `closing` writer runs its last job, but starts no flush. A `stopped` one does nothing. */
  #state: 'open' | 'closing' | 'stopped' = 'open';
  #retry: Timer | undefined;
  /** The segment in which a failed write may have left partial data. */
  #torn: LogSegment | undefined;
  #drained: { resolve: () => void; reject: (error: IoError) => void }[] = [];

  constructor(directory: LogDirectory, files: ReplicaFiles, host: LogWriterHost, endOffset: Offset) {
    this.#directory = directory;
    this.#files = files;
    this.#host = host;
    this.#endOffset = endOffset;
    this.segmentsEndOffset = endOffset;
    this.backlog = new LogBacklog(directory.backlog);
    this.durability = new LogDurability(directory, files, this, host);
  }

  get isOpen(): boolean {
    return this.#state === 'open';
  }

  get isBusy(): boolean {
    return this.#busy;
  }

  get isDraining(): boolean {
    return this.#drained.length > 0;
  }

  /**
   * Returns the error with which to reject an append, if any. A full disk rejects only client appends. The node's own
   * batches are queued anyway, because they are small and no client would retry them.
   */
  appendError(origin: AppendOrigin): IoError | undefined {
    if (origin === 'client' && this.blocked !== undefined) return this.blocked;
    return this.#queuedBytes >= METADATA_QUEUED_BYTES_MAX && this.#isMetadataLog ? METADATA_STALLED : undefined;
  }

  get #isMetadataLog(): boolean {
    return this.#directory.reserve.reservedFor === this.#host;
  }

  write(chunk: Chunk, kind: BacklogKind): void {
    this.backlog.countAs(kind);
    if (!this.#defer(chunk)) this.#enqueue(chunk);
    this.#endOffset = chunk.next;
    this.countBacklog();
    this.#advance();
  }

  countBacklog(): void {
    const isCounted = this.#state !== 'stopped' && !this.#isMetadataLog;
    this.backlog.set(isCounted ? this.#queuedBytes + this.durability.unflushedBytes : 0);
  }

  #enqueue(chunk: Chunk): void {
    if (chunk.next - chunk.from > SEGMENT_OFFSETS_MAX) this.#queue = [...this.#queue, ...partsBySegment(chunk)];
    else if (this.#queue.length === 0) this.#queue = [chunk];
    else this.#queue.push(chunk);
    this.#countQueued(chunk.bytes.length);
  }

  /** Returns whether the journal has taken the batches. Their position in the active segment must be certain for that. */
  #defer(chunk: Chunk): boolean {
    const { bytes, next } = chunk;
    const { deferred, durability } = this;
    const segment = this.#files.last;
    if (!durability.prefersJournal(bytes.length) || segment === undefined || !this.#mayDeferTo(segment)) return false;
    if (!this.#directory.journal!.ballast.covers(bytes.length)) return false;
    const before = deferred.bytes;
    if (!segment.hasRoomFor(bytes, next, before, this.#host.settings, this.#directory.clock.wall())) return false;
    if (!durability.addToJournal(segment, segment.bytes + before, [bytes], bytes.length, this.#endOffset, next))
      return false;
    this.#directory.reserve.take(bytes.length, this.#host); // The journal takes no entry unless there is plenty of space.
    deferred.add(chunk, segment, this.generation, this.#directory);
    return true;
  }

  #mayDeferTo(segment: LogSegment): boolean {
    const hasWork = this.#queue.length + this.#jobs.length > 0 || (this.#busy && !this.deferred.isWriting);
    if (hasWork || this.isDraining || this.deferred.isAwaited || !this.isOpen || this.blocked) return false;
    // The cache cannot evict deferred batches.
    if (this.#directory.cache.isOverfull || this.#needsRepair) return false;
    return segment.bytes > 0 && segment.file.handle !== undefined;
  }

  /** Writes the deferred batches, if there are any. Call it only in a job. */
  writeDeferred(): Promise<void> {
    return this.deferred.write({
      failed: (segment) => (this.#torn = segment),
      written: (segment, buffers) => this.#index(segment, buffers),
      reached: (next, generation) => generation === this.generation && this.#wrote(next),
    });
  }

  /** Starts the deferred write, if there is one, without waiting for its next retry. */
  retryDeferred(): void {
    if (this.deferred.segment === undefined) return;
    this.#retry?.cancel();
    this.#retry = undefined;
    this.deferred.expedite();
  }

  /** Truncates the queue at once, and runs `onDisk` before the next write. */
  truncateTo(offset: Offset, onDisk: Work): void {
    this.generation++;
    this.#endOffset = offset;
    this.#queue = truncateChunks(this.#queue, offset);
    this.#inFlight = truncateChunks(this.#inFlight, offset);
    this.#countQueued(bytesOf(this.#queue) + bytesOf(this.#inFlight) - this.#queuedBytes);
    if (this.segmentsEndOffset > offset) this.segmentsEndOffset = offset;
    this.durability.truncateTo(offset);
    const { generation } = this;
    this.run(async () => {
      await onDisk();
      this.truncations++;
      // A write that failed on a full disk may also have left partial data beyond the new end.
      if (this.#torn !== undefined && this.#torn === this.#files.last) await this.#torn.removePartialWrite();
      this.#torn = undefined;
      // The log has changed, so a clean shutdown must save it. Then update `segmentsEndOffset`, because a write that was
      // running during the truncation has completed without doing so.
      this.unsavedBytes++;
      if (generation === this.generation) this.#wrote(this.#queue[0]?.from ?? this.#endOffset);
      this.durability.request();
    });
  }

  /**
   * Empties the log and restarts it at `offset`, which counts as written and flushed once the reset is on disk.
   * `persist` is called before and after the files change.
   */
  resetTo(offset: Offset, persist: Work, onDisk: Work): void {
    this.#queue = NO_CHUNKS;
    this.#inFlight = NO_CHUNKS;
    const reset = this.generation;
    this.#reset = reset;
    this.truncateTo(offset, async () => {
      await persist();
      this.deferred.end(); // A reset must not need space, and no replay restores a log that is being reset.
      await onDisk();
      this.#resetOnDisk = reset;
      await persist();
    });
  }

  /** Whether the files still contain records that a reset removed from the log. */
  get isResetting(): boolean {
    return this.#resetOnDisk < this.#reset;
  }

  /** Runs `work` before the next write. Jobs run in the order of the calls. */
  run(work: Work, dropped?: (error: IoError) => void): void {
    if (this.#state === 'stopped') {
      dropped?.(STOPPED);
      return;
    }
    this.#jobs.push({ work, dropped });
    this.#advance();
  }

  /** Called in a job, when the log's files are flushed and have been copied to another log directory. */
  relocate(directory: LogDirectory): void {
    this.#unblock();
    this.backlog.relocate(directory.backlog);
    this.#directory = directory;
    this.#torn = undefined;
    this.#files.relocate(directory);
    this.durability.relocate(directory);
  }

  /** Creates the directory and the first segment ahead of the first write. */
  begin(): void {
    this.run(() => (this.#files.exists ? Promise.resolve() : this.#roll(this.#endOffset)));
  }

  /** Rolls the active segment, unless it is empty or its deferred write waits for space. */
  rollSegment(): void {
    this.run(async () => {
      const { last } = this.#files;
      if (last === undefined || last.bytes === 0 || this.deferred.segment !== undefined) return;
      // Until a queued truncation has run, the indexes and epochs in memory do not match the segment.
      if (last.nextOffset > this.segmentsEndOffset) return;
      await this.#roll(last.nextOffset);
      this.durability.request();
    });
  }

  /** Resolves when all queued work is done and flushed. Rejects if the disk is full or has failed. */
  drain(): Promise<void> {
    if (this.#state === 'stopped') return Promise.reject(STOPPED);
    return new Promise((resolve, reject) => {
      this.#drained.push({ resolve, reject });
      this.#advance();
    });
  }

  /** Drops all queued work, runs `work` after the operation in progress, and stops. */
  finish(work: Work): Promise<void> {
    this.#drop(STOPPED);
    this.generation++;
    // Start no more flushes. The files are about to close, and a flush that skipped them would still report success.
    if (this.#state === 'open') this.#state = 'closing';
    this.durability.withdraw();
    return new Promise((resolve, reject) => {
      this.run(async () => {
        await work();
        this.stop();
        resolve();
      }, reject);
    });
  }

  /** Stops all writes and notifications. */
  stop(error?: IoError): void {
    if (this.#state === 'stopped') return;
    this.#state = 'stopped';
    this.generation++;
    this.durability.stop(error ?? STOPPED);
    this.#directory.blocked.delete(this);
    this.deferred.stop();
    this.#drop(error ?? STOPPED);
  }

  #drop(error: IoError): void {
    this.#retry?.cancel();
    this.#retry = undefined;
    this.#queue = NO_CHUNKS;
    this.#inFlight = NO_CHUNKS;
    this.#countQueued(-this.#queuedBytes);
    for (const { dropped } of this.#jobs.splice(0)) dropped?.(error);
    for (const { reject } of this.#drained.splice(0)) reject(error);
  }

  #countQueued(bytes: number): void {
    this.#queuedBytes += bytes;
    this.#directory.cache.unwrittenBytes += bytes;
    this.countBacklog();
  }

  #advance(): void {
    if (this.#busy || this.#state === 'stopped' || this.#retry !== undefined) return;
    if (this.#isDeferredNext) return this.#perform(() => this.writeDeferred());
    const job = this.#jobs.length === 0 ? undefined : this.#jobs.shift();
    if (job !== undefined) {
      this.#perform(job.work, job);
      return;
    }
    const next = this.#queue[0];
    if (next === undefined) {
      this.#settle();
      return;
    }
    const segment = this.#files.last;
    const now = this.#directory.clock.wall();
    if (!segment?.hasRoomFor(next.bytes, next.next, 0, this.#host.settings, now)) {
      this.#perform(() => this.#roll(firstOffset(next)));
    } else if (this.#needsRepair) {
      this.#perform(() => this.#repairFailedRoll());
    } else {
      segment.unflushed ??= segment.file.hold();
      if (segment.unflushed !== undefined) this.#writeTo(segment, now);
      else this.#perform(() => segment.openForWrites());
    }
  }

  get #isDeferredNext(): boolean {
    if (this.deferred.segment === undefined) return false;
    if (this.#jobs.length > 0) return this.blocked === undefined;
    return this.deferred.isDue || this.#queue.length > 0 || this.isDraining;
  }

  get #needsRepair(): boolean {
    const { hasUnfinishedSegment, unsavedStartSnapshot } = this.#files;
    return hasUnfinishedSegment || unsavedStartSnapshot !== undefined || !this.#host.isMaterialized;
  }

  /** Undoes or completes a roll that failed halfway, and that the next write no longer needs, and saves the start snapshot. */
  async #repairFailedRoll(): Promise<void> {
    await this.#files.removeUnfinishedSegment();
    if (this.#files.unsavedStartSnapshot !== undefined) await this.#files.save(this.#host.sidecars());
    await this.#host.markMaterialized();
  }

  #perform(work: Work, job?: Job): void {
    this.#busy = true;
    work().then(
      () => {
        this.#busy = false;
        // Otherwise the next write shows whether there is space.
        if (this.#queue.length === 0 && this.deferred.segment === undefined) this.#unblock();
        this.#advance();
      },
      (error: IoError) => {
        this.#busy = false;
        if (job !== undefined && this.#state !== 'stopped') this.#jobs.unshift(job);
        else job?.dropped?.(error);
        this.#failed(error);
      },
    );
  }

  async #roll(base: Offset): Promise<void> {
    if (!this.#files.exists) await this.#files.createDirectory();
    if (this.unsavedBytes > 0) void this.save();
    if (this.#torn !== undefined && this.#torn === this.#files.last) await this.#torn.removePartialWrite();
    this.#torn = undefined;
    await this.#files.addSegment(base);
    await this.#host.markMaterialized();
  }

  #writeTo(segment: LogSegment, now: Timestamp): void {
    const queue = this.#queue;
    const buffers = nextWrite(queue, segment, this.#host.settings, now);
    const bytes = totalLength(buffers);
    const noSpace = this.#directory.reserve.take(bytes, this.#host);
    if (noSpace !== undefined) {
      this.#perform(() => Promise.reject(noSpace)); // Fail asynchronously, after the append has returned.
      return;
    }
    const takesAll = buffers.length === queue.length;
    this.#queue = takesAll ? NO_CHUNKS : queue.slice(buffers.length);
    this.#inFlight = takesAll ? queue : queue.slice(0, buffers.length);
    this.#busy = true;
    const { generation } = this;
    const { next } = queue[buffers.length - 1]!;
    const written = (error: IoError | null) => {
      this.#busy = false;
      if (error) {
        this.#queue = [...this.#inFlight, ...this.#queue];
        this.#inFlight = NO_CHUNKS;
        this.#torn = segment;
        this.#failed(error);
        return;
      }
      this.#countQueued(generation === this.generation ? -bytes : -bytesOf(this.#inFlight));
      this.#inFlight = NO_CHUNKS;
      this.#index(segment, buffers);
      this.#unblock();
      if (generation === this.generation) {
        this.durability.wrote(segment, buffers, bytes, next);
        this.#wrote(next);
      }
      this.#advance();
    };
    segment.unflushed!.writev(buffers, segment.bytes, written, this.#isMetadataLog);
  }

  #index(segment: LogSegment, buffers: readonly Buffer[]): void {
    for (const buffer of buffers) {
      this.unsavedBytes += buffer.length;
      segment.file.verified.add(buffer, segment.bytes, segment.nextOffset);
      segment.append(buffer, this.#host.settings['index.interval.bytes']);
    }
  }

  #wrote(upTo: Offset): void {
    if (this.unsavedBytes >= this.#directory.snapshotIntervalBytes) void this.save();
    if (upTo <= this.segmentsEndOffset) return;
    this.segmentsEndOffset = upTo;
    this.durability.request();
    this.#host.advanced();
  }

  flushed(): void {
    this.#host.advanced();
    if (!this.#busy) this.#advance();
  }

  /** Writes the indexes, the leader epoch checkpoint and a producer snapshot. */
  async save(failed?: (error: IoError) => void): Promise<void> {
    if (this.isResetting || !this.#files.exists) return;
    this.unsavedBytes = 0;
    await this.#files.save(this.#host.sidecars()).catch((error: IoError) => {
      failed?.(error);
      this.unsavedBytes++; // A clean shutdown then tries again.
      if (!isRetriable(error)) this.#directory.fail(error);
    });
  }

  #settle(): void {
    if (this.#drained.length === 0) return;
    if (this.durability.flushedOffset < this.segmentsEndOffset) this.durability.request();
    else for (const { resolve } of this.#drained.splice(0)) resolve();
  }

  /**
   * On a full disk, keeps the queue and retries until there is space (S8). Any other error fails the directory (S2).
   */
  #failed(error: IoError): void {
    if (this.#state === 'stopped') return;
    if (!isRetriable(error)) {
      this.#directory.fail(error);
      return;
    }
    const wasWritable = this.blocked === undefined;
    this.blocked = error;
    this.backlog.isBlocked = true;
    if (wasWritable) {
      this.#directory.logger.warn('cannot write to the log; retrying every second', {
        path: this.#files.path,
        ...errorFields(error),
      });
      this.#directory.blocked.set(this, this.#directory.clock.now());
      this.#host.diskFull();
    }
    for (const { reject } of this.#drained.splice(0)) reject(error);
    this.deferred.rejectWaiters(error);
    this.#directory.journal?.makeRoom();
    if (error.code === 'ENOSPC' && this.#isMetadataLog) this.#directory.metadataBallast?.release();
    if (error.code === 'EMFILE' || error.code === 'ENFILE') this.#directory.unflushedLogs.flushAll();
    const { clock, timers } = this.#directory;
    const deadline = (clock.now() + DISK_FULL_RETRY_MS) as ReturnType<typeof clock.now>;
    this.#retry = timers.at(deadline, () => {
      this.#retry = undefined;
      this.#advance();
    });
  }

  #unblock(): void {
    if (this.blocked === undefined) return;
    this.blocked = undefined;
    this.backlog.isBlocked = false;
    this.#directory.blocked.delete(this);
    this.#directory.logger.info('writes to the log have resumed', { path: this.#files.path });
  }
}
