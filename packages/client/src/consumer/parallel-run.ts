import { MoldauError } from '@moldau/core';
import { Fifo } from '../producer/fifo.ts';
import type { ConsumerRecord, TopicPartition } from '../record.ts';
import { partitionName } from './group/held-partition.ts';
import type { TrackedRecord } from './group/unfinished-records.ts';
import { type BacklogLimits, PartitionBacklog } from './partition-backlog.ts';
import { PartitionMap } from './partition-map.ts';

export interface RunOptions {
  /** A record is done when it resolves. */
  readonly handle: (record: ConsumerRecord) => unknown;
  /** Records in work at once at most; 1 unless told. */
  readonly concurrency?: number;
  /** What keeps its order, one record after the other: each partition (unless told), or each key of it. */
  readonly by?: 'partition' | 'key';
  /** How often `handle` is called again for a record that it failed for; 0 unless told. */
  readonly retries?: number;
  /**
   * Where a record goes that failed for good. Without it `run` ends with the error, whose `record` says which one it was, and
   * the record comes again.
   */
  readonly deadLetterTopic?: string;
  /** Ends the run. Handlers that have begun may finish; a record whose handler fails from then on is delivered again. */
  readonly signal?: AbortSignal;
}

export interface ParallelRunOptions extends Required<Pick<RunOptions, 'concurrency' | 'by'>> {
  /** Resolves to whether the record is done; if not, nothing more is begun. */
  readonly handle: (record: ConsumerRecord) => Promise<boolean>;
  /** What is taken of each partition and not begun, unless keys block it. */
  readonly share: BacklogLimits;
}

export interface WorkSource {
  /** The next records, of each partition at most `roomOf` it. None: there will be no more, or the signal aborts. */
  next(roomOf: (partition: TopicPartition) => number, signal: AbortSignal): Promise<readonly TrackedRecord[]>;
  /** A partition has room again: `next` shall look for its records. */
  opened(): void;
  isPaused(partition: TopicPartition): boolean;
  /** Undefined: the partition was given up meanwhile, and the record is another member's. */
  begin(record: TrackedRecord): ((isDone: boolean) => void) | undefined;
  /** Whether a record that was begun is still this member's. */
  has(record: TrackedRecord): boolean;
}

/** Throws INVALID_CONFIG. */
export function checkRunOptions({ handle, concurrency = 1, by = 'partition', retries = 0 }: RunOptions): void {
  const wrong = (what: string, hint: string) => new MoldauError('INVALID_CONFIG', what, { hint });
  if (typeof handle !== 'function') throw wrong('handle', 'give run a function that takes a record');
  if (!Number.isInteger(concurrency) || concurrency < 1)
    throw wrong(`concurrency=${concurrency}`, 'write a whole number from 1 on');
  if (!Number.isInteger(retries) || retries < 0) throw wrong(`retries=${retries}`, 'write a whole number from 0 on');
  if (by !== 'partition' && by !== 'key') throw wrong(`by=${by}`, 'write partition or key');
}

/** The share of a partition, a record without a key, or the name of its partition and key. */
type StrandName = PartitionBacklog | ConsumerRecord | string;

/** Records that are handled one after the other. */
interface Strand {
  readonly name: StrandName;
  readonly records: Fifo<TrackedRecord>;
  readonly share: PartitionBacklog;
}

/** Gives each record to `handle`, many at once, but one after the other within a partition or key. */
export class ParallelRun {
  readonly #source: WorkSource;
  readonly #options: ParallelRunOptions;
  readonly #shares = new PartitionMap<PartitionBacklog>();
  readonly #strands = new Map<StrandName, Strand>();
  /** Strands of which no record is in work. */
  readonly #ready = new Fifo<Strand>();
  /** Those of paused partitions. */
  #resting: Strand[] = [];
  readonly #failing = new AbortController();
  readonly #inWork = new Set<TrackedRecord>();
  #isOver = false;
  #isAbandoned = false;
  readonly #failed: TrackedRecord[] = [];
  #failure: { readonly error: unknown } | undefined;
  #changed: () => void = () => {};

  constructor(source: WorkSource, options: ParallelRunOptions) {
    this.#source = source;
    this.#options = options;
  }

