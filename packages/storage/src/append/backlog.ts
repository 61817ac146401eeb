import { countBoundReached, type IoError, type MemoryBudget, type MemoryPool, type Metrics } from '@moldau/core';

/**
 * The source of a log's backlog: the batches that are not written yet or, with `log.durability=fsync`, not flushed.
 * `writes` are those of a leader, `catchUp` those of a follower that lacks committed records, and `replication` those of
 * other followers and of mirrors.
 */
export type BacklogKind = 'writes' | 'replication' | 'catchUp';

/** The backlog of one kind in one log directory. It never rejects bytes: the caller checks `room` first. */
export class BacklogShare {
  bytes = 0;
  readonly #kind: BacklogKind;
  readonly #directory: DirectoryBacklog;
  readonly #pool: MemoryPool;
  /** The shares of this kind in all directories together. */
  readonly #total: { bytes: number };

  constructor(kind: BacklogKind, directory: DirectoryBacklog, pool: MemoryPool, sibling: BacklogShare | undefined) {
    this.#kind = kind;
    this.#directory = directory;
    this.#pool = pool;
    this.#total = sibling === undefined ? { bytes: 0 } : sibling.#total;
  }

  /** The size of the memory pool, to which all fractions refer. */
  get limitBytes(): number {
    return this.#pool.limitBytes;
  }

  get isOneOfSeveral(): boolean {
    return this.#directory.isOneOfSeveral;
  }

  /**
   * The bytes that fit before the pool is filled to `poolFraction`, or this kind has `kindFraction` of it. A directory
   * that is one of several leaves as much free as it has itself, so a slow one never takes everything. An empty share
   * always has room, so that every directory and kind makes progress.
   */
  room(poolFraction: number, kindFraction = poolFraction): number {
    const { limitBytes, usedBytes } = this.#pool;
    const free = Math.min(poolFraction * limitBytes - usedBytes, kindFraction * limitBytes - this.#total.bytes);
    const room = this.isOneOfSeveral ? (free - this.bytes) / 2 : free;
    return this.bytes === 0 ? Math.max(room, 1) : room;
  }

  /** `bytes` is negative when a backlog shrinks. */
  add(bytes: number): void {
    this.bytes += bytes;
    this.#total.bytes += bytes;
    if (bytes > 0) this.#pool.charge(bytes);
    else this.#pool.release(-bytes);
  }

  countWait(): void {
    countBoundReached(this.#directory.metrics, this.#kind === 'catchUp' ? 'catch-up' : this.#kind);
  }
}

interface BlockedWriters {
  readonly size: number;
  keys(): Iterable<{ readonly blocked?: IoError | undefined }>;
}

/** The backlogs of the logs in one directory. All directories of a node share the same memory pools. */
export class DirectoryBacklog implements Record<BacklogKind, BacklogShare> {
  readonly writes: BacklogShare;
  readonly replication: BacklogShare;
  readonly catchUp: BacklogShare;
  readonly metrics: Metrics;
  /** Whether other directories have replicas too. */
  isOneOfSeveral = false;
  readonly #blocked: BlockedWriters;

  /** `blocked` are the directory's writers that wait for disk space. */
  constructor(
    { memory, metrics }: { readonly memory: Pick<MemoryBudget, 'writes' | 'replication'>; readonly metrics: Metrics },
    blocked: BlockedWriters,
    home?: DirectoryBacklog,
  ) {
    this.metrics = metrics;
    this.#blocked = blocked;
    this.writes = new BacklogShare('writes', this, memory.writes, home?.writes);
    this.replication = new BacklogShare('replication', this, memory.replication, home?.replication);
    this.catchUp = new BacklogShare('catchUp', this, memory.replication, home?.catchUp);
  }

  /** Whether the disk is full. The backlog then does not shrink until something is deleted. */
  get isDiskFull(): boolean {
    return this.#blocked.size > 0;
  }

  get diskFullError(): IoError | undefined {
    const [first] = this.#blocked.keys();
    return first?.blocked;
  }
}

/** The backlog of one log. All of it counts as the kind of the latest append. */
export class LogBacklog {
  bytes = 0;
  directory: DirectoryBacklog;
  /** Whether the log waits for disk space, and so rejects the appends of clients and leaders. */
  isBlocked = false;
  #kind: BacklogKind = 'writes';
  #share: BacklogShare;

  constructor(directory: DirectoryBacklog) {
    this.directory = directory;
    this.#share = directory.writes;
  }

  /** Whether producers must not wait for this log. On a full disk, other logs may hold the share until space is freed. */
  get rejectsProducers(): boolean {
    return this.isBlocked || (this.directory.isDiskFull && this.directory.writes.room(1 / 2) <= 0);
  }

  set(bytes: number): void {
    if (bytes === this.bytes) return;
    this.#share.add(bytes - this.bytes);
    this.bytes = bytes;
  }

  countAs(kind: BacklogKind): void {
    if (kind === this.#kind) return;
    this.#kind = kind;
    this.relocate(this.directory);
  }

  relocate(directory: DirectoryBacklog): void {
    this.#share.add(-this.bytes);
    this.directory = directory;
    this.#share = directory[this.#kind];
    this.#share.add(this.bytes);
  }
}
