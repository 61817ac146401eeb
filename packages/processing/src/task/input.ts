import type { ConsumerRecord, TopicPartition } from '@moldau/client';
import { RECORD_OBJECT_BYTES, sizeOf } from '@moldau/client/internal';

/** A partition with this much unprocessed input is paused. */
const BUFFERED_MAX = { records: 2000, bytes: 1024 * 1024 } as const;
const ENDS_MAX = 100;

/** What the consumer knows about a partition. */
export interface Observation {
  readonly position: number;
  /** Undefined before the first fetch. */
  readonly lag: number | undefined;
  /** The high watermark, unless the leader is not responding. */
  readonly end: number | undefined;
  /** When the fetch that returned it was sent, by the monotonic clock. */
  readonly fetchedAt: number;
  /** Whether that was recently. */
  readonly isCurrent: boolean;
}

/** The polled records of one partition. It keeps them until they are committed, so a rewind needs no fetch. */
export class Input implements TopicPartition {
  readonly topic: string;
  readonly partition: number;
  /** The high watermark when the task was restored. */
  readonly backlogEnd: number;
  committedOffset: number;
  /** The number and size of the records that are processed but not committed. */
  taken = 0;
  takenBytes = 0;
  /** The offset of a failed record, before which processing stops. */
  stopAt: number = Number.POSITIVE_INFINITY;
  readonly #idleMs: number;
  #records: ConsumerRecord[] = [];
  #bytes = 0;
  #observed: Observation;
  /** The latest observation of each high watermark, from the last one that is committed. */
  #ends: Observation[] = [];
  #observedMs = 0;
  #quietMs = 0;
  #uncountedIdleMs = 0;

  constructor({ topic, partition }: TopicPartition, offset: number, backlogEnd: number, idleMs: number) {
    this.topic = topic;
    this.partition = partition;
    this.committedOffset = offset;
    this.backlogEnd = backlogEnd;
    this.#idleMs = idleMs;
    this.#observed = {
      position: offset,
      lag: undefined,
      end: undefined,
      fetchedAt: Number.NEGATIVE_INFINITY,
      isCurrent: false,
    };
  }

  get next(): ConsumerRecord | undefined {
    const record = this.#records[this.taken];
    return record !== undefined && record.offset < this.stopAt ? record : undefined;
  }

  /** The offset at which processing continues. */
  get offset(): number {
    return this.#records[this.taken]?.offset ?? this.#observed.position;
  }

  get lag(): number | undefined {
    const { lag } = this.#observed;
    return lag === undefined ? undefined : lag + this.#records.length - this.taken;
  }

  /** The records that are polled but not committed. */
  get records(): readonly ConsumerRecord[] {
    return this.#records;
  }

  /** The memory of the records that are not processed yet. */
  get waitingBytes(): number {
    return this.#bytes - this.takenBytes + (this.#records.length - this.taken) * RECORD_OBJECT_BYTES;
  }

  get isFull(): boolean {
    const { records, bytes } = BUFFERED_MAX;
    return this.#records.length - this.taken >= records || this.#bytes - this.takenBytes >= bytes;
  }

  get isIdle(): boolean {
    return this.#quietMs >= this.#idleMs && this.#observed.isCurrent;
  }

  /** Whether the last record was written recently, and not read from a backlog. */
  get isLive(): boolean {
    return this.lag === 0 && this.#observedMs >= this.#idleMs && this.#observed.isCurrent;
  }

  get fetchedAt(): number {
    return this.#observed.fetchedAt;
  }

  /** Every record that was acknowledged before this time is processed. */
  get processedUpTo(): number {
    return this.#ends[this.#lastEndReached]?.fetchedAt ?? Number.NEGATIVE_INFINITY;
  }

  get #lastEndReached(): number {
    return this.#ends.findLastIndex(({ end }) => end! <= this.offset);
  }

  add(record: ConsumerRecord): void {
    this.#records.push(record);
    this.#bytes += sizeOf(record);
  }

  /** Called after each poll, once its records are added. */
  observe(observed: Observation, elapsedMs: number): void {
    this.#observed = observed;
    this.#observedMs += elapsedMs;
    if (observed.end !== undefined) {
      if (this.#ends.at(-1)?.end === observed.end || this.#ends.length === ENDS_MAX) this.#ends.pop();
      this.#ends.push(observed);
    }
    if (observed.position === observed.end && this.lag === 0) {
      this.#quietMs += elapsedMs;
      this.#uncountedIdleMs += Math.max(Math.min(elapsedMs, this.#quietMs - this.#idleMs), 0);
    } else this.#quietMs = this.#uncountedIdleMs = 0;
  }

  /** Returns for how long the partition has been idle since the last call. */
  takeIdleMs(): number {
    const idleMs = Math.floor(this.#uncountedIdleMs);
    this.#uncountedIdleMs -= idleMs;
    return idleMs;
  }

  take(): void {
    this.takenBytes += sizeOf(this.#records[this.taken++]!);
  }

  commit(): void {
    this.committedOffset = this.offset;
    this.#ends = this.#ends.slice(Math.max(this.#lastEndReached, 0));
    this.#records = this.#records.slice(this.taken);
    this.#bytes -= this.takenBytes;
    this.taken = this.takenBytes = 0;
  }

  rewind(): void {
    if (this.taken > 0) this.#quietMs = this.#uncountedIdleMs = 0;
    this.taken = this.takenBytes = 0;
  }
}
