import {
  type Clock,
  errorFields,
  type FileHandle,
  type FileSystem,
  type Instant,
  type IoError,
  type Logger,
  type Metrics,
  mapConcurrently,
  type Offset,
  type PartStatus,
  type StoppedParts,
  type Yield,
} from '@moldau/core';
import type { DiskReserve } from '../directory/disk-reserve.ts';
import { isRetriable } from '../log/is-retriable.ts';
import { Ballast, BLOCK_BYTES } from './ballast.ts';
import {
  COMMIT_BYTES_MAX,
  CommitBuilder,
  ENTRY_HEADER_BYTES,
  journalFileName,
  KEPT_BUFFER_BYTES,
  PADDING,
} from './journal-format.ts';

export interface JournalOptions {
  /**
   * A log that has more unflushed bytes than this flushes its own segment, so that they are not written twice. It is
   * also the size at which a log writes its deferred batches.
   */
  readonly logBytesMax?: number;
  /** How long a log may defer the write of batches that the journal has. */
  readonly deferMs?: number;
  /** The size at which a journal file is trimmed. By default it depends on the number of logs in the file. */
  readonly fileBytes?: number;
  /** How many zeros a small commit writes ahead when it extends the file. It can only lower the default. */
  readonly paddingBytes?: number;
  /** The age at which a journal file is trimmed. */
  readonly fileMs?: number;
  /** The number of logs that may rely on the journal at once. Each keeps a segment file open until it is flushed. */
  readonly logsMax?: number | undefined;
  /** Raises `logsMax` to the number of file descriptors that nothing else needs at present. */
  readonly spareDescriptors?: () => number;
  /** Awaited before the first journal file is created, so that the node can lock out versions that would ignore it. */
  readonly beforeFirstFile?: () => Promise<void>;
}

/** A log that has entries in the journal. */
export interface JournalMember {
  /** Called when an entry is durable. */
  committed(write: JournaledWrite): void;
  /** Called if an entry could not be written. The log must then flush its segments itself. */
  notCommitted(write: JournaledWrite): void;
  /** Resolves when the log's entries so far are flushed in its segments. Rejects if the log stops, or the disk is full. */
  flushEntries(): Promise<void>;
  /** Starts the log's deferred write now, even if it has just failed. */
  retryDeferred(): void;
}

/** A write to a segment file, completed or deferred. */
export interface JournaledWrite {
  readonly member: JournalMember;
  readonly tag: number;
  readonly segment: Offset;
  readonly position: number;
  readonly bytes: number;
  /** The offset after the write, and the generation of its log. The journal only passes them back. */
  readonly upTo: Offset;
  readonly generation: number;
}

/** The parts of `LogDirectory` that the journal uses. */
interface JournalHost {
  readonly path: string;
  readonly files: FileSystem;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly stoppedParts: StoppedParts;
  readonly pause: Yield;
  readonly reserve: DiskReserve;
  readonly failure: IoError | undefined;
  fail(error: IoError): void;
}

interface JournalFile {
  readonly number: number;
  readonly path: string;
  readonly createdAt: Instant;
  handle: FileHandle | undefined;
  /** The end of the last commit, and that of the zeros behind it. */
  bytes: number;
  paddedTo: number;
}

/** The entries that share one write and one flush. */
interface Commit {
  builder: CommitBuilder;
  writes: JournaledWrite[];
}

const KiB = 1024;
const MiB = 1024 * KiB;
/** Trimming a file flushes each of its logs. The file grows with their number, so the flushes for each MiB do not. */
const FILE_BYTES_PER_LOG = 256 * KiB;
/** Commits wait for the disk behind a trim, so it must be short. That of 64 MiB slowed them for 200 ms. */
const FILE_BYTES_MIN = 8 * MiB;
const FILE_BYTES_MAX = 256 * MiB;
/** A commit is padded only if this many of its size fit into the zeros, which would otherwise cost more than they save. */
const COMMITS_PER_PADDING = 8;
/** Trimming uses few of the flusher's slots, because acknowledgements wait for the others. */
const TRIM_FLUSHES_MAX = 2;
/** The journal is trimmed at once when connections have taken this many of the spare descriptors that its logs use. */
const EXCESS_LOGS_MAX = 1024;
/** The journal leaves this much of the disk to the logs, in addition to twice its own size. */
const FREE_BYTES_MIN = 64 * MiB;
/** After a failed write, the logs flush their own segments for this long. */
const SUSPENDED_MS = 5000;
const WARNING_INTERVAL_MS = 60_000;
const UNWRITTEN: IoError = { code: 'ENOSPC', message: 'a log has no space for batches that only the journal has' };

