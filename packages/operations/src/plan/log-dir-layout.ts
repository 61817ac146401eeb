import type { CallOptions, Cluster, LogDirDescription, ReplicaLogDir } from '@moldau/client';
import { getOrCreate } from '@moldau/core';
import { isSamePath } from '@moldau/metadata';

/** The log directories of the running brokers, with their replicas. */
export class LogDirLayout {
  readonly #dirs: ReadonlyMap<number, readonly LogDirDescription[]>;
  /** The directories that have a replica, or the copy that a move is making of it. */
  readonly #copies = new Map<string, { dir: LogDirDescription; bytes: number; future: boolean }[]>();

  constructor(dirs: readonly LogDirDescription[]) {
    this.#dirs = Map.groupBy(dirs, ({ broker }) => broker);
    for (const dir of dirs)
      for (const { bytes, future, ...replica } of dir.replicas)
        getOrCreate(this.#copies, replicaKey({ ...replica, broker: dir.broker }), () => []).push({
          dir,
          bytes,
          future,
        });
  }

  static async read(cluster: Cluster, options: CallOptions = {}): Promise<LogDirLayout> {
    return new LogDirLayout(await cluster.admin.describeLogDirs({ ...options, replicas: true }));
  }

  /** Returns the numbers of the topic's partitions that have a replica on the broker. */
  partitionsOn(broker: number, topic: string): number[] {
    const replicas = (this.#dirs.get(broker) ?? []).flatMap((dir) => dir.replicas);
    const held = replicas.filter((replica) => replica.topic === topic && !replica.future);
    return held.map(({ partition }) => partition).sort((one, other) => one - other);
  }

  /** Returns the moves in progress, each with the directory that its replica is still in. */
  runningMoves(): (ReplicaLogDir & { readonly from: string })[] {
    return [...this.#dirs.values()].flat().flatMap(({ broker, path, replicas }) =>
      replicas.flatMap(({ topic, partition, future }) => {
        const move = { topic, partition, broker, path };
        const current = future && this.#copies.get(replicaKey(move))!.find((copy) => !copy.future);
        return current ? { ...move, from: current.dir.path } : [];
      }),
    );
  }

  /** Returns the moves that cancel those in progress. */
  reversals(): ReplicaLogDir[] {
    return this.runningMoves().map(({ from, ...move }) => ({ ...move, path: from }));
  }

  /** Says for each running broker whose directories are unknown why they are. */
  brokerProblems(): string[] {
    return [...this.#dirs.keys()].flatMap((broker) => this.brokerProblem(broker) ?? []);
  }

  /** Says why nothing is known about the broker's directories. Returns undefined if they are known. */
  brokerProblem(broker: number): string | undefined {
    const [first] = this.#dirs.get(broker) ?? [];
    if (first === undefined) return `no broker ${broker} is running`;
    return first.path === '' ? first.error?.message : undefined;
  }

  /** Returns whether the replica is in the directory, is moving to it, or neither. */
  stateOf(move: ReplicaLogDir): 'moved' | 'moving' | undefined {
    const copies = this.#copies.get(replicaKey(move)) ?? [];
    const there = copies.find(({ dir }) => dir.error === undefined && isSamePath(move.path, dir.path));
    return there && (there.future ? 'moving' : 'moved');
  }

  /** Whether the replica is in the directory, and is not moving away from it. */
  isSettled(move: ReplicaLogDir): boolean {
    return this.stateOf(move) === 'moved' && this.#copies.get(replicaKey(move))!.length === 1;
  }

  /** Says why the broker would reject the move. `isComing` means that a reassignment gives it the replica. */
  problemOf(move: ReplicaLogDir, isComing = false): string | undefined {
    const { broker, path } = move;
    const unknown = this.brokerProblem(broker);
    if (unknown !== undefined || this.stateOf(move) !== undefined) return unknown;
    const dirs = this.#dirs.get(broker)!;
    const target = dirs.find((dir) => isSamePath(path, dir.path));
    if (target === undefined)
      return `${path} is no log directory; the log directories of broker ${broker} are ${dirs.map((dir) => dir.path).join(', ')}`;
    const replica = this.#copies.get(replicaKey(move))?.find(({ future }) => !future);
    if (replica === undefined && !isComing) return `broker ${broker} has no replica of this partition`;
    if (target.error !== undefined) return `${target.path} is offline on broker ${broker}`;
    if (replica?.dir.error !== undefined) return `the replica on broker ${broker} is offline with ${replica.dir.path}`;
    if (target.cordoned) return `${target.path} is in cordoned.log.dirs of broker ${broker}`;
    const isFull = target.usableBytes >= 0 && (replica?.bytes ?? 0) > target.usableBytes;
    return isFull ? `${target.path} on broker ${broker} has too little free space for the replica` : undefined;
  }
}

export function replicaKey({ broker, topic, partition }: Omit<ReplicaLogDir, 'path'>): string {
  return `${broker} ${topic}-${partition}`;
}
