import type { CoalescedTask, DeadlineScheduler, Expiring, IterationTask, WheelEntry } from '@moldau/core';
import { Errors, type Instant, type Offset, type TopicId } from '@moldau/core';
import type { Partition, PartitionEvent, PartitionWatcher } from '../partition.ts';
import { awaitAcknowledged } from './await-acknowledged.ts';
import { needsLeadershipCheck, type PartitionFetch, type PartitionRead } from './read-partition.ts';

/** What a consumer asks of several partitions. */
export interface FetchRequest {
  readonly maxWaitMs: number;
  /** Worth an answer before `maxWaitMs`. */
  readonly minBytes: number;
  /** Of the whole answer; the first batch comes whole even when it is larger. */
  readonly maxBytes: number;
  readonly partitions: readonly (Omit<PartitionFetch, 'atLeastOne'> & {
    readonly topicId: TopicId;
    readonly partition: number;
  })[];
}

/** One for each partition, in the order asked. The offsets are -1 where this broker has no such partition. */
export interface PartitionFetchResult {
  readonly read: Exclude<PartitionRead, { readonly kind: 'cold' }>;
  readonly highWatermark: Offset;
  readonly lastStableOffset: Offset;
  readonly logStartOffset: Offset;
}

/** See `ReplicaManager.confirmEnd`. */
interface EndConfirmer {
  confirmEnd(partition: Partition, done: (leads: boolean) => void): void;
}

/** An answer of this size costs mostly for its bytes, so nothing is gained by making it larger. */
const GATHERED_BYTES = 256 * 1024;

/**
 * One consumer's fetch. Answers at once with an error, with `minBytes`, when a partition has more than there is room for, or
 * when it may not wait; else it is woken by partitions whose HighWatermark or role changed and reads again, at most once a
 * turn (KIP-227's long poll). The last stable offset rises only with the HighWatermark.
 *
 * A crowd of consumers is answered in rounds: a few records that all of them get wait until the fetch is `gatherMs` old.
 */
export class DelayedFetch implements PartitionWatcher, IterationTask, CoalescedTask, Expiring {
  readonly #request: FetchRequest;
  readonly #partitions: (Partition | undefined)[];
  readonly #broker: EndConfirmer;
  readonly #scheduler: DeadlineScheduler;
  readonly #done: (answers: PartitionFetchResult[]) => void;
  readonly #gathersUntil: Instant;
  #round: 'none' | 'awaited' | 'over' = 'none';
  #timeout: WheelEntry | undefined;
  #mayWait: boolean;
  /** Disk reads, leadership checks and flushes that the next read waits for. */
  #loading = 0;
  /** The results of the leadership checks. Most fetches need none. */
  #leads: Map<Partition, boolean> | undefined;
  #hasAwaitedFlush = false;
  #hasLoaded = false;
  readonly #unreadable = new Map<Partition, typeof UNREADABLE | typeof CORRUPT>();
  #isWatching = false;
  #finished = false;

  constructor(
    request: FetchRequest,
    partitions: (Partition | undefined)[],
    broker: EndConfirmer,
    scheduler: DeadlineScheduler,
    gatherMs: number,
    done: (answers: PartitionFetchResult[]) => void,
  ) {
    this.#request = request;
    this.#partitions = partitions;
    this.#broker = broker;
    this.#scheduler = scheduler;
    this.#done = done;
    this.#gathersUntil = (scheduler.now() + Math.min(gatherMs, request.maxWaitMs)) as Instant;
    this.#mayWait = request.maxWaitMs > 0 && partitions.length > 0;
  }

