import { type DiskSpace, type IoError, ReplicaMap, type TopicId } from '@moldau/core';
import type { Log } from '../log/log.ts';
import type { ReplicaMove } from '../move/replica-move.ts';
import { type MoveOptions, ReplicaMoves } from '../move/replica-moves.ts';
import type { AttachedDirectory } from './attach-directories.ts';
import { STALL_MS } from './disk-stall.ts';
import { LogDirectory, type LogDirectoryOptions } from './log-directory.ts';
import type { Replica } from './replica-directories.ts';

export interface DirectorySetOptions extends Pick<MoveOptions, 'bytesPerSecondMax' | 'stoppedParts'> {
  readonly attached: readonly AttachedDirectory[];
  /** False if the home directory is meant for the metadata log alone. */
  readonly isHomeForReplicas: boolean;
  /** Whether the controller can handle offline replicas. Until it can, all replicas stay in the home directory. */
  readonly isEnabled: () => boolean;
  /** Whether `cordoned.log.dirs` names the directory at present. */
  readonly isCordoned: (path: string) => boolean;
  /** The present value of `balancer.disk.max.percent`. */
  readonly diskMaxPercent: () => number;
}

/**
 * Why a broker creates a replica. It never knows the size that the replica will have. The balancer does, and starts only
 * the copies that fit into each of `forNextMove` together (O5). An operator may start any number at once.
 */
export type ReplicaOrigin = 'new' | 'reassignment' | 'balancer';

/** A replica whose log directory has failed or is missing. Its data may return with the disk (O12). */
export interface OfflineReplica extends Replica {
  readonly directory: LogDirectory;
}

/** What the set needs from the `LogManager`. */
interface LogSource extends Pick<MoveOptions, 'isCleaning'> {
  get(topicId: TopicId, partition: number): Log | undefined;
}

/** Stands in for the free space of a file system that does not report it. */
const UNKNOWN_FREE_BYTES = 2 ** 40;
/** The balancer's copies are spread over the directories that lack at most this share of the most free space. */
const SPACE_TOLERANCE = 0.1;

/** The log directories of a node that has more than one: the placement of replicas, failures and moves. */
export class DirectorySet {
  readonly home: LogDirectory;
  readonly others: readonly LogDirectory[];
  readonly all: readonly LogDirectory[];
  /** The directories that are meant for the replicas of topics. */
  readonly forReplicas: readonly LogDirectory[];
  readonly offline = new ReplicaMap<OfflineReplica>();
  readonly moves: ReplicaMoves;
  /** Called when a directory has failed, and its replicas are in `offline`. */
  onFailure: () => void = () => {};
  readonly #options: DirectorySetOptions & LogSource;
  readonly #probing = new Set<LogDirectory>();
  /** How many replicas of reassignments each directory has received since the last probe. */
  readonly #justReassigned = new Map<LogDirectory, number>();

  constructor(home: LogDirectory, shared: LogDirectoryOptions, options: DirectorySetOptions & LogSource) {
    this.#options = options;
    this.home = home;
    this.others = options.attached.map(({ id, path }) => new LogDirectory({ ...shared, path }, { id, home }));
    this.all = [home, ...this.others];
    this.forReplicas = options.isHomeForReplicas ? this.all : this.others;
    for (const { backlog } of this.forReplicas) backlog.isOneOfSeveral = this.forReplicas.length > 1;
    this.moves = new ReplicaMoves({ ...options, clock: home.clock, timers: home.timers });
    // Any of them may be on the disk of the metadata log.
    for (const directory of this.others) directory.reserve.reservedFor = this;
  }

  get isEnabled(): boolean {
    return this.#options.isEnabled();
  }

  /** The directories that clients see. A home directory for the metadata log is among them only if it has replicas. */
  get visible(): readonly LogDirectory[] {
    return this.home.replicaCount > 1 ? this.all : this.forReplicas;
  }

  /** Whether a directory that is meant for replicas still works. */
  get isUsable(): boolean {
    return this.forReplicas.some(({ failure }) => failure === undefined);
  }

  /** The space of the working directories for replicas together, or undefined if that of one is unknown. */
  get space(): DiskSpace | undefined {
    let [total, usable] = [0, 0];
    for (const { reserve, failure } of this.forReplicas) {
      if (failure !== undefined) continue;
      if (reserve.space === undefined) return undefined;
      total += reserve.space.total;
      usable += reserve.space.usable;
    }
    return { total, usable };
  }

  isCordoned({ path }: LogDirectory): boolean {
    return this.#options.isCordoned(path);
  }

