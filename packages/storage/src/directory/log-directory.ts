import {
  type Clock,
  counted,
  type FileSystem,
  type FrameMemory,
  type Instant,
  type IoError,
  type Logger,
  type MemoryBudget,
  type Metrics,
  nodeSettings,
  type Offset,
  type PartStatus,
  type Slots,
  type StateStore,
  type StoppedParts,
  type Timers,
  type Yield,
} from '@moldau/core';
import { DirectoryBacklog } from '../append/backlog.ts';
import { Flusher } from '../append/flusher.ts';
import { UnflushedLogs } from '../append/unflushed-logs.ts';
import { Journal, type JournalOptions } from '../journal/journal.ts';
import { isRetriable } from '../log/is-retriable.ts';
import type { LogOwner } from '../log/log-owner.ts';
import { BatchCache } from '../read/batch-cache.ts';
import { readSlots } from '../read/cold-read.ts';
import { TimestampSearches } from '../read/timestamp-searches.ts';
import { DelayedRemovals } from '../segment/delayed-removals.ts';
import { LOOKUP_INDEXES, LoadedIndexes, TRANSACTION_INDEXES } from '../segment/loaded-indexes.ts';
import { OpenFiles } from '../segment/open-files.ts';
import { VerifiedRunsPool } from '../segment/verified-runs.ts';
import { MARKER_FILE, readMarker } from './directory-marker.ts';
import { DiskReserve } from './disk-reserve.ts';
import { DiskStall } from './disk-stall.ts';
import { CallLimit, limitedFiles, type SharedCalls } from './limited-files.ts';
import { MetadataBallast } from './metadata-ballast.ts';
import { ReplicaCheckpoints } from './replica-checkpoints.ts';
import { NAME_BYTES_MAX, ReplicaDirectories } from './replica-directories.ts';

/** The number of a directory's logs that are opened or closed concurrently. */
export const LOGS_AT_ONCE = 16;

interface CorruptLog {
  closeAndRename(path: string): Promise<void>;
  readonly owner: LogOwner<this>;
}

export interface LogDirectoryOptions {
  /** An absolute path. */
  readonly path: string;
  readonly files: FileSystem;
  readonly state: StateStore;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly stoppedParts: StoppedParts;
  readonly pause: Yield;
  /** The pool of network and read buffers in which appended or loaded batches may be stored. */
  readonly frames: FrameMemory;
  /** The pools that count the batches which wait for the disk. */
  readonly memory: Pick<MemoryBudget, 'writes' | 'replication'>;
  /** The size of the batch cache that all logs share. */
  readonly cacheBytesMax?: number | undefined;
  /** The maximum number of concurrent fdatasync calls. They occupy threads that reads also need. */
  readonly flushesMax?: number;
  /** Bytes appended between producer snapshots. This limits how much of a log is scanned after a crash. */
  readonly snapshotIntervalBytes?: number;
  /** The memory for the indexes of closed segments. */
  readonly indexBytesMax?: number;
  /** Reads of at least this size may be sent straight from the segment file with `sendfile`. If omitted, none are. */
  readonly regionBytesMin?: number | undefined;
  /**
   * The memory for tracking which file ranges have verified checksums, so that `sendfile` may send them. A range takes
   * 20 bytes and typically covers 64 KiB.
   */
  readonly verifiedRunsBytesMax?: number;
  /** The maximum number of idle segment files that stay open. */
  readonly idleFilesMax?: number | undefined;
  /** The maximum number of logs that keep a segment file open because no flush is due. */
  readonly unflushedLogsMax?: number | undefined;
  /** Awaited before a log gets compaction gaps, so that the node can lock out older versions that cannot read them. */
  readonly beforeGaps?: () => Promise<void>;
  /** Returns the current `producer.id.expiration.ms`, which can change at runtime. */
  readonly producerExpirationMs?: () => number;
  /** If false, each log flushes its own segments. An existing journal is still replayed. */
  readonly journal?: JournalOptions | false;
  /** The size of the file that keeps space for the metadata log in the home directory. If omitted, there is none. */
  readonly metadataBallastBytes?: number;
  /** Set for a home directory that shares the I/O threads with other directories. */
  readonly hasOthers?: boolean;
}

/** The calls that a directory besides the home directory has in flight. A node has 16 I/O threads. */
const CALLS_MAX = 6;
/** The calls that those directories have in flight together, beyond one each. So several hung disks leave threads too. */
const SHARED_CALLS_MAX = 8;
/** The calls that the home directory has in flight, if the node has other directories. */
const HOME_CALLS_MAX = 10;
const PRODUCER_EXPIRATION_MS = nodeSettings['producer.id.expiration.ms'].default;