  start(): void {
    this.#read();
    if (this.#finished || !this.#mayWait) return;
    this.#timeout = this.#scheduler.at((this.#scheduler.now() + this.#request.maxWaitMs) as Instant, this);
    this.#isWatching = true;
    for (const partition of this.#partitions) partition?.watch(this);
  }

  /** The connection is gone. */
  cancel(): void {
    this.#finished = true;
    if (this.#timeout !== undefined) this.#scheduler.cancel(this.#timeout);
    if (this.#isWatching) for (const partition of this.#partitions) partition?.unwatch(this);
  }

  partitionChanged(_: Partition, change: PartitionEvent): void {
    if (change !== 'log-end' && this.#round !== 'awaited') this.#scheduler.atIterationEnd(this);
  }

  onIterationEnd(): void {
    this.#read();
  }

  runCoalesced(): void {
    this.#round = 'over';
    this.#read();
  }

  expired(): void {
    this.#timeout = undefined;
    this.#mayWait = false;
    this.#read();
  }

  #read(): void {
    if (this.#finished || this.#loading > 0) return;
    const answers: PartitionFetchResult[] = [];
    let bytes = 0;
    let promisedBytes = 0;
    let isLeftOver = false;
    let isUrgent = !this.#mayWait;
    const isGathered = this.#round === 'over';
    for (let i = 0; i < this.#partitions.length; i++) {
      const partition = this.#partitions[i];
      const asked = this.#request.partitions[i]!;
      const maxBytes = Math.min(asked.maxBytes, this.#request.maxBytes - bytes - promisedBytes);
      let read = partition?.read(within(asked, maxBytes, bytes === 0, isGathered)) ?? UNKNOWN;
      if (needsLeadershipCheck(read) && this.#leads?.get(partition!) === false) read = NOT_LEADER;
      if (read.kind === 'cold') read = this.#unreadable.get(partition!) ?? read;
      if (read.kind === 'cold') {
        // Loaded for this very fetch, it may have left again for others: then they are enough for an answer.
        if (bytes + promisedBytes === 0 || (!this.#hasLoaded && maxBytes > 0)) {
          this.#load(partition!, asked.fetchOffset, maxBytes);
          promisedBytes += maxBytes;
        }
        read = { kind: 'served', batches: [], bytes: 0, next: asked.fetchOffset };
      }
      // At the moment of the answer, as is the list of aborted transactions in it.
      const { highWatermark, lastStableOffset, startOffset: logStartOffset } = partition?.log ?? NOWHERE;
      if (read.kind === 'served') {
        bytes += read.bytes;
        if (read.next < (asked.readCommitted ? lastStableOffset : highWatermark)) isLeftOver = true;
      } else isUrgent = true;
      answers.push({ read, highWatermark, lastStableOffset, logStartOffset });
    }
    // Whole batches seldom fill the room to the last byte. Waiting brings no more of what is there already.
    if (isLeftOver && bytes > 0) isUrgent = true;
    if (this.#loading > 0 || this.#awaitsEnds(answers)) return;
    if (isUrgent || (bytes >= this.#request.minBytes && !this.#gathers(answers, bytes)))
      this.#answer(answers, isLeftOver);
  }

  /**
   * Starts the leadership checks that these reads need, and waits for acknowledged records that the consumer would miss at
   * the end of the log. Each happens once per fetch. True means that all partitions are read again afterwards.
   */
  #awaitsEnds(answers: readonly PartitionFetchResult[]): boolean {
    let unconfirmed: Set<Partition> | undefined;
    let unflushed: Set<Partition> | undefined;
    for (let i = 0; i < answers.length; i++) {
      const { read, highWatermark } = answers[i]!;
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

  /** Whether the answer waits for the next round. */
  #gathers(answers: readonly PartitionFetchResult[], bytes: number): boolean {
    if (this.#round !== 'none') return this.#round === 'awaited';
    if (bytes === 0 || bytes >= GATHERED_BYTES) return false;
    const isForCrowd = answers.every(({ read }, i) => !hasRecords(read) || this.#partitions[i]!.audience.isCrowd);
    if (!isForCrowd || this.#scheduler.now() >= this.#gathersUntil) return false;
    this.#round = 'awaited';
    this.#scheduler.coalesce(this.#gathersUntil, this);
    return true;
  }

  #answer(answers: PartitionFetchResult[], isLeftOver: boolean): void {
    this.cancel();
    for (let i = 0; i < answers.length && !isLeftOver; i++) {
      const { read } = answers[i]!;
      if (hasRecords(read)) this.#partitions[i]!.audience.reached(read.next);
    }
    this.#done(answers);
  }

  /** What is not in memory is brought there; then everything is read again. */
  #load(partition: Partition, from: Offset, maxBytes: number): void {
    this.#loading++;
    partition.log.load(from, Math.max(maxBytes, 1), (error) => {
      this.#loading--;
      this.#hasLoaded = true;
      if (error !== null) this.#unreadable.set(partition, error.code === 'EBADMSG' ? CORRUPT : UNREADABLE);
      this.#read();
    });
  }
}

function hasRecords(read: PartitionRead): read is Extract<PartitionRead, { readonly kind: 'served' }> {
  return read.kind === 'served' && read.bytes > 0;
}

/**
 * Field by field: a spread makes more garbage, and this runs for each partition of each fetch. What was gathered lies in the
 * cache and leaves by one write; regions would take three for each partition.
 */
function within(
  asked: FetchRequest['partitions'][number],
  maxBytes: number,
  atLeastOne: boolean,
  isGathered: boolean,
): PartitionFetch {
  const { fetchOffset, leaderEpoch, lastFetchedEpoch, fromFollowers, lacksZstd, readCommitted, rack } = asked;
  const fetch = {
    fetchOffset,
    maxBytes,
    atLeastOne,
    leaderEpoch,
    lastFetchedEpoch,
    fromFollowers,
    lacksZstd,
    readCommitted,
    takesRegions: asked.takesRegions && !isGathered,
    rack,
  };
  return fetch satisfies Record<keyof PartitionFetch, unknown>;
}

const NONE = -1 as Offset;
const NOWHERE = { highWatermark: NONE, lastStableOffset: NONE, startOffset: NONE };
const UNKNOWN = { kind: 'error', error: Errors.UNKNOWN_TOPIC_OR_PARTITION } as const;
const NOT_LEADER = { kind: 'error', error: Errors.NOT_LEADER_OR_FOLLOWER } as const;
const UNREADABLE = { kind: 'error', error: Errors.KAFKA_STORAGE_ERROR } as const;
/** Nobody has a sound copy: the client may go on behind it. */
const CORRUPT = { kind: 'error', error: Errors.CORRUPT_MESSAGE } as const;
