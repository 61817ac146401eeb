// Plans and starts moves of replicas between the log directories of their brokers.
import { type Cluster, type LogDirDescription, MoldauError, type ReplicaLogDir } from '@moldau/client';
import { getOrCreate, partitionName } from '@moldau/core';
import { isSamePath } from '@moldau/metadata';
import type { Reassignment } from '@moldau/placement';
import { rejectProblems } from './validate-reassignments.ts';

const POLL_MS = 250;
/** Limits the wait for brokers to create the replicas of reassignments that have just begun. */
const CREATION_POLLS_MAX = 240;

/** The log directories of the running brokers, with their replicas. */
export class LogDirLayout {
  readonly #dirs: ReadonlyMap<number, readonly LogDirDescription[]>;
  /** The directories that have a replica, or the copy that a move is making of it. */
  readonly #copies = new Map<string, { dir: LogDirDescription; bytes: number; future: boolean }[]>();

  constructor(dirs: readonly LogDirDescription[]) {
    this.#dirs = Map.groupBy(dirs, ({ broker }) => broker);
    for (const dir of dirs)
      for (const { bytes, future, ...replica } of dir.replicas)
        getOrCreate(this.#copies, keyOf({ ...replica, broker: dir.broker }), () => []).push({ dir, bytes, future });
  }

  static async read(cluster: Cluster): Promise<LogDirLayout> {
    return new LogDirLayout(await cluster.admin.describeLogDirs({ replicas: true }));
  }

  /** Returns the numbers of the topic's partitions that have a replica on the broker. */
  partitionsOn(broker: number, topic: string): number[] {
    const replicas = (this.#dirs.get(broker) ?? []).flatMap((dir) => dir.replicas);
    const held = replicas.filter((replica) => replica.topic === topic && !replica.future);
    return held.map(({ partition }) => partition).sort((one, other) => one - other);
  }

  /** Says why nothing is known about the broker's directories. Returns undefined if they are known. */
  brokerProblem(broker: number): string | undefined {
    const [first] = this.#dirs.get(broker) ?? [];
    if (first === undefined) return `no broker ${broker} is running`;
    return first.path === '' ? first.error?.message : undefined;
  }

  /** Returns whether the replica is in the directory, is moving to it, or neither. */
  stateOf(move: ReplicaLogDir): 'moved' | 'moving' | undefined {
    const copies = this.#copies.get(keyOf(move)) ?? [];
    const there = copies.find(({ dir }) => dir.error === undefined && isSamePath(move.path, dir.path));
    return there && (there.future ? 'moving' : 'moved');
  }

  /** Whether the replica is in the directory, and is not moving away from it. */
  isSettled(move: ReplicaLogDir): boolean {
    return this.stateOf(move) === 'moved' && this.#copies.get(keyOf(move))!.length === 1;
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
    const replica = this.#copies.get(keyOf(move))?.find(({ future }) => !future);
    if (replica === undefined && !isComing) return `broker ${broker} has no replica of this partition`;
    if (target.error !== undefined) return `${target.path} is offline on broker ${broker}`;
    if (replica?.dir.error !== undefined) return `the replica on broker ${broker} is offline with ${replica.dir.path}`;
    if (target.cordoned) return `${target.path} is in cordoned.log.dirs of broker ${broker}`;
    const isFull = target.usableBytes >= 0 && (replica?.bytes ?? 0) > target.usableBytes;
    return isFull ? `${target.path} on broker ${broker} has too little free space for the replica` : undefined;
  }
}

/**
 * Returns those of the wanted moves that change something. Throws an HttpError if a broker would reject one, so that a
 * plan is never applied in part.
 */
export async function planLogDirMoves(
  cluster: Cluster,
  wanted: readonly ReplicaLogDir[],
  reassignments: readonly Reassignment[],
): Promise<ReplicaLogDir[]> {
  if (wanted.length === 0) return [];
  const layout = await LogDirLayout.read(cluster);
  const coming = new Set(reassignments.flatMap((each) => each.adding.map((broker) => keyOf({ ...each, broker }))));
  rejectProblems(
    wanted.flatMap((move) => {
      const problem = layout.problemOf(move, coming.has(keyOf(move)));
      return problem === undefined ? [] : `${partitionName(move)}: ${problem}`;
    }),
  );
  return wanted.filter((move) => !layout.isSettled(move));
}

/**
 * Starts the moves, and returns the error of each that did not start. A broker creates a reassigned replica a moment
 * after the reassignment has begun, so its move is repeated until then.
 */
export async function startLogDirMoves(
  cluster: Cluster,
  moves: readonly ReplicaLogDir[],
  pause: (ms: number) => Promise<unknown>,
): Promise<Map<ReplicaLogDir, MoldauError>> {
  const errors = new Map<ReplicaLogDir, MoldauError>();
  for (let [open, polls] = [moves, 0]; ; await pause(POLL_MS)) {
    for (const move of open) {
      errors.delete(move);
      await cluster.admin.alterReplicaLogDir(move).catch((error: unknown) => {
        if (!(error instanceof MoldauError)) throw error;
        errors.set(move, error);
      });
    }
    open = open.filter((move) => errors.get(move)?.error === 'REPLICA_NOT_AVAILABLE');
    if (open.length === 0 || ++polls > CREATION_POLLS_MAX) return errors;
  }
}

function keyOf({ broker, topic, partition }: Omit<ReplicaLogDir, 'path'>): string {
  return `${broker} ${topic}-${partition}`;
}
