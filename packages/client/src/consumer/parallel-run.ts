import { getOrCreate, partitionName } from '@moldau/core';
import { Fifo } from '../producer/fifo.ts';
import type { ConsumerRecord, TopicPartition } from '../record.ts';
import type { Intake } from './consumer-contract.ts';
import type { RecordFailure } from './consumer-reporter.ts';
import type { TrackedRecord } from './group/held-partitions.ts';
import { type BacklogLimits, Backlogs, type PartitionBacklog } from './partition-backlog.ts';
import type { Outcome } from './retrier.ts';
import { precedes, withoutRecordPosition, withRecordPosition } from './run-host.ts';
import type { RunOptions } from './run-options.ts';

export interface ParallelRunOptions {
  readonly concurrency: number;
  readonly by: NonNullable<RunOptions['by']>;
  /** After an unfinished record no more handlers start, unless its partition is leaving. */
  readonly handle: (record: TrackedRecord) => Promise<Outcome>;
  readonly writeDeadLetter: (failure: RecordFailure) => Promise<'done' | 'unfinished'>;
  /**
   * Limits the records that are polled but not started. With `by: 'key'` a partition's limit is raised while all of its
   * records wait behind a running handler for their key.
   */
  readonly backlog: BacklogLimits;
}

export interface WorkSource {
  /**
   * Returns the next records, at most `roomOf` per partition. The result is empty if the consumer closes or a signal
   * aborts.
   */
  next(roomOf: (partition: TopicPartition) => number, signal: AbortSignal): Promise<readonly TrackedRecord[]>;
  /** Called after each poll, to free the memory that the waiting records do not need. */
  compact(waiting: () => Iterable<ConsumerRecord>): void;
  /** Reports that a partition's backlog has space again, so that a waiting `next` checks it. */
  onSpaceAvailable(): void;
  isPaused(partition: TopicPartition): boolean;
  /**
   * Marks the record as being processed. Returns a callback for when its handler finishes, with true if it succeeded.
   * Returns undefined if `has` is false.
   */
  begin(record: TrackedRecord): ((isDone: boolean) => void) | undefined;
  /** Whether this member still owns the record's partition, and no seek has discarded the record. */
  has(record: TrackedRecord): boolean;
  /** Whether another member may already own the record's partition. */
  isLost(record: TrackedRecord): boolean;
  /** Whether the group knows of an earlier unfinished record. The run drops those of a partition that is leaving. */
  followsUnfinished(record: TrackedRecord): boolean;
  /** Called when the run has stopped starting handlers. */
  onEnding(): void;
}

/** Identifies a queue: a partition's backlog, a record without a key, or the name of a partition and key. */
type QueueKey = PartitionBacklog | ConsumerRecord | string;

/** Records that are handled one after the other. */
interface OrderedQueue {
  readonly name: QueueKey;
  readonly records: Fifo<TrackedRecord>;
  readonly backlog: PartitionBacklog;
}

interface RunFailure {
  readonly error: unknown;
  readonly tracked?: TrackedRecord;
}

/**
 * Calls `handle` for many records concurrently, but in order within a partition or key. After a failure it still handles
 * the earlier records of that partition, so that the application can seek past the failed one.
 */
export class ParallelRun implements Intake {
  readonly hasSlowWork = true;
  readonly #source: WorkSource;
  readonly #options: ParallelRunOptions;
  readonly #backlogs: Backlogs;
  readonly #queues = new Map<QueueKey, OrderedQueue>();
  /** Each partition's queues whose next record can start, because none of their records is being handled. */
  readonly #readyOf = new Map<PartitionBacklog, Fifo<OrderedQueue>>();
  /** Those that are not empty. They start one record each in rotation, so that no backlog delays another partition. */
  readonly #ready = new Fifo<Fifo<OrderedQueue>>();
  /** Queues of paused partitions. */
  #paused: OrderedQueue[] = [];
  readonly #failing = new AbortController();
  readonly #inProgress = new Set<TrackedRecord>();
  #isEnding = false;
  /** Not even the records before a failed one start. */
  #isStopped = false;
  #isAbandoned = false;
  readonly #failed: TrackedRecord[] = [];
  #failure: RunFailure | undefined;
  #changed: () => void = () => {};