  /** Resolves when the source has ended and all that was begun is finished; rejects with what `handle` threw first. */
  async run(): Promise<void> {
    try {
      while (await this.#takeMore());
    } catch (error) {
      this.#isOver = true;
      // A handler that never comes back may be the reason, and its partition is gone then.
      while (!this.#isAbandoned && this.#inWork.values().some((record) => this.#source.has(record)))
        await this.#change();
      throw error;
    }
    this.#isOver = true;
    while (!this.#isAbandoned && this.#inWork.size > 0) await this.#change();
    if (this.#failure !== undefined) throw this.#failure.error;
  }

  /** The time for the handlers is up: `run` settles without waiting for those that have not returned. */
  abandon(failure?: { readonly error: unknown }): void {
    this.#isAbandoned = true;
    this.#failure ??= failure;
    this.#changed();
  }

  /** Whether it only waits for its last handlers. */
  get isEnding(): boolean {
    return this.#isOver;
  }

  /** Something was resumed, or partitions came and went. */
  lookAgain(): void {
    const rested = this.#resting;
    this.#resting = [];
    for (const strand of rested) this.#queue(strand);
    this.#start();
    this.#changed();
  }

  /** Records of a partition that were taken and not begun. */
  waiting(partition: TopicPartition): number {
    return this.#shares.get(partition)?.records ?? 0;
  }

  /** After the end: records that were taken and are not done. */
  *unhandled(): Generator<TrackedRecord> {
    yield* this.#failed;
    for (const { records } of this.#strands.values())
      for (let record = records.shift(); record !== undefined; record = records.shift()) yield record;
  }

  async #takeMore(): Promise<boolean> {
    const roomOf = (partition: TopicPartition) => this.#shareOf(partition).takeRoom();
    const records = await this.#source.next(roomOf, this.#failing.signal);
    for (const record of records) this.#add(record);
    this.#start();
    return records.length > 0 && this.#failure === undefined;
  }

  #shareOf(partition: TopicPartition): PartitionBacklog {
    let share = this.#shares.get(partition);
    if (share === undefined) {
      share = new PartitionBacklog(this.#options.share, this.#options.by === 'key');
      this.#shares.add(partition, share);
    }
    return share;
  }

  #add(tracked: TrackedRecord): void {
    const { record } = tracked;
    const share = this.#shareOf(record);
    const name = this.#options.by === 'key' ? keyName(record) : share;
    let strand = this.#strands.get(name);
    if (strand === undefined) {
      strand = { name, records: new Fifo(), share };
      this.#strands.set(name, strand);
      this.#queue(strand);
    }
    strand.records.push(tracked);
    share.add(record);
  }

  #queue(strand: Strand): void {
    this.#ready.push(strand);
    strand.share.ready++;
  }

  #start(): void {
    while (this.#inWork.size < this.#options.concurrency && this.#ready.length > 0 && !this.#isOver) {
      const strand = this.#ready.shift()!;
      strand.share.ready--;
      if (this.#source.isPaused(strand.records.first!.record)) this.#resting.push(strand);
      else void this.#workOn(strand);
    }
  }

  async #workOn(strand: Strand): Promise<void> {
    const tracked = strand.records.shift()!;
    const { record } = tracked;
    strand.share.remove(record);
    this.#inWork.add(tracked);
    if (strand.share.hasOpened()) this.#source.opened();
    const ended = this.#source.begin(tracked);
    if (ended !== undefined)
      try {
        const isDone = await this.#options.handle(record);
        ended(isDone);
        if (!isDone) {
          this.#failed.push(tracked);
          this.#isOver = true; // or the next of its strand would overtake it
        }
      } catch (error) {
        ended(false);
        this.#failed.push(tracked);
        this.#failure ??= { error: withPlace(error, record) };
        this.#isOver = true;
        this.#failing.abort();
      }
    this.#inWork.delete(tracked);
    if (strand.records.length > 0) this.#queue(strand);
    else this.#strands.delete(strand.name);
    this.#start();
    this.#changed();
  }

  #change(): Promise<void> {
    return new Promise((resolve) => {
      this.#changed = resolve;
    });
  }
}

function keyName(record: ConsumerRecord): StrandName {
  return record.key === null ? record : `${partitionName(record)} ${record.key.toString('latin1')}`;
}

/** Somebody will look for the record. */
function withPlace(error: unknown, { topic, partition, offset }: ConsumerRecord): unknown {
  if (error instanceof Error && Object.isExtensible(error) && !('record' in error))
    Object.assign(error, { record: { topic, partition, offset } });
  return error;
}
