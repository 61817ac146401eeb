import type { DeadlineScheduler, Expiring, IterationTask, WheelEntry } from '@moldau/core';
import { FetchAllowance } from '@moldau/replication';
import type { Holder } from '../partition/record-states.ts';
import { type RecordWaiter, SharePartition } from '../partition/share-partition.ts';
import type { ShareError, ShareFetchRequest, ShareFetchResult, TopicIdPartition } from '../share-interface.ts';

const UNLIMITED = Number.POSITIVE_INFINITY;

/** The session of a fetch. */
export interface FetchSource {
  readonly holder: Holder;
  /** Drawn at the start of the session. */
  readonly number: number;
  /** The partitions in the order in which this fetch reads them. */
  readonly partitions: readonly TopicIdPartition[];
  readonly scheduler: DeadlineScheduler;
  resolve(partition: TopicIdPartition): SharePartition | ShareError;
  holdsIsolated(): boolean;
}

/**
 * One share fetch that may wait for records. Unlike a consumer's fetch it cannot read and discard, so it responds in
 * the same step in which it acquires anything.
 */
export class DelayedShareFetch implements RecordWaiter, Expiring, IterationTask {
  readonly #request: ShareFetchRequest;
  readonly #source: FetchSource;
  #done: ((results: readonly ShareFetchResult[]) => void) | undefined;
  /** By the index of the partition. */
  readonly #opened: (SharePartition | ShareError | undefined)[] = [];
  readonly #awaited = new Set<SharePartition>();
  readonly #allowance: FetchAllowance;
  #awaitsMemory = false;
  #mayWait: boolean;
  #hasWaitedForDisk = false;
  #timeout: WheelEntry | undefined;

  constructor(request: ShareFetchRequest, source: FetchSource, done: (results: readonly ShareFetchResult[]) => void) {
    this.#request = request;
    this.#source = source;
    this.#done = done;
    // The request's own limit is applied separately, because the first batch may exceed only that one.
    this.#allowance = new FetchAllowance(UNLIMITED, request.memory, source.scheduler);
    this.#mayWait = request.maxWaitMs > 0;
  }

  start(): void {
    const { scheduler } = this.#source;
    this.retry();
    if (this.#done !== undefined && this.#mayWait) this.#timeout = scheduler.after(this.#request.maxWaitMs, this);
  }

  retry(): void {
    if (this.#done === undefined || this.#awaitsMemory) return;
    const allowance = this.#allowance;
    allowance.begin();
    const targets = this.#source.partitions.map((partition, index) => this.#targetOf(partition, index));
    const opened = targets.filter((target) => target instanceof SharePartition);
    const isUrgent = !this.#mayWait || opened.length < targets.length;
    const results = isUrgent || this.#hasMinBytes(opened) ? this.#acquire(targets) : [];
    if (results.length === 0 && allowance.mustWait) return this.#awaitMemory(opened);
    const isLoading = opened.some(({ isLoading }) => isLoading);
    // A fetch that may not wait for new records still waits once for those on the disk.
    const waits = this.#mayWait || (!this.#hasWaitedForDisk && isLoading);
    if (results.length > 0 || !waits || allowance.isExhausted) return this.complete(results);
    if (!isLoading) allowance.release();
    this.#hasWaitedForDisk = !this.#mayWait;
    this.#watch(opened);
  }

  interrupted(partition: SharePartition, error: ShareError | undefined): void {
    this.#opened[this.#opened.indexOf(partition)] = error;
    this.#source.scheduler.atIterationEnd(this);
  }

  onIterationEnd(): void {
    this.retry();
  }

  expired(): void {
    this.#timeout = undefined;
    this.#mayWait = false;
    this.retry();
  }

  complete(results: readonly ShareFetchResult[] = []): void {
    const done = this.#done;
    this.cancel();
    done?.(results);
  }

  cancel(): void {
    this.#done = undefined;
    this.#allowance.release();
    if (this.#timeout !== undefined) this.#source.scheduler.cancel(this.#timeout);
    this.#timeout = undefined;
    for (const { waiters } of this.#awaited) waiters.delete(this);
    this.#awaited.clear();
  }

  #watch(partitions: readonly SharePartition[]): void {
    for (const partition of partitions) {
      this.#awaited.add(partition);
      partition.wait(this);
    }
  }

  /** No record is locked meanwhile, so other members can take the batch. */
  #awaitMemory(partitions: readonly SharePartition[]): void {
    this.#watch(partitions);
    this.#awaitsMemory = true;
    this.#allowance.wait(() => {
      this.#awaitsMemory = false;
      this.retry();
    });
  }