/** The resources that all logs in one directory share. If the directory fails, all of its logs fail. */
export class LogDirectory {
  /** Undefined for the home directory, which has the state store and the metadata log. */
  readonly id: string | undefined;
  readonly path: string;
  readonly files: FileSystem;
  readonly checkpoints: ReplicaCheckpoints;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly stoppedParts: StoppedParts;
  readonly pause: Yield;
  readonly frames: FrameMemory;
  readonly cache: BatchCache;
  readonly regionBytesMin: number | undefined;
  readonly flusher: Flusher;
  readonly journal: Journal | undefined;
  readonly openFiles: OpenFiles;
  readonly unflushedLogs: UnflushedLogs;
  readonly loadedIndexes: LoadedIndexes;
  readonly loadedTransactionIndexes: LoadedIndexes;
  readonly snapshotIntervalBytes: number;
  readonly reserve: DiskReserve;
  readonly metadataBallast: MetadataBallast | undefined;
  readonly readSlots: Slots;
  readonly searches: TimestampSearches;
  readonly replicas: ReplicaDirectories;
  readonly removals: DelayedRemovals;
  readonly beforeGaps: () => Promise<void>;
  readonly producerExpirationMs: () => number;
  readonly backlog: DirectoryBacklog;
  /** The number of logs in this directory. */
  replicaCount = 0;
  /** The writers that wait for disk space, and since when, oldest first. */
  readonly blocked = new Map<{ readonly blocked?: IoError | undefined }, Instant>();
  /** Called when the directory fails. The `LogManager` sets it to a function that takes every log offline. */
  onFailure: (error: IoError) => void = () => {};
  readonly stall: DiskStall;
  /** Undefined if the node has only this directory. */
  readonly #calls: CallLimit | undefined;
  readonly #callsOfOthers: SharedCalls = { available: SHARED_CALLS_MAX };
  readonly #writerStatus: PartStatus;
  #failure: IoError | undefined;
  #isClosed = false;
  #lastRetiredAt = 0;