/**
 * Makes small writes to many logs durable with one flush (S14). A log copies its batches here, usually before
 * it writes them to its segment. A journal file is removed once those segments are written and flushed. After a crash,
 * `replayJournal` writes the copies to the segments.
 */
export class Journal {
  readonly logBytesMax: number;
  readonly deferMs: number;
  readonly ballast: Ballast;
  /** When the running commit started. A commit that hangs indicates a stalled disk (L3). */
  busySince: Instant | undefined;
  readonly #host: JournalHost;
  readonly #options: JournalOptions;
  readonly #status: PartStatus;
  #next: Commit = { builder: new CommitBuilder(), writes: [] };
  #running: Commit = { builder: new CommitBuilder(), writes: [] };
  /** Set from the first entry until no commit is running or waiting. */
  #isBusy = false;
  #onIdle: (() => void)[] = [];
  #file: JournalFile | undefined;
  /** The files that get no more entries, oldest first. */
  readonly #closed: JournalFile[] = [];
  #lastNumber = 0;
  /** The bytes that were added since the last tick, and between it and the one before. They include all deferred batches. */
  #bytesSinceTick = 0;
  #bytesBeforeTick = 0;
  #hasLockedOut = false;
  /** The logs whose segments may lack batches that the journal has, and the last file with such batches. */
  readonly #members = new Map<JournalMember, JournalFile | 'waiting'>();
  #trimming: Promise<void> | undefined;
  #suspendedUntil = Number.NEGATIVE_INFINITY;
  #isStopped = false;
  /** The limit that last kept a write out of the journal, until it is logged. */
  #bypassedFor: string | undefined;
  #warnedAt = Number.NEGATIVE_INFINITY;

  constructor(host: JournalHost, options: JournalOptions) {
    this.#host = host;
    this.#status = host.stoppedParts.track('journal', host.path);
    this.#options = options;
    this.logBytesMax = options.logBytesMax ?? 256 * KiB;
    this.deferMs = options.deferMs ?? 250;
    this.ballast = new Ballast(host);
  }

  /** Whether logs are sharing flushes at present. */
  get isActive(): boolean {
    return this.#isBusy || this.#file !== undefined;
  }

  /** The size of the commits in the journal's files. */
  get bytes(): number {
    return this.#closed.reduce((sum, { bytes }) => sum + bytes, this.#file?.bytes ?? 0);
  }