  /** The directories that can get a new replica. One that is cordoned or stalled does so only if no other works. */
  get open(): readonly LogDirectory[] {
    const online = this.isEnabled ? this.forReplicas.filter(({ failure }) => failure === undefined) : [];
    const now = this.home.clock.now();
    const isStalled = ({ flushingSince = now }: LogDirectory) => now - flushingSince > STALL_MS;
    const open = online.filter((directory) => !this.isCordoned(directory) && !isStalled(directory));
    return [open, online].find(({ length }) => length > 0) ?? [this.home];
  }

  /** The open directories that have about the most space below `balancer.disk.max.percent`. */
  get forNextMove(): readonly LogDirectory[] {
    const { open } = this;
    const spaces = open.map((directory) => spaceBelow(this.#options.diskMaxPercent(), directory));
    const most = Math.max(...spaces); // bounded: one for each log directory
    return open.filter((_, index) => spaces[index]! >= most - Math.abs(most) * SPACE_TOLERANCE);
  }

  /**
   * Chooses the directory for a replica: the one with the most free space for each replica that will grow there. The
   * copies of a reassignment grow much faster than the other replicas, so they alone count then.
   */
  choose(origin: ReplicaOrigin = 'new'): LogDirectory {
    if (origin === 'new') return highest(this.open, spacePerReplica);
    if (origin === 'balancer') return highest(this.forNextMove, spacePerReplica);
    const copiesWithNew = (directory: LogDirectory) => (this.#justReassigned.get(directory) ?? 0) + 1;
    const chosen = highest(this.open, (directory) => freeBytesOf(directory) / copiesWithNew(directory));
    this.#justReassigned.set(chosen, copiesWithNew(chosen));
    return chosen;
  }

  /** Starts to move a replica, which must exist. Its present directory cancels a move. */
  move(topicId: TopicId, partition: number, target: LogDirectory): void {
    this.moves.start(this.#options.get(topicId, partition)!, target);
  }

  directoryOf(topicId: TopicId, partition: number): LogDirectory | undefined {
    return this.#options.get(topicId, partition)?.directory;
  }

  moveOf(topicId: TopicId, partition: number): ReplicaMove | undefined {
    const log = this.#options.get(topicId, partition);
    return log && this.moves.of(log);
  }

  takeOffline({ topicId, topicName, partition }: Replica, directory: LogDirectory): void {
    this.offline.set(topicId, partition, { topicId, topicName, partition, directory });
  }

  /** Gives up an offline replica, if there is one. If its disk returns, recovery sets its files aside. */
  discard(topicId: TopicId, partition: number): void {
    if (this.offline.delete(topicId, partition)) this.home.checkpoints.forget({ topicId, partition });
  }

  /** Closes the logs of a failed directory, so that its disk can be unmounted. */
  failed(directory: LogDirectory, logs: readonly Log[], error: IoError): void {
    for (const log of logs) if (!log.isDeleting) this.takeOffline(log, directory);
    for (const log of logs) {
      log.fail(error);
      void log.abandon().catch(() => {});
    }
    void directory.journal?.stop();
    directory.removals.close();
    this.onFailure();
  }

  /** Called about once a second. Writes to open files still succeed after their directory was unmounted or removed. */
  probe(): void {
    this.#justReassigned.clear();
    for (const directory of this.others) {
      if (directory.failure !== undefined || this.#probing.has(directory)) continue;
      this.#probing.add(directory);
      directory.reserve.refresh();
      const ended = () => this.#probing.delete(directory);
      directory.checkMounted().then(ended, ended);
    }
  }
}

function highest(directories: readonly LogDirectory[], score: (directory: LogDirectory) => number): LogDirectory {
  return directories.reduce((best, next) => (score(next) > score(best) ? next : best));
}

function freeBytesOf({ reserve: { availableBytes } }: LogDirectory): number {
  return Math.max(1, Number.isFinite(availableBytes) ? availableBytes : UNKNOWN_FREE_BYTES);
}

function spacePerReplica(directory: LogDirectory): number {
  // In the home directory, the metadata log takes the place of the new replica in the count.
  return freeBytesOf(directory) / Math.max(1, directory.replicaCount + (directory.id === undefined ? 0 : 1));
}

function spaceBelow(percent: number, { reserve: { space }, removals }: LogDirectory): number {
  if (space === undefined) return UNKNOWN_FREE_BYTES;
  return space.usable + removals.pendingBytes - (space.total * (100 - percent)) / 100;
}