  constructor(source: WorkSource, options: ParallelRunOptions) {
    this.#source = source;
    this.#options = options;
    this.#backlogs = new Backlogs(options.backlog, options.by === 'key', () => this.isIdle());
  }

  bytesOf(partition: TopicPartition): number {
    return this.#backlogs.takeBytes(this.#backlogs.of(partition));
  }

  isIdle(): boolean {
    return this.#inProgress.size < this.#options.concurrency && this.#ready.length === 0;
  }

  /**
   * Resolves when the source has ended and all handlers have returned. Rejects with the first error that `handle`
   * threw, or with that of an earlier record of the same partition.
   */
  async run(): Promise<void> {
    try {
      while (await this.#pollMore());
    } catch (error) {
      this.end();
      // A hung handler may have caused the error. The consumer has then lost its partitions, so wait only for handlers
      // whose partition it still owns.
      while (!this.#isAbandoned && this.#inProgress.values().some((record) => !this.#source.isLost(record)))
        await this.#nextChange();
      throw error;
    }
    this.#isEnding = true;
    this.#source.onEnding();
    while (!this.#isAbandoned && this.#inProgress.size > 0) await this.#nextChange();
    if (this.#failure !== undefined) throw this.#errorOf(this.#failure);
  }

  #errorOf({ error, tracked }: RunFailure): unknown {
    if (tracked === undefined) return error;
    const followsUnfinished =
      this.#source.followsUnfinished(tracked) || this.unhandled().some((other) => this.#precedesFailure(other));
    return (followsUnfinished ? withoutRecordPosition : withRecordPosition)(error, tracked.record);
  }

  #precedesFailure(tracked: TrackedRecord): boolean {
    const failed = this.#failure?.tracked;
    if (failed === undefined || !precedes(tracked.record, failed.record)) return false;
    return this.#source.has(tracked) && this.#source.has(failed);
  }

  /** Makes `run` settle without waiting for the handlers that are still running. */
  abandon(failure?: { readonly error: unknown }): void {
    this.#isAbandoned = this.#isStopped = true;
    this.#failure ??= failure;
    this.#changed();
  }

  /** Whether the run polls no more, and starts only the records before a failed one. */
  get isEnding(): boolean {
    return this.#isEnding;
  }

  /** Called when a partition was resumed or the assignment has changed. */
  recheck(): void {
    const paused = this.#paused;
    this.#paused = [];
    for (const queue of paused) this.#markReady(queue);
    this.#start();
    this.#changed();
  }

  /** Drops the waiting records of a partition. Their queues stay, so that no new record overtakes a running handler. */
  discard(partition: TopicPartition): void {
    const backlog = this.#backlogs.of(partition);
    if (backlog.records === 0) return;
    for (const queue of this.#queues.values())
      while (queue.backlog === backlog && queue.records.length > 0)
        this.#backlogs.remove(backlog, queue.records.shift()!.record);
    this.#checkSpace(backlog);
  }

  /** The number of records of a partition that were polled and wait for a handler. */
  waiting(partition: TopicPartition): number {
    return this.#backlogs.of(partition).records;
  }

  /** The records that were polled but not processed. Call it after the run has ended. */
  *unhandled(): Generator<TrackedRecord> {
    yield* this.#failed;
    for (const { records } of this.#queues.values()) yield* records;
  }

  /** Starts no more handlers. */
  end(): void {
    this.#isEnding = this.#isStopped = true;
    this.#source.onEnding();
  }

  async #pollMore(): Promise<boolean> {
    const roomOf = (partition: TopicPartition) => this.#backlogs.recordsOf(this.#backlogs.of(partition));
    const records = await this.#source.next(roomOf, this.#failing.signal);
    for (const record of records) this.#add(record);
    this.#source.compact(() => this.#waitingRecords());
    this.#start();
    return records.length > 0 && this.#failure === undefined;
  }

  *#waitingRecords(): Generator<ConsumerRecord> {
    for (const { records } of this.#queues.values()) for (const { record } of records) yield record;
  }

  #add(tracked: TrackedRecord): void {
    const { record } = tracked;
    const backlog = this.#backlogs.of(record);
    const name = this.#options.by === 'key' ? keyName(record) : backlog;
    let queue = this.#queues.get(name);
    if (queue === undefined) {
      queue = { name, records: new Fifo(), backlog };
      this.#queues.set(name, queue);
      this.#markReady(queue);
    }
    queue.records.push(tracked);
    this.#backlogs.add(backlog, record);
  }

  #markReady(queue: OrderedQueue): void {
    const queues = getOrCreate(this.#readyOf, queue.backlog, () => new Fifo<OrderedQueue>());
    if (queues.length === 0) this.#ready.push(queues);
    queues.push(queue);
    queue.backlog.ready++;
  }

  #start(): void {
    while (this.#inProgress.size < this.#options.concurrency && this.#ready.length > 0 && !this.#isEnding) {
      const queues = this.#ready.shift()!;
      const queue = queues.shift()!;
      if (queues.length > 0) this.#ready.push(queues);
      this.#startQueue(queue);
    }
    const failed = this.#failure?.tracked;
    if (failed === undefined) return;
    const queues = this.#readyOf.get(this.#backlogs.of(failed.record))!;
    while (this.#inProgress.size < this.#options.concurrency && queues.length > 0 && !this.#isStopped)
      this.#startQueue(queues.shift()!);
  }

  #startQueue(queue: OrderedQueue): void {
    const { first } = queue.records;
    queue.backlog.ready--;
    if (first === undefined) this.#queues.delete(queue.name);
    else if (this.#source.isPaused(first.record)) this.#paused.push(queue);
    else if (!this.#isEnding || this.#precedesFailure(first)) void this.#handleNext(queue);
  }

  async #handleNext(queue: OrderedQueue): Promise<void> {
    const tracked = queue.records.shift()!;
    const { record } = tracked;
    this.#backlogs.remove(queue.backlog, record);
    this.#inProgress.add(tracked);
    this.#checkSpace(queue.backlog);
    const ended = this.#source.begin(tracked);
    if (ended !== undefined)
      try {
        let outcome = await this.#options.handle(tracked);
        if (typeof outcome === 'object') outcome = await this.#options.writeDeadLetter(outcome);
        ended(outcome === 'done');
        if (outcome === 'paused') {
          queue.records.unshift(tracked);
          this.#backlogs.add(queue.backlog, record);
        } else if (outcome === 'unfinished' && this.#source.has(tracked)) {
          this.#failed.push(tracked);
          this.#isEnding = true; // Otherwise the next record of the queue would overtake this unprocessed one.
          this.#isStopped ||= this.#failure === undefined || this.#precedesFailure(tracked);
        }
      } catch (error) {
        ended(false);
        this.#failed.push(tracked);
        if (this.#failure === undefined || this.#precedesFailure(tracked)) this.#failure = { error, tracked };
        this.#isEnding = true;
        this.#failing.abort();
      }
    this.#inProgress.delete(tracked);
    if (queue.records.length > 0) this.#markReady(queue);
    else this.#queues.delete(queue.name);
    this.#start();
    if (this.isIdle()) this.#checkSpace(queue.backlog);
    this.#changed();
  }

  #checkSpace(backlog: PartitionBacklog): void {
    if (this.#backlogs.hasRegainedSpace(backlog)) this.#source.onSpaceAvailable();
  }

  #nextChange(): Promise<void> {
    return new Promise((resolve) => {
      this.#changed = resolve;
    });
  }
}

function keyName(record: ConsumerRecord): QueueKey {
  return record.key === null ? record : `${partitionName(record)} ${record.key.toString('latin1')}`;
}
