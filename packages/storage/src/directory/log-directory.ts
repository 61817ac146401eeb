import type {
  Clock,
  FileSystem,
  FrameMemory,
  Instant,
  IoError,
  Logger,
  Metrics,
  Offset,
  StateStore,
  Timers,
  Yield,
} from '@moldau/core';
import { Flusher } from '../append/flusher.ts';
import { BatchCache } from '../read/batch-cache.ts';
import { TimestampSearches } from '../read/timestamp-searches.ts';
import { DelayedRemovals } from '../segment/delayed-removals.ts';
import { ABORTED, LoadedIndexes, PLACES } from '../segment/loaded-indexes.ts';
import { OpenFiles } from '../segment/open-files.ts';
import { SoundRunsPool } from '../segment/sound-runs.ts';
import { DiskRoom } from './disk-room.ts';
import { NAME_BYTES_MAX, ReplicaDirectories } from './replica-directories.ts';
import { ReplicaRows } from './replica-rows.ts';

interface DamagedLog {
  moveAway(path: string): Promise<void>;
  onFailed(log: this, error: IoError): void;
}

export interface LogDirectoryOptions {
  /** Absolute path. */
  readonly path: string;
  readonly files: FileSystem;
  readonly state: StateStore;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly pause: Yield;
  /** Batches that are appended or loaded may lie in it. */
  readonly frames: FrameMemory;
  /** Memory for the newest batches of all logs. */
  readonly cacheBytesMax?: number | undefined;
  /** fdatasyncs in flight at once: they occupy threads that reads need too. */
  readonly flushesMax?: number;
  /** After a crash at most so much of a log is read again to rebuild what stands beside it. */
  readonly snapshotIntervalBytes?: number;
  /** Memory for the indexes of segments that no longer grow. */
  readonly indexBytesMax?: number;
  /** Consumers get so much and more as a region of a file. Left out: they never get one. */
  readonly regionBytesMin?: number | undefined;
  /** Memory for what is known to be sound in the files: 20 bytes for each run, which has 64 KiB as a rule. */
  readonly soundRunsBytesMax?: number;
  /** Files kept open though nobody uses them at the moment. */
  readonly idleFilesMax?: number | undefined;
  /** Awaited before a log may have gaps: versions that cannot read it must hear of that. */
  readonly beforeGaps?: () => Promise<void>;
}

/** What all logs in one directory share: its files, its memory, its flusher, and its fate. */
export class LogDirectory {
  readonly path: string;
  readonly files: FileSystem;
  readonly rows: ReplicaRows;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger: Logger;
  readonly pause: Yield;
  readonly frames: FrameMemory;
  readonly cache: BatchCache;
  readonly flusher: Flusher;
  readonly openFiles: OpenFiles;
  readonly loadedIndexes: LoadedIndexes;
  readonly loadedAborted: LoadedIndexes;
  readonly snapshotIntervalBytes: number;
  readonly room: DiskRoom;
  readonly searches: TimestampSearches;
  readonly replicas: ReplicaDirectories;
  readonly removals: DelayedRemovals;
  readonly beforeGaps: () => Promise<void>;
  /** Of batches that wait for the disk, and are nowhere but in memory. */
  queuedBytes = 0;
  /** Who waits for room on the disk, and since when; the longest first. */
  readonly blocked = new Map<object, Instant>();
  /** Set by the LogManager, who tells the logs. */
  onFailure: (error: IoError) => void = () => {};
  #failure: IoError | undefined;
  #lastAside = 0;

  constructor(options: LogDirectoryOptions) {
    this.path = options.path;
    this.files = options.files;
    this.rows = new ReplicaRows(options.state);
    this.replicas = new ReplicaDirectories(options.files, options.path);
    this.removals = new DelayedRemovals(options);
    this.clock = options.clock;
    this.timers = options.timers;
    this.logger = options.logger;
    this.pause = options.pause;
    this.searches = new TimestampSearches(options.pause);
    this.frames = options.frames;
    this.room = new DiskRoom(options.files, options.path);
    this.cache = new BatchCache(options.cacheBytesMax ?? 32 * 1024 * 1024, options.frames);
    this.flusher = new Flusher(options, options.flushesMax ?? 8);
    this.snapshotIntervalBytes = options.snapshotIntervalBytes ?? 64 * 1024 * 1024;
    const soundRuns = new SoundRunsPool(
      options.clock,
      options.regionBytesMin,
      options.soundRunsBytesMax ?? 4 * 1024 * 1024,
    );
    this.openFiles = new OpenFiles(options.files, options.idleFilesMax ?? 500, soundRuns);
    this.beforeGaps = options.beforeGaps ?? (() => Promise.resolve());
    const indexBytesMax = options.indexBytesMax ?? 32 * 1024 * 1024;
    this.loadedIndexes = new LoadedIndexes(PLACES, indexBytesMax);
    this.loadedAborted = new LoadedIndexes(ABORTED, indexBytesMax);
  }

  /** Where the directory of a replica goes when it has to leave; its topic's name may be as long as names can be. */
  pathAside(path: string, why: 'delete' | 'stray'): string {
    const name = path.slice(path.lastIndexOf('/') + 1);
    const partition = name.lastIndexOf('-');
    this.#lastAside = Math.max(this.#lastAside + 1, this.clock.wall());
    const suffix = `${name.slice(partition)}.${this.#lastAside}-${why}`;
    return `${this.path}/${name.slice(0, Math.min(partition, NAME_BYTES_MAX - suffix.length))}${suffix}`;
  }

  /**
   * The directory of a damaged log leaves its place: the next start reports the replica as lost, so that it gives up its seat and
   * copies the partition again.
   */
  setAside(log: DamagedLog, path: string, error: IoError, offset: Offset): void {
    this.logger.error('log damaged; set aside', { path, offset });
    log.moveAway(this.pathAside(path, 'stray')).then(
      () => log.onFailed(log, error),
      (failure: IoError) => this.fail(failure),
    );
  }

  get failure(): IoError | undefined {
    return this.#failure;
  }

  /**
   * After a failed write or flush nobody knows what the disk holds, and asking again may answer yes though the data is
   * gone (S2). So the first failure is the last: nothing in this directory is acknowledged from here on.
   */
  fail(error: IoError): void {
    if (this.#failure !== undefined) return;
    this.#failure = error;
    this.logger.error('log directory failed; its replicas are offline until the node is restarted', {
      directory: this.path,
      code: error.code,
      reason: error.message,
    });
    this.onFailure(error);
  }
}