  readonly #admitsOversized = (bytes: number): boolean => {
    const fits = bytes <= this.#allowance.limitFor({});
    if (!fits) this.#allowance.lacks(bytes);
    return fits;
  };

  #targetOf(partition: TopicIdPartition, index: number): SharePartition | ShareError {
    const denial = this.#request.authorize?.(partition.topicId);
    if (denial !== undefined) return denial;
    this.#opened[index] ??= this.#source.resolve(partition);
    return this.#opened[index];
  }

  #hasMinBytes(partitions: readonly SharePartition[]): boolean {
    const minBytes = Math.min(this.#request.minBytes, this.#request.maxBytes);
    if (minBytes <= 1) return true;
    return partitions.reduce((bytes, partition) => bytes + partition.availableBytes(minBytes), 0) >= minBytes;
  }

  #acquire(targets: readonly (SharePartition | ShareError)[]): ShareFetchResult[] {
    const { holder, number, partitions } = this.#source;
    const { isRecordLimit } = this.#request;
    let { maxRecords } = this.#request;
    let maxBytes = Math.min(this.#request.maxBytes, this.#allowance.limitFor({}));
    let isFirst = true;
    let gathersSuspects = false;
    const results: ShareFetchResult[] = [];
    for (const [index, target] of targets.entries()) {
      const { topicId, partition } = partitions[index]!;
      if (!(target instanceof SharePartition)) {
        results.push({ topicId, partition, error: target });
        continue;
      }
      if (maxRecords <= 0 || this.#allowance.mustWait || (gathersSuspects && target.setSize !== UNLIMITED)) continue;
      const setSize: number = gathersSuspects ? UNLIMITED : isFirst ? this.#setSizeFor(target, targets) : 0;
      const demand = { holder, maxRecords, isRecordLimit, maxBytes, isFirst, admitsOversized: this.#admitsOversized };
      const acquired = target.acquire(demand, number, setSize);
      if (acquired === undefined) continue;
      results.push(
        'errorCode' in acquired ? { topicId, partition, error: acquired } : { topicId, partition, acquired },
      );
      if ('errorCode' in acquired) continue;
      isFirst = false;
      maxBytes -= acquired.bytes;
      for (const { firstOffset, lastOffset } of acquired.ranges) maxRecords -= lastOffset - firstOffset + 1;
      if (acquired.isIsolated && setSize === UNLIMITED) gathersSuspects = true;
      else if (acquired.isIsolated) maxRecords = 0;
    }
    return results;
  }

  /** The number of suspects that may come with the first one of `target`, including it. An unlimited set spans partitions. */
  #setSizeFor(target: SharePartition, targets: readonly (SharePartition | ShareError)[]): number {
    const { takesIsolated, takesSuspectSets, maxRecords } = this.#request;
    const { setSize } = target;
    if (setSize === 0 || !takesIsolated || this.#source.holdsIsolated()) return 0;
    const joins = (other: SharePartition | ShareError) =>
      other !== target && other instanceof SharePartition && other.setSize === UNLIMITED;
    const hasCompany = target.suspects > 1 || (setSize === UNLIMITED && targets.some(joins));
    return takesSuspectSets && maxRecords > 1 && hasCompany ? setSize : 1;
  }
}
