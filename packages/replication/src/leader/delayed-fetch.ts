import {
  type CoalescedTask,
  type DeadlineScheduler,
  Errors,
  type Expiring,
  type Instant,
  type IterationTask,
  instantAfter,
  type Offset,
  type ResponseMemory,
  releaseAll,
  type TopicId,
  type WheelEntry,
} from '@moldau/core';
import { nothingAt } from '@moldau/storage';
import type { Partition, PartitionWatcher } from '../partition.ts';
import type { PartitionEvent } from '../partition-watchers.ts';
import type { ReplicaLog } from '../replica-log.ts';
import { awaitAcknowledged } from './await-acknowledged.ts';
import { FetchAllowance } from './fetch-allowance.ts';
import type { Leadership } from './leadership.ts';
import { needsLeadershipCheck, type PartitionFetch, type PartitionRead } from './read-partition.ts';

/** A consumer's Fetch request. */
export interface FetchRequest {
  readonly maxWaitMs: number;
  /** The response is sent before `maxWaitMs` once it has this many bytes. */
  readonly minBytes: number;
  /** The size limit of the response. The first batch is returned even if it is larger. */
  readonly maxBytes: number;
  readonly partitions: readonly FetchTarget[];
  /** Lowers the size limit while the broker is short of memory. The first batch may then have to wait. */
  readonly memory?: ResponseMemory | undefined;
}

/** One partition of a fetch. A caller that repeats the same read passes the same object, which makes it cheaper. */
export interface FetchTarget extends Omit<PartitionFetch, 'atLeastOne'> {
  readonly topicId: TopicId;
  readonly partition: number;
  /** Set by the fetch: its last result, if that found nothing to read. It is returned again while it is still true. */
  idle?: IdleResult | undefined;
}

/** The result of a read at the high watermark, and the leadership that has checked the read's epochs and offset. */
interface IdleResult extends PartitionFetchResult {
  readonly role: Leadership;
}

/** The result for one partition, in request order. The offsets are -1 if this broker has no such partition. */
export interface PartitionFetchResult {
  readonly read: Exclude<PartitionRead, { readonly kind: 'cold' }>;
  readonly highWatermark: Offset;
  readonly lastStableOffset: Offset;
  readonly logStartOffset: Offset;
  /** Only where it can matter to the reader, as for a compacted topic. */
  readonly cleaned?: ReplicaLog['cleaned'] | undefined;
}

/** Confirms that this broker still leads, before a response that depends on where the log ends. */
interface EndConfirmer {
  confirmEnd(partition: Partition, done: (leads: boolean) => void): void;
}

/** Larger responses are not delayed for coalescing, because their cost is in the bytes, not in their number. */
const COALESCED_BYTES_MAX = 256 * 1024;

/**
 * One consumer's long poll (KIP-227). It responds immediately on an error, with `minBytes`, when a partition has more
 * records than fit, or when it may not wait. Otherwise it reads again, at most once per event-loop iteration, when a
 * partition's high watermark, last stable offset or role changes, or a download ends.
 *
 * When many consumers read the end of a partition, small responses are coalesced: each is held back until at most
 * `gatherMs` after its request arrived, so that it carries more records.
 */
export class DelayedFetch implements PartitionWatcher, IterationTask, CoalescedTask, Expiring {
  readonly #request: FetchRequest;
  readonly #partitions: (Partition | undefined)[];
  readonly #broker: EndConfirmer;
  readonly #scheduler: DeadlineScheduler;
  /** Dropped when the fetch ends, because it references the response, and partitions may list the fetch for longer. */
  #done: ((results: PartitionFetchResult[]) => void) | undefined;
  readonly #coalescesUntil: Instant;
  #coalescing: 'none' | 'awaited' | 'over' = 'none';
  #timeout: WheelEntry | undefined;
  #mayWait: boolean;
  /** The number of disk reads, leadership checks, flushes and waits for memory that must finish before the next read. */
  #loading = 0;
  /** The results of the leadership checks. Most fetches need none. */
  #leads: Map<Partition, boolean> | undefined;
  #hasAwaitedFlush = false;
  #hasLoaded = false;
  #unreadable: Map<Partition, typeof UNREADABLE | typeof CORRUPT> | undefined;
  #isWatching = false;
  readonly #allowance: FetchAllowance;
  isFinished = false;

