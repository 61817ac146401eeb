import {
  type DeadlineScheduler,
  type Expiring,
  getOrCreate,
  type Instant,
  type IterationTask,
  type WheelEntry,
} from '@moldau/core';
import type { BacklogShare } from '@moldau/storage';
import type { ReplicaLog } from '../replica-log.ts';
import type { AppendRequest, AppendTarget } from './delayed-append.ts';

type Batches = AppendRequest['partitions'];

/** A client's Produce request before its append. */
export interface AppendClaim {
  /** Identifies the connection or stream, whose requests keep their order. */
  readonly connection: object;
  readonly partitions: Batches;
  readonly timeoutMs: number;
  /** With acks=0 a producer may disconnect as soon as it has sent its records. Any other sends them again. */
  readonly outlivesConnection: boolean;
}

interface Waiting extends AppendClaim {
  readonly since: Instant;
  readonly done: (remainingMs: number | undefined) => void;
  timeout: WheelEntry | undefined;
  /** The size of the request, once its connection has ended. */
  orphanedBytes: number;
  /** Set only for the first request of a connection. */
  queue: ShareQueue | undefined;
}

interface ShareQueue {
  readonly share: BacklogShare;
  readonly directory: ReplicaLog['directory'];
  readonly waiting: Set<Waiting>;
  /** The bytes that small requests may append ahead of the waiting ones. */
  overtakingBytes: number;
}

// The limits are fractions of the memory pool `writes`.
/** Producers leave the rest to coordinators and markers, which never wait. */
const PRODUCERS = 3 / 4;
const SMALL_PRODUCERS = 7 / 8;
const SMALL_REQUEST = 1 / 1024;
/** The limit for the requests of ended connections, which no longer count as the memory of requests. */
const ORPHANED_MAX = 1 / 4;
const OVERTAKING_MAX = 1 / 32;
/** Each byte of a request that has waited lets small requests overtake by this much, so that neither kind starves. */
const OVERTAKING_PER_BYTE = 1 / 4;

/** The interval of the checks for changes that no write or flush announces, such as a full disk. */
const RECHECK_MS = 100;
/** Requests do not wait for one of several disks that has hung for this long, because they hold the memory of all. */
const STALLED_MS = 5000;

/**
 * Holds Produce requests back while their log directory has too large a backlog. Connections take turns, and the
 * requests of each keep their order.
 */
export class AppendAdmission implements IterationTask, Expiring {
  readonly #target: Pick<AppendTarget, 'partition' | 'rejectedBatches'>;
  readonly #scheduler: DeadlineScheduler;
  readonly #byConnection = new Map<object, Waiting[]>();
  readonly #queues = new Map<BacklogShare, ShareQueue>();
  #recheck: WheelEntry | undefined;
  #orphanedBytes = 0;

  constructor(target: Pick<AppendTarget, 'partition' | 'rejectedBatches'>, scheduler: DeadlineScheduler) {
    this.#target = target;
    this.#scheduler = scheduler;
  }

