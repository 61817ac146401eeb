import { MoldauError } from '@moldau/core';
import { Fifo } from '../producer/fifo.ts';
import type { ConsumerRecord, TopicPartition } from '../record.ts';
import { partitionName } from './group/held-partition.ts';
import type { TrackedRecord } from './group/unfinished-records.ts';
import { type BacklogLimits, PartitionBacklog } from './partition-backlog.ts';
import { PartitionMap } from './partition-map.ts';

/** Options for {@link Consumer.run}. */
export interface RunOptions {
  /** Processes one record. The record counts as processed when the function returns, or when its promise resolves. */
  readonly handle: (record: ConsumerRecord) => unknown;
  /** The maximum number of records that are handled at the same time. Defaults to 1. */
  readonly concurrency?: number;
  /**
   * The unit within which records are handled one after another: each partition, or each key of a partition. With
   * `'key'`, records without a key have no order. Defaults to `'partition'`.
   */
  readonly by?: 'partition' | 'key';
  /**
   * How often `handle` is called again for a record after it has thrown. The delay starts at `retry.backoff.ms` and
   * doubles up to `retry.backoff.max.ms`. Defaults to 0.
   */
  readonly retries?: number;
  /**
   * The topic that receives a record after its last retry has failed. It must exist. Without it, `run` rejects with the
   * handler's error, whose `record` property gives the topic, partition and offset, and the record is delivered again.
   */
  readonly deadLetterTopic?: string;
  /** Ends the run. Running handlers may finish. A record whose handler fails from then on is delivered again. */
  readonly signal?: AbortSignal;
}

export interface ParallelRunOptions extends Required<Pick<RunOptions, 'concurrency' | 'by'>> {
  /** Resolves to whether the record was processed. After a false result no more handlers start. */
  readonly handle: (record: ConsumerRecord) => Promise<boolean>;
  /**
   * Limits the records per partition that are polled but not started. With `by: 'key'` the limit is raised while all of
   * them wait behind a running handler for their key.
   */
  readonly backlog: BacklogLimits;
}

export interface WorkSource {
  /**
   * Returns the next records, at most `roomOf` per partition. The result is empty if the consumer closes or a signal
   * aborts.
   */
  next(roomOf: (partition: TopicPartition) => number, signal: AbortSignal): Promise<readonly TrackedRecord[]>;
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
}

/** Throws INVALID_CONFIG if an option has an invalid value. */
export function checkRunOptions({ handle, concurrency = 1, by = 'partition', retries = 0 }: RunOptions): void {
  const invalidConfig = (what: string, hint: string) => new MoldauError('INVALID_CONFIG', what, { hint });
  if (typeof handle !== 'function')
    throw invalidConfig('the `handle` option of run()', 'pass a function that takes a record');
  if (!Number.isInteger(concurrency) || concurrency < 1)
    throw invalidConfig(`run() with concurrency=${concurrency}`, 'use an integer of at least 1');
  if (!Number.isInteger(retries) || retries < 0)
    throw invalidConfig(`run() with retries=${retries}`, 'use an integer of at least 0');
  if (by !== 'partition' && by !== 'key') throw invalidConfig(`run() with by=${by}`, "use 'partition' or 'key'");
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
export class ParallelRun {
  readonly #source: WorkSource;
  readonly #options: ParallelRunOptions;
  readonly #backlogs = new PartitionMap<PartitionBacklog>();
  readonly #queues = new Map<QueueKey, OrderedQueue>();
  /** The queues whose next record can start, because none of their records is being handled. */
  readonly #ready = new Fifo<OrderedQueue>();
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
  }

  /**
   * Resolves when the source has ended and all handlers have returned. Rejects with the first error that `handle`
   * threw.
   */
  async run(): Promise<void> {
    try {
      while (await this.#pollMore());
    } catch (error) {
      this.#isEnding = true;
      // A hung handler may have caused the error. The consumer has then lost its partitions, so wait only for handlers
      // whose partition it still owns.
      while (!this.#isAbandoned && this.#inProgress.values().some((record) => this.#source.has(record)))
        await this.#nextChange();
      throw error;
    }
    this.#isEnding = true;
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
    return this.#backlogs.get(partition)?.records ?? 0;
  }

  /** The records that were polled but not processed. Call it after the run has ended. */
  *unhandled(): Generator<TrackedRecord> {
    yield* this.#failed;
    for (const { records } of this.#queues.values())
      for (let record = records.shift(); record !== undefined; record = records.shift()) yield record;
  }

  async #pollMore(): Promise<boolean> {
    const roomOf = (partition: TopicPartition) => this.#backlogOf(partition).takeRoom();
    const records = await this.#source.next(roomOf, this.#failing.signal);
    for (const record of records) this.#add(record);
    this.#start();
    return records.length > 0 && this.#failure === undefined;
  }

  #backlogOf(partition: TopicPartition): PartitionBacklog {
    let backlog = this.#backlogs.get(partition);
    if (backlog === undefined) {
      backlog = new PartitionBacklog(this.#options.backlog, this.#options.by === 'key');
      this.#backlogs.add(partition, backlog);
    }
    return backlog;
  }

  #add(tracked: TrackedRecord): void {
    const { record } = tracked;
    const backlog = this.#backlogOf(record);
    const name = this.#options.by === 'key' ? keyName(record) : backlog;
    let queue = this.#queues.get(name);
    if (queue === undefined) {
      queue = { name, records: new Fifo(), backlog };
      this.#queues.set(name, queue);
      this.#markReady(queue);
    }
    queue.records.push(tracked);
    backlog.add(record);
  }

  #markReady(queue: OrderedQueue): void {
    this.#ready.push(queue);
    queue.backlog.ready++;
  }

  #start(): void {
    while (this.#inProgress.size < this.#options.concurrency && this.#ready.length > 0 && !this.#isEnding) {
      const queue = this.#ready.shift()!;
      queue.backlog.ready--;
      if (this.#source.isPaused(queue.records.first!.record)) this.#paused.push(queue);
      else void this.#handleNext(queue);
    }
  }

  async #handleNext(queue: OrderedQueue): Promise<void> {
    const tracked = queue.records.shift()!;
    const { record } = tracked;
    queue.backlog.remove(record);
    this.#inProgress.add(tracked);
    if (queue.backlog.hasRegainedSpace()) this.#source.onSpaceAvailable();
    const ended = this.#source.begin(tracked);
    if (ended !== undefined)
      try {
        const isDone = await this.#options.handle(record);
        ended(isDone);
        if (!isDone) {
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
    this.#changed();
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

/** Adds the failed record's position to the error, so that the application can find the record. */
function withRecordPosition(error: unknown, { topic, partition, offset }: ConsumerRecord): unknown {
  if (error instanceof Error && Object.isExtensible(error) && !('record' in error))
    Object.assign(error, { record: { topic, partition, offset } });
  return error;
}