  constructor(
    request: FetchRequest,
    partitions: (Partition | undefined)[],
    broker: EndConfirmer,
    scheduler: DeadlineScheduler,
    gatherMs: number,
    done: (results: PartitionFetchResult[]) => void,
  ) {
    this.#request = request;
    this.#partitions = partitions;
    this.#broker = broker;
    this.#scheduler = scheduler;
    this.#done = done;
    this.#allowance = new FetchAllowance(request.maxBytes, request.memory, scheduler);
    this.#coalescesUntil = instantAfter(scheduler.now(), Math.min(gatherMs, request.maxWaitMs));
    this.#mayWait = request.maxWaitMs > 0 && partitions.length > 0;
  }

  start(): void {
    this.#read();
    if (this.isFinished || !this.#mayWait) return;
    this.#timeout = this.#scheduler.after(this.#request.maxWaitMs, this);
    this.#isWatching = true;
    for (const partition of this.#partitions) partition?.watch(this);
  }

  /** Stops waiting without a response. */
  cancel(): void {
    if (this.isFinished) return;
    this.isFinished = true;
    this.#done = undefined;
    this.#allowance.release();
    if (this.#timeout !== undefined) this.#scheduler.cancel(this.#timeout);
    if (this.#isWatching) for (const partition of this.#partitions) partition?.unwatch(this);
  }

  partitionChanged(_: Partition, change: PartitionEvent): void {
    if (change !== 'log-end' && this.#coalescing !== 'awaited') this.#scheduler.atIterationEnd(this);
  }

  onIterationEnd(): void {
    this.#read();
  }

  runCoalesced(): void {
    this.#coalescing = 'over';
    this.#read();
  }

  expired(): void {
    this.#timeout = undefined;
    this.#mayWait = false;
    this.#read();
  }

  #read(): void {
    if (this.isFinished || this.#loading > 0) return;
    const results: PartitionFetchResult[] = [];
    let bytes = 0;
    let promisedBytes = 0;
    let isLeftOver = false;
    let isUrgent = !this.#mayWait;
    const allowance = this.#allowance;
    allowance.begin();
    for (let i = 0; i < this.#partitions.length; i++) {
      const partition = this.#partitions[i];
      const requested = this.#request.partitions[i]!;
      const { idle } = requested;
      if (idle !== undefined && isStillIdle(idle, partition)) {
        results.push(idle);
        continue;
      }
      const maxBytes = Math.min(requested.maxBytes, allowance.limitFor(requested) - bytes - promisedBytes);
      let read = partition === undefined ? UNKNOWN : this.#readPartition(partition, requested, maxBytes, bytes);
      if (needsLeadershipCheck(read) && this.#leads?.get(partition!) === false) read = NOT_LEADER;
      if (read.kind === 'cold') read = this.#unreadable?.get(partition!) ?? read;
      if (read.kind === 'cold') {
        // Records loaded for this fetch may have been evicted again. Do not load twice if other partitions have data,
        // even if it still waits for memory: the load could evict it.
        if ((bytes + promisedBytes === 0 && !allowance.isLacking) || (!this.#hasLoaded && maxBytes > 0)) {
          this.#load(partition!, read.from ?? requested.fetchOffset, maxBytes);
          promisedBytes += maxBytes;
        }
        read = { kind: 'served', batches: [], bytes: 0, next: requested.fetchOffset };
      }
      // Take the offsets in the same synchronous step as the records, so that they are consistent with them.
      const { highWatermark, lastStableOffset } = partition?.log ?? NO_OFFSETS;
      const logStartOffset = partition?.logStartOffset ?? NONE;
      const cleaned = partition && cleanedOf(partition, read);
      if (read.kind === 'served') {
        bytes += read.bytes;
        if (read.next < (requested.readCommitted ? lastStableOffset : highWatermark)) isLeftOver = true;
      } else isUrgent = true;
      const role = partition?.role;
      // A redirect and the zstd check depend on more than the partition's role and offsets.
      const isIdle =
        read.kind === 'served' && requested.fetchOffset >= highWatermark && !requested.rack && !requested.lacksZstd;
      requested.idle =
        isIdle && role?.kind === 'leader'
          ? { read, highWatermark, lastStableOffset, logStartOffset, cleaned, role }
          : undefined;
      results.push(requested.idle ?? { read, highWatermark, lastStableOffset, logStartOffset, cleaned });
    }
    // Whole batches seldom fill the limit exactly. If records are left over, waiting cannot enlarge the response.
    if ((isLeftOver && bytes > 0) || allowance.isExhausted) isUrgent = true;
    if (this.#loading === 0 && allowance.mustWait) this.#awaitMemory();
    const isComplete = this.#loading === 0 && !this.#awaitsEnds(results);
    if (isComplete && (isUrgent || (bytes >= this.#request.minBytes && !this.#coalesces(results, bytes))))
      this.#respond(results, isLeftOver);
    else this.#discard(results);
  }

  #discard(results: readonly PartitionFetchResult[]): void {
    for (const { read } of results) if (hasRecords(read)) releaseAll(read.holds);
    if (this.#loading === 0) this.#allowance.release();
  }

  /** Reads one partition for a response that has `bytes` so far, and reads less if the memory for it is lacking. */
  #readPartition(partition: Partition, requested: FetchTarget, maxBytes: number, bytes: number): PartitionRead {
    const allowance = this.#allowance;
    const isCoalesced = this.#coalescing === 'over';
    const read = partition.read(partitionFetch(requested, maxBytes, bytes === 0, isCoalesced));
    if (!hasRecords(read) || allowance.admits(read, bytes)) return read;
    releaseAll(read.holds);
    read.putBack?.();
    const lowered = Math.min(maxBytes, allowance.limitFor(requested) - bytes);
    const less = partition.read(partitionFetch(requested, lowered, bytes === 0, isCoalesced));
    if (!hasRecords(less) || allowance.admits(less, bytes)) return less;
    releaseAll(less.holds);
    less.putBack?.();
    allowance.lacks(less.bytes);
    return nothingAt(requested.fetchOffset);
  }

  #awaitMemory(): void {
    this.#loading++;
    this.#allowance.wait(() => {
      this.#loading--;
      this.#read();
    });
  }

  /**
   * Starts the leadership checks that these reads need, and waits for acknowledged records that the consumer would miss at
   * the end of the log. Each happens once per fetch. True means that all partitions are read again afterwards.
   */
  #awaitsEnds(results: readonly PartitionFetchResult[]): boolean {
    let unconfirmed: Set<Partition> | undefined;
    let unflushed: Set<Partition> | undefined;
    for (let i = 0; i < results.length; i++) {
      const { read, highWatermark } = results[i]!;
      const partition = this.#partitions[i]!;
      const isAtEnd = read.kind === 'served' && read.next >= highWatermark;
      if (needsLeadershipCheck(read) && !this.#leads?.has(partition))
        unconfirmed = (unconfirmed ?? new Set()).add(partition);
      else if (isAtEnd && !this.#hasAwaitedFlush && partition.acknowledgedEnd > highWatermark)
        unflushed = (unflushed ?? new Set()).add(partition);
    }
    this.#hasAwaitedFlush = true;
    if (unconfirmed === undefined && unflushed === undefined) return false;
    this.#loading += (unconfirmed?.size ?? 0) + (unflushed?.size ?? 0);
    const resume = () => {
      this.#loading--;
      this.#read();
    };
    for (const partition of unflushed ?? []) awaitAcknowledged(partition, this.#scheduler, resume);
    for (const partition of unconfirmed ?? []) {
      this.#broker.confirmEnd(partition, (leads) => {
        this.#leads ??= new Map();
        this.#leads.set(partition, leads);
        resume();
      });
    }
    return true;
  }

  /** Whether the response is held back to collect more records. If so, the scheduler calls `runCoalesced` later. */
  #coalesces(results: readonly PartitionFetchResult[], bytes: number): boolean {
    if (this.#coalescing !== 'none') return this.#coalescing === 'awaited';
    if (bytes === 0 || bytes >= COALESCED_BYTES_MAX) return false;
    const hasHighFanOut = results.every(({ read }, i) => !hasRecords(read) || this.#partitions[i]!.fanOut.isHigh);
    if (!hasHighFanOut || this.#scheduler.now() >= this.#coalescesUntil) return false;
    this.#coalescing = 'awaited';
    this.#scheduler.coalesce(this.#coalescesUntil, this);
    return true;
  }

  #respond(results: PartitionFetchResult[], isLeftOver: boolean): void {
    const done = this.#done;
    this.cancel();
    for (let i = 0; i < results.length && !isLeftOver; i++) {
      const { read } = results[i]!;
      if (hasRecords(read)) this.#partitions[i]!.fanOut.reached(read.next);
    }
    done?.(results);
  }

  /** Loads records from disk, then reads all partitions again. */
  #load(partition: Partition, from: Offset, maxBytes: number): void {
    this.#loading++;
    partition.log.reader.load(from, Math.max(maxBytes, 1), (error) => {
      this.#loading--;
      this.#hasLoaded = true;
      this.#unreadable ??= new Map();
      if (error !== null) this.#unreadable.set(partition, error.code === 'EBADMSG' ? CORRUPT : UNREADABLE);
      this.#read();
    });
  }
}

function cleanedOf({ isCompacted, log: { cleaned } }: Partition, read: PartitionRead): PartitionFetchResult['cleaned'] {
  return isCompacted || cleaned.gapsBelow > 0 || read.kind === 'diverging' ? cleaned : undefined;
}

function isStillIdle(
  { role, highWatermark, lastStableOffset, logStartOffset }: IdleResult,
  partition: Partition | undefined,
): boolean {
  if (partition?.role !== role) return false;
  const { log } = partition;
  if (log.highWatermark !== highWatermark || partition.logStartOffset !== logStartOffset) return false;
  return lastStableOffset === highWatermark || lastStableOffset === log.lastStableOffset;
}

function hasRecords(read: PartitionRead): read is Extract<PartitionRead, { readonly kind: 'served' }> {
  return read.kind === 'served' && read.bytes > 0;
}

/**
 * Builds the read parameters of one partition. It avoids a spread, which allocates more, because this runs for every
 * partition of every fetch. A coalesced response is sent from the cache, not with `sendfile`: that takes one socket
 * write instead of three per partition.
 */
function partitionFetch(
  requested: FetchTarget,
  maxBytes: number,
  atLeastOne: boolean,
  isCoalesced: boolean,
): PartitionFetch {
  const { fetchOffset, leaderEpoch, lastFetchedEpoch, fromFollowers, lacksZstd, readCommitted, rack } = requested;
  const fetch = {
    fetchOffset,
    maxBytes,
    atLeastOne,
    leaderEpoch,
    lastFetchedEpoch,
    fromFollowers,
    lacksZstd,
    readCommitted,
    takesRegions: requested.takesRegions && !isCoalesced,
    takesEmptyBatches: requested.takesEmptyBatches,
    rack,
  };
  return fetch satisfies Record<keyof PartitionFetch, unknown>;
}

const NONE = -1 as Offset;
const NO_OFFSETS = { highWatermark: NONE, lastStableOffset: NONE };
const UNKNOWN = { kind: 'error', error: Errors.UNKNOWN_TOPIC_OR_PARTITION } as const;
const NOT_LEADER = { kind: 'error', error: Errors.NOT_LEADER_OR_FOLLOWER } as const;
const UNREADABLE = { kind: 'error', error: Errors.KAFKA_STORAGE_ERROR } as const;
/** The error for a corrupt batch of which no replica has a valid copy. The client may skip that batch. */
const CORRUPT = { kind: 'error', error: Errors.CORRUPT_MESSAGE } as const;