  /** Whether the caller may append now. Otherwise it must `wait`. */
  tryAdmit(connection: object, partitions: Batches): boolean {
    if (this.#byConnection.has(connection)) return false;
    return this.#fullLog(partitions) === undefined || this.#tryOvertake(partitions);
  }

  /**
   * Calls `done` with the rest of the timeout when the caller may append, which it must do or `reserve` at once. If the
   * request times out or is dropped, `done` gets undefined, and the producer's later batches cannot overtake these.
   * Returns the function to call if the connection ends.
   */
  wait(claim: AppendClaim, done: Waiting['done']): () => void {
    const since = this.#scheduler.now();
    const waiting: Waiting = { ...claim, done, since, timeout: undefined, orphanedBytes: 0, queue: undefined };
    waiting.timeout = this.#scheduler.after(claim.timeoutMs, { expired: () => this.#reject(waiting) });
    if (getOrCreate(this.#byConnection, claim.connection, () => []).push(waiting) === 1)
      this.#proceed(claim.connection);
    return () => this.#disconnected(waiting);
  }

  /** Counts admitted batches as backlog while their append is delayed. Returns the function that ends this. */
  reserve(partitions: Batches): () => void {
    const shares = partitions.map((entry) => this.#logOf(entry)?.backlog?.directory.writes);
    const sizes = partitions.map(({ batches }) => batches.length);
    const add = (sign: number) => {
      for (const [slot, share] of shares.entries()) share?.add(sign * sizes[slot]!);
    };
    add(1);
    return () => add(-1);
  }

  /** Called when a log has written or flushed batches. */
  wake(): void {
    if (this.#queues.size > 0) this.#scheduler.atIterationEnd(this);
  }

  onIterationEnd(): void {
    for (const queue of this.#queues.values()) {
      this.#serve(queue);
      if (queue.waiting.size === 0) this.#queues.delete(queue.share);
    }
  }

  expired(now: Instant): void {
    this.#recheck = undefined;
    for (const queue of this.#queues.values()) {
      const isStalled = queue.share.isOneOfSeveral && now - (queue.directory?.flushingSince ?? now) > STALLED_MS;
      for (const waiting of queue.waiting) {
        // A request no longer needs room if its partitions have another leader now, or reject appends.
        if (!this.#sharesOf(waiting.partitions).has(queue.share)) this.#dequeueAndProceed(waiting);
        else if (isStalled) this.#reject(waiting);
      }
    }
    this.onIterationEnd();
    if (this.#queues.size > 0) this.#recheck ??= this.#scheduler.after(RECHECK_MS, this);
  }

  /** Rejects the waiting requests. */
  close(): void {
    for (const waiting of [...this.#byConnection.values()].flat().reverse()) this.#reject(waiting);
  }

  #serve(queue: ShareQueue): void {
    const { share } = queue;
    for (const waiting of queue.waiting) {
      if (share.room(PRODUCERS) <= 0) return;
      queue.waiting.delete(waiting);
      // If the request also took turns in its other directories, it might never be first in all of them.
      const full = this.#fullLog(waiting.partitions, true);
      if (full !== undefined) {
        this.#enqueue(waiting, full);
        continue;
      }
      const earned = queue.overtakingBytes + OVERTAKING_PER_BYTE * bytesOf(waiting.partitions);
      queue.overtakingBytes = Math.min(earned, OVERTAKING_MAX * share.limitBytes);
      this.#end(waiting, true);
      this.#proceed(waiting.connection);
    }
  }

  #dequeueAndProceed(waiting: Waiting): void {
    waiting.queue?.waiting.delete(waiting);
    waiting.queue = undefined;
    this.#proceed(waiting.connection);
  }

  /** Admits the first requests of the connection that need not wait, and queues the next one. */
  #proceed(connection: object): void {
    for (;;) {
      const first = this.#byConnection.get(connection)?.[0];
      if (first === undefined || first.queue !== undefined) return;
      const full = this.#fullLog(first.partitions);
      if (full !== undefined) return this.#enqueue(first, full);
      this.#end(first, true);
    }
  }

  #enqueue(waiting: Waiting, { backlog, directory }: ReplicaLog): void {
    const share = backlog!.directory.writes;
    const overtakingBytes = OVERTAKING_MAX * share.limitBytes;
    waiting.queue = getOrCreate(this.#queues, share, () => ({ share, directory, waiting: new Set(), overtakingBytes }));
    waiting.queue.waiting.add(waiting);
    share.countWait();
    this.#recheck ??= this.#scheduler.after(RECHECK_MS, this);
  }

  #disconnected(waiting: Waiting): void {
    if (waiting.timeout === undefined) return;
    const limitBytes = this.#byConnection.get(waiting.connection)![0]!.queue?.share.limitBytes ?? 0;
    if (!waiting.outlivesConnection || this.#orphanedBytes >= ORPHANED_MAX * limitBytes) return this.#reject(waiting);
    waiting.orphanedBytes = bytesOf(waiting.partitions);
    this.#orphanedBytes += waiting.orphanedBytes;
  }

  #reject(waiting: Waiting): void {
    if (waiting.timeout === undefined) return;
    for (const entry of waiting.partitions) this.#target.rejectedBatches.add(entry.batches, entry);
    this.#end(waiting, false);
    this.#proceed(waiting.connection);
  }

  #end(waiting: Waiting, isAdmitted: boolean): void {
    const { connection, timeoutMs, since } = waiting;
    this.#scheduler.cancel(waiting.timeout!);
    waiting.timeout = undefined;
    this.#orphanedBytes -= waiting.orphanedBytes;
    waiting.queue?.waiting.delete(waiting);
    const requests = this.#byConnection.get(connection)!;
    requests.splice(requests.indexOf(waiting), 1);
    if (requests.length === 0) this.#byConnection.delete(connection);
    waiting.done(isAdmitted ? Math.max(0, timeoutMs - (this.#scheduler.now() - since)) : undefined);
  }

  #tryOvertake(partitions: Batches): boolean {
    const bytes = bytesOf(partitions);
    const shares = [...this.#sharesOf(partitions)];
    const hasRoom = (share: BacklogShare) =>
      bytes <= Math.min(SMALL_REQUEST * share.limitBytes, this.#queues.get(share)?.overtakingBytes ?? bytes) &&
      share.room(SMALL_PRODUCERS) > 0;
    if (!shares.every(hasRoom)) return false;
    for (const queue of shares.flatMap((share) => this.#queues.get(share) ?? [])) queue.overtakingBytes -= bytes;
    return true;
  }

  /** The first log whose directory has no room or, unless the request `hasWaited`, has waiting requests. */
  #fullLog(partitions: Batches, hasWaited = false): ReplicaLog | undefined {
    for (const entry of partitions) {
      const log = this.#logOf(entry);
      const share = log?.backlog?.directory.writes;
      if (share === undefined) continue;
      if (share.room(hasWaited ? SMALL_PRODUCERS : PRODUCERS) <= 0) return log;
      if (!hasWaited && this.#queues.get(share)?.waiting.size) return log;
    }
    return undefined;
  }

  #sharesOf(partitions: Batches): Set<BacklogShare> {
    return new Set(partitions.flatMap((entry) => this.#logOf(entry)?.backlog?.directory.writes ?? []));
  }

  /** Returns undefined if the append will fail, and so needs no room. */
  #logOf({ topicId, partition: index }: Batches[number]): ReplicaLog | undefined {
    const partition = this.#target.partition(topicId, index);
    return partition?.role.kind === 'leader' && !partition.log.backlog?.rejectsProducers ? partition.log : undefined;
  }
}

function bytesOf(partitions: Batches): number {
  return partitions.reduce((sum, { batches }) => sum + batches.length, 0);
}
