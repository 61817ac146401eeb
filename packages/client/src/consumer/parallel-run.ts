import { getOrCreate, partitionName } from '@moldau/core';
import { Fifo } from '../producer/fifo.ts';
import type { ConsumerRecord, TopicPartition } from '../record.ts';
import type { Intake } from './consumer-contract.ts';
import type { RecordFailure } from './consumer-reporter.ts';
import type { TrackedRecord } from './group/held-partitions.ts';
import { type BacklogLimits, Backlogs, type PartitionBacklog } from './partition-backlog.ts';
import type { Outcome } from './retrier.ts';
import { withRecordPosition } from './run-host.ts';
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
   * Returns undefined if the partition has been revoked.
   */
  begin(record: TrackedRecord): ((isDone: boolean) => void) | undefined;
  /** Whether this member still owns the record's partition. */
  has(record: TrackedRecord): boolean;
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

/** Calls `handle` for many records concurrently, but in order within a partition or key. */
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
  #isAbandoned = false;
  readonly #failed: TrackedRecord[] = [];
  #failure: { readonly error: unknown } | undefined;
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
   * threw.
   */
  async run(): Promise<void> {
    try {
      while (await this.#pollMore());
    } catch (error) {
      this.end();
      // A hung handler may have caused the error. The consumer has then lost its partitions, so wait only for handlers
      // whose partition it still owns.
      while (!this.#isAbandoned && this.#inProgress.values().some((record) => this.#source.has(record)))
        await this.#nextChange();
      throw error;
    }
    this.end();
    while (!this.#isAbandoned && this.#inProgress.size > 0) await this.#nextChange();
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  /** Makes `run` settle without waiting for the handlers that are still running. */
  abandon(failure?: { readonly error: unknown }): void {
    this.#isAbandoned = true;
    this.#failure ??= failure;
    this.#changed();
  }

  /** Whether the run starts no more handlers, and only waits for the running ones. */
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

  /** The number of records of a partition that were polled and wait for a handler. */
  waiting(partition: TopicPartition): number {
    return this.#backlogs.of(partition).records;
  }

  /** The records that were polled but not processed. Call it after the run has ended. */
  *unhandled(): Generator<TrackedRecord> {
    yield* this.#failed;
    for (const { records } of this.#queues.values())
      for (let record = records.shift(); record !== undefined; record = records.shift()) yield record;
  }

  /** Starts no more handlers. */
  end(): void {
    this.#isEnding = true;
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
      queue.backlog.ready--;
      if (this.#source.isPaused(queue.records.first!.record)) this.#paused.push(queue);
      else void this.#handleNext(queue);
    }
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
        }
      } catch (error) {
        ended(false);
        this.#failed.push(tracked);
        this.#failure ??= { error: withRecordPosition(error, record) };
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