  /** `other` is given for every directory except the home directory, whose memory budgets they all share (O14). */
  constructor(options: LogDirectoryOptions, other?: { readonly id: string; readonly home: LogDirectory }) {
    const home = other?.home;
    if (home) this.#calls = new CallLimit(CALLS_MAX, options.clock, (error) => this.fail(error), home.#callsOfOthers);
    else if (options.hasOthers) this.#calls = new CallLimit(HOME_CALLS_MAX, options.clock, () => {});
    const limited = this.#calls ? limitedFiles(options.files, this.#calls) : options.files;
    const files = home ? this.#guarded(limited) : limited;
    this.stall = new DiskStall(options.stoppedParts.track('disk', options.path));
    this.id = other?.id;
    this.path = options.path;
    this.files = files;
    const stamp = other && { id: other.id, home: other.home.checkpoints, failure: () => this.#failure };
    this.checkpoints = new ReplicaCheckpoints(options.state, stamp);
    this.replicas = new ReplicaDirectories(files, options.path, home?.replicas.leaving);
    this.removals = new DelayedRemovals({ ...options, files });
    this.clock = options.clock;
    this.timers = options.timers;
    this.logger = options.logger;
    this.metrics = options.metrics;
    this.stoppedParts = options.stoppedParts;
    this.#writerStatus = options.stoppedParts.track('log writer', options.path);
    this.pause = options.pause;
    const { cacheBytesMax = 32 * 1024 * 1024 } = options;
    this.readSlots = readSlots(cacheBytesMax, options.metrics);
    this.searches = new TimestampSearches(options, cacheBytesMax);
    this.frames = options.frames;
    this.regionBytesMin = options.regionBytesMin;
    this.reserve = new DiskReserve(files, options.path);
    const ballastBytes = home ? undefined : options.metadataBallastBytes;
    this.metadataBallast = ballastBytes === undefined ? undefined : new MetadataBallast(this, ballastBytes);
    this.cache = home?.cache ?? new BatchCache(cacheBytesMax, options.frames);
    this.backlog = new DirectoryBacklog(options, this.blocked, home?.backlog);
    this.flusher = new Flusher(
      options,
      home ? CALLS_MAX / 2 : (options.flushesMax ?? (this.#calls ? HOME_CALLS_MAX / 2 : 8)),
    );
    this.journal = options.journal === false ? undefined : new Journal(this, options.journal ?? {});
    this.snapshotIntervalBytes = options.snapshotIntervalBytes ?? 64 * 1024 * 1024;
    this.openFiles = home?.openFiles.sharedWith(files) ?? openFilesOf(options);
    this.unflushedLogs = home?.unflushedLogs ?? new UnflushedLogs(options.unflushedLogsMax ?? 4096);
    this.producerExpirationMs = options.producerExpirationMs ?? (() => PRODUCER_EXPIRATION_MS);
    this.beforeGaps = options.beforeGaps ?? (() => Promise.resolve());
    const indexBytesMax = options.indexBytesMax ?? 32 * 1024 * 1024;
    this.loadedIndexes = home?.loadedIndexes ?? new LoadedIndexes(LOOKUP_INDEXES, indexBytesMax);
    this.loadedTransactionIndexes =
      home?.loadedTransactionIndexes ?? new LoadedIndexes(TRANSACTION_INDEXES, indexBytesMax);
  }

  /**
   * The file system of a directory besides the home directory. `makeDirectory` also creates missing parents, so after an
   * unmount it would succeed below the mount point, where the returning disk hides all that follows.
   */
  #guarded(files: FileSystem): FileSystem {
    const makeDirectory = async (path: string) => {
      await this.checkMounted();
      await files.makeDirectory(path);
      await this.checkMounted();
    };
    return { ...files, makeDirectory };
  }

  /** Rejects unless the directory's marker is at its path. Unless a retry may succeed, the directory then fails. */
  async checkMounted(): Promise<void> {
    const { files, path, id } = this;
    try {
      if (id !== undefined && (await readMarker(files, path))?.id !== id)
        throw { code: 'ENOENT', message: `${path}/${MARKER_FILE} is gone; the disk was unmounted or emptied` };
    } catch (error) {
      if (!isRetriable(error as IoError)) this.fail(error as IoError);
      throw error;
    }
  }

  /** When the oldest running flush, limited call or wait for disk space began. Used to detect a stalled disk (L3). */
  get flushingSince(): Instant | undefined {
    const [fullSince] = this.blocked.values();
    return oldest([fullSince, this.#busySince]);
  }

  /** Like `flushingSince`, without the waits for disk space. */
  get #busySince(): Instant | undefined {
    return oldest([this.flusher, this.journal, this.#calls].map((each) => each?.busySince));
  }

  /** Call it about once a second. */
  watchForStall(): void {
    if (this.#failure === undefined) this.stall.observe(this.#busySince, this.clock.now());
  }

  /** Reports a stall until the directory's `recovery` has ended. */
  watchRecovery(recovery: Promise<void>): Promise<void> {
    return this.stall.watchStart(this, () => this.#busySince, recovery);
  }

  /** Call it about once a second. Reports the logs whose writes, flushes or retention wait for space or descriptors. */
  reportBlockedLogs(): void {
    const [first] = this.blocked.keys();
    if (first === undefined) this.#writerStatus.resumed();
    else
      this.#writerStatus.stopped(`${counted(this.blocked.size, 'log')} cannot be written: ${first.blocked?.message}`);
  }

  /** A unique path with this suffix for a replica's directory. A long topic name is shortened to fit. */
  retiredPath(path: string, why: 'delete' | 'stray' | 'future'): string {
    const name = path.slice(path.lastIndexOf('/') + 1);
    const partition = name.lastIndexOf('-');
    this.#lastRetiredAt = Math.max(this.#lastRetiredAt + 1, this.clock.wall());
    const suffix = `${name.slice(partition)}.${this.#lastRetiredAt}-${why}`;
    return `${this.path}/${name.slice(0, Math.min(partition, NAME_BYTES_MAX - suffix.length))}${suffix}`;
  }

  /**
   * Renames a corrupt log's directory to `-stray`. The next startup reports the replica as lost, so that it leaves the
   * ISR and ELR and is re-replicated.
   */
  quarantine(log: CorruptLog, path: string, error: IoError, offset: Offset): void {
    this.logger.error('log is corrupt; quarantining its directory so that it is re-replicated', { path, offset });
    log.closeAndRename(this.retiredPath(path, 'stray')).then(
      () => log.owner.onFailed?.(log, error),
      (failure: IoError) => this.fail(failure),
    );
  }

  get failure(): IoError | undefined {
    return this.#failure;
  }

  /**
   * Takes the directory offline. After a failed write or flush the disk's contents are unknown, and a retry can succeed
   * although the data is lost (S2). So nothing in this directory is acknowledged after the first failure.
   */
  fail(error: IoError): void {
    if (this.#failure !== undefined || this.#isClosed) return;
    this.#failure = error;
    this.stall.clear();
    this.logger.error('log directory failed; its replicas are offline until the node is restarted', {
      directory: this.path,
      code: error.code,
      reason: error.message,
    });
    this.#writerStatus.clear();
    this.removals.close();
    this.onFailure(error);
  }

  /** Called when the logs are closed. Unfinished work, such as a deletion, may then fail, which says nothing about the disk. */
  markClosed(): void {
    this.#isClosed = true;
  }
}

function oldest(times: readonly (Instant | undefined)[]): Instant | undefined {
  return times.reduce((first, next) => (first === undefined || (next !== undefined && next < first) ? next : first));
}

function openFilesOf(options: LogDirectoryOptions): OpenFiles {
  const { files, clock, regionBytesMin, verifiedRunsBytesMax = 4 * 1024 * 1024, idleFilesMax = 500 } = options;
  return new OpenFiles(files, idleFilesMax, new VerifiedRunsPool(clock, regionBytesMin, verifiedRunsBytesMax));
}
