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
}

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

  /**
   * Chooses the directory for a new replica: the one with the most free space for each of its replicas, because a new
   * replica is empty and says nothing about its later size. One that is cordoned or stalled is chosen only if no
   * other works.
   */
  choose(): LogDirectory {
    const online = this.isEnabled ? this.forReplicas.filter(({ failure }) => failure === undefined) : [];
    const now = this.home.clock.now();
    const isStalled = ({ flushingSince = now }: LogDirectory) => now - flushingSince > STALL_MS;
    const open = online.filter((directory) => !this.isCordoned(directory) && !isStalled(directory));
    const [first = this.home, ...rest] = open.length > 0 ? open : online;
    return rest.reduce((best, next) => (spacePerReplica(next) > spacePerReplica(best) ? next : best), first);
  }

  /** Starts to move a replica, which must exist. Its present directory cancels a move. */
  move(topicId: TopicId, partition: number, target: LogDirectory): void {
    this.moves.start(this.#options.get(topicId, partition)!, target);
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
    for (const directory of this.others) {
      if (directory.failure !== undefined || this.#probing.has(directory)) continue;
      this.#probing.add(directory);
      directory.reserve.refresh();
      const ended = () => this.#probing.delete(directory);
      directory.checkMounted().then(ended, ended);
    }
  }
}

function spacePerReplica({ id, reserve: { availableBytes }, replicaCount }: LogDirectory): number {
  const freeBytes = Number.isFinite(availableBytes) ? availableBytes : UNKNOWN_FREE_BYTES;
  // In the home directory, the metadata log takes the place of the new replica in the count.
  return Math.max(1, freeBytes) / Math.max(1, replicaCount + (id === undefined ? 0 : 1));
}