  /** Copies the batches of a write into the next commit. Returns false if the log must flush them itself. */
  add(write: JournaledWrite, batches: readonly Buffer[]): boolean {
    const { builder, writes } = this.#next;
    const bytes = ENTRY_HEADER_BYTES + write.bytes;
    if (!this.#hasRoom(write.member, bytes) || this.#host.reserve.take(bytes, this) !== undefined) return false;
    builder.add(write.tag, write.segment, write.position, batches, write.bytes);
    writes.push(write);
    this.#bytesSinceTick += bytes;
    if (!this.#members.has(write.member)) this.#members.set(write.member, 'waiting');
    if (!this.#isBusy) {
      this.#isBusy = true;
      // The other partitions of a request complete their writes in the same turn of the event loop.
      void this.#host.pause().then(() => this.#commit());
    }
    return true;
  }

  /** Call it about once a second. `isScarce` means that logs are waiting for disk space or file descriptors. */
  tick(isScarce: boolean): void {
    const now = this.#host.clock.now();
    isScarce ||= this.#members.size > this.#logsMax + EXCESS_LOGS_MAX;
    if (isScarce) this.#suspendedUntil = now + SUSPENDED_MS;
    if (this.#bypassedFor !== undefined && now - this.#warnedAt >= WARNING_INTERVAL_MS) {
      const fields = { reason: this.#bypassedFor };
      this.#host.logger.warn('some partitions cannot use the journal, and are flushed separately', fields);
      this.#warnedAt = now;
    }
    this.#bypassedFor = undefined;
    if (!this.#isSuspended && this.#closed.length === 0) this.#status.resumed();
    if (isScarce) this.makeRoom();
    else if (!this.isActive && this.#closed.length === 0) void this.ballast.release();
    if (this.#bytesSinceTick < KEPT_BUFFER_BYTES)
      for (const { builder } of [this.#next, this.#running]) builder.shrink();
    this.#bytesBeforeTick = this.#bytesSinceTick;
    this.#bytesSinceTick = 0;
    if (this.#isBusy) return;
    this.#closeFileIfDue();
    this.#trim();
  }

  /** Gives the space of the ballast to the deferred writes at once, before the program that filled the disk takes it. */
  makeRoom(): void {
    if (!this.ballast.exists) return;
    this.#suspendedUntil = this.#host.clock.now() + SUSPENDED_MS;
    this.#host.reserve.refresh(); // The reserve then keeps other writes out of that space.
    void this.ballast.release().then(() => {
      if (!this.ballast.exists) for (const member of this.#members.keys()) member.retryDeferred();
    });
  }

  /** Stops accepting entries and trimming. Resolves when the accepted entries are committed and the file is closed. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#status.clear();
    await this.ballast.release();
    if (this.#isBusy) await new Promise<void>((resolve) => this.#onIdle.push(resolve));
    this.#closeFile();
    await this.#trimming;
    for (const file of this.#closed) await closeHandle(file);
  }

  /** Removes all files durably. Call it after `stop`, when every log has flushed its segments. */
  async remove(): Promise<void> {
    if (this.#lastNumber === 0) return;
    for (const { path } of this.#closed.splice(0)) await this.#host.files.remove(path);
    await this.#host.files.syncDirectory(this.#host.path);
  }

  #hasRoom(member: JournalMember, bytes: number): boolean {
    if (this.#isStopped || this.#next.builder.bytes + bytes > COMMIT_BYTES_MAX) return false;
    const limit = this.#limitReached(member);
    if (limit !== undefined) this.#bypassedFor = limit;
    return limit === undefined && !this.#isSuspended;
  }

  #limitReached(member: JournalMember): string | undefined {
    if (!this.#members.has(member) && this.#members.size >= this.#logsMax)
      return 'too many partitions are active for the limit on open files; raise ulimit -n';
    // The journal stops growing, so that the replay after a crash stays short.
    if (this.#closed.length > 1) return 'the disk flushes segments more slowly than the journal grows';
    return this.#host.reserve.availableBytes < FREE_BYTES_MIN ? 'the disk is nearly full' : undefined;
  }

  get #logsMax(): number {
    const { logsMax = 4096, spareDescriptors } = this.#options;
    return Math.max(logsMax, spareDescriptors?.() ?? 0);
  }

  get #isSuspended(): boolean {
    if (this.#suspendedUntil === Number.NEGATIVE_INFINITY) return false;
    if (this.#host.clock.now() >= this.#suspendedUntil) this.#suspendedUntil = Number.NEGATIVE_INFINITY;
    return this.#suspendedUntil !== Number.NEGATIVE_INFINITY;
  }

  /** Commits run one at a time, so only the last commit of a file can be torn. */
  #commit(): void {
    if (this.#next.writes.length === 0 || this.#host.failure !== undefined) {
      this.#isBusy = false;
      for (const resolve of this.#onIdle.splice(0)) resolve();
      return;
    }
    this.busySince = this.#host.clock.now();
    if (this.#file !== undefined) this.#write(this.#file);
    else
      this.#createFile().then(
        (file) => this.#write(file),
        (error: IoError) => {
          for (const { member } of this.#takeNext().writes)
            if (this.#members.get(member) === 'waiting') this.#members.delete(member);
          this.#failed(error);
        },
      );
  }

  #takeNext(): Commit {
    [this.#running, this.#next] = [this.#next, this.#running];
    return this.#running;
  }

  #write(file: JournalFile): void {
    const { builder, writes } = this.#takeNext();
    for (const { member } of writes) this.#members.set(member, file);
    const position = file.bytes;
    const commit = builder.seal({ file: file.number, position });
    const handle = file.handle!;
    file.bytes += commit.length;
    handle.writev(this.#withPadding(commit, file), position, (error) => {
      if (error) return this.#failed(error);
      handle.fdatasync((error) => {
        if (error) this.#host.fail(error);
        this.#host.metrics.duration('log_flush_ms', this.#host.clock.now() - this.busySince!);
        if (this.#host.failure === undefined) for (const write of writes) write.member.committed(write);
        this.#finished();
      });
    });
  }

  /**
   * A small commit that extends the file writes zeros for the next ones to overwrite. Their flushes then change neither
   * the file's size nor its blocks, so the file system has no metadata to write.
   */
  #withPadding(commit: Buffer, file: JournalFile): Buffer[] {
    if (file.bytes <= file.paddedTo) return [commit];
    const zeros = PADDING.subarray(0, this.#options.paddingBytes);
    if (commit.length * COMMITS_PER_PADDING > zeros.length) return [commit];
    file.paddedTo = file.bytes + zeros.length;
    return [commit, zeros];
  }

  /** Handles a failure to create or write a file. The logs still have the batches, so a full disk loses nothing. */
  #failed(error: IoError): void {
    if (isRetriable(error)) {
      this.#host.logger.warn('cannot write to the journal; each log is flushed separately for now', errorFields(error));
      this.#status.stopped(error);
      this.#suspendedUntil = this.#host.clock.now() + SUSPENDED_MS;
      for (const write of this.#running.writes) write.member.notCommitted(write);
    } else this.#host.fail(error);
    this.#closeFile(); // Replay ends at a partial commit, so no other may follow it.
    this.#finished();
  }

  #finished(): void {
    this.busySince = undefined;
    this.#running.builder.clear();
    this.#running.writes = [];
    if (!this.#isStopped && !this.#isSuspended && this.#host.failure === undefined)
      this.ballast.growTo(this.#bytesBeforeTick + this.#bytesSinceTick + this.#members.size * BLOCK_BYTES);
    this.#closeFileIfDue();
    this.#trim();
    this.#commit();
  }

  async #createFile(): Promise<JournalFile> {
    const { files, path: directory, clock } = this.#host;
    if (!this.#hasLockedOut) await this.#options.beforeFirstFile?.();
    this.#hasLockedOut = true;
    const number = Math.max(this.#lastNumber + 1, Math.floor(clock.wall()));
    this.#lastNumber = number;
    const path = `${directory}/${journalFileName(number)}`;
    const file: JournalFile = { number, path, createdAt: clock.now(), handle: undefined, bytes: 0, paddedTo: 0 };
    this.#file = file;
    file.handle = await files.open(path, 'write');
    await files.syncDirectory(directory);
    return file;
  }

  #closeFileIfDue(): void {
    const file = this.#file;
    if (file === undefined) return;
    const byLogs = Math.min(Math.max(this.#members.size * FILE_BYTES_PER_LOG, FILE_BYTES_MIN), FILE_BYTES_MAX);
    const { fileBytes = byLogs, fileMs = 60_000 } = this.#options;
    const isTooLarge = file.bytes >= Math.min(fileBytes, (this.#host.reserve.availableBytes - FREE_BYTES_MIN) / 2);
    if (isTooLarge || this.#host.clock.now() - file.createdAt >= fileMs || this.#isSuspended) this.#closeFile();
  }

  #closeFile(): void {
    if (this.#file !== undefined) this.#closed.push(this.#file);
    this.#file = undefined;
  }

  #trim(): void {
    if (this.#trimming !== undefined || this.#closed.length === 0 || !this.#mayTrim) return;
    this.#trimming = this.#trimOldest().then(
      () => {
        this.#trimming = undefined;
        if (!this.#isSuspended) this.#status.resumed();
        this.#trim();
      },
      (error: IoError) => {
        this.#trimming = undefined; // The next tick tries again.
        if (!isRetriable(error)) this.#host.fail(error);
        else if (this.#mayTrim) this.#status.stopped(error);
      },
    );
  }

  /** After a failure or during a shutdown, a log can stop with unflushed segments. It then still needs its entries. */
  get #mayTrim(): boolean {
    return !this.#isStopped && this.#host.failure === undefined;
  }

  /** Flushes the segments of every log that may have entries in the oldest file, and then removes that file. */
  async #trimOldest(): Promise<void> {
    const file = this.#closed[0]!;
    await closeHandle(file);
    let isIncomplete = false;
    const flushMember = async ([member, lastFile]: [JournalMember, JournalFile | 'waiting']) => {
      if (!this.#mayTrim) return;
      // While trimming is allowed, a log stops only because it was deleted or quarantined.
      const error = await member.flushEntries().catch((error: IoError) => error);
      if (error && isRetriable(error)) isIncomplete = true;
      else if (lastFile === file && this.#members.get(member) === file) this.#members.delete(member);
    };
    await mapConcurrently([...this.#members], TRIM_FLUSHES_MAX, flushMember);
    if (!this.#mayTrim) return;
    if (isIncomplete) throw UNWRITTEN;
    await this.#host.files.remove(file.path);
    this.#closed.shift();
  }
}

/** Errors are ignored, because all writes that matter have been flushed. */
async function closeHandle(file: JournalFile): Promise<void> {
  const { handle } = file;
  file.handle = undefined;
  await handle?.close().catch(() => {});
}
