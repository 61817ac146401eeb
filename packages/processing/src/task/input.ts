import type { ConsumerRecord, TopicPartition } from '@moldau/client';
import type { ReaderPosition } from '@moldau/client/internal';
import { type Clock, maxOf, minOf, partitionName } from '@moldau/core';
import { ProgressWatch } from '../runtime/progress-watch.ts';
import { senderOf } from '../stages/repartition-record.ts';
import { InputQueue } from './input-queue.ts';
import type { ReceivedReports } from './received-reports.ts';
import type { TableDeletions } from './table-deletions.ts';

/** A partition with this much unprocessed input is paused. */
const WAITING_BYTES_MAX = 1024 * 1024;
const ENDS_MAX = 100;
/** Reading so many offsets again costs less than a seek past them. */
const SEEK_GAP_MIN = 1000;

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

export interface InputOptions extends TopicPartition {
  /** The offset of each queue. */
  readonly offsets: readonly number[];
  /** Whether each sender of a repartition has a queue. Otherwise every queue receives all records. */
  readonly isBySender: boolean;
  /** The high watermark when the task was restored. */
  readonly backlogEnd: number;
  readonly idleMs: number;
  readonly lookAheadBytes: number;
  /** Only a table has it. */
  readonly deletions?: TableDeletions | undefined;
  /** Only a repartition has it. */
  readonly reports?: ReceivedReports | undefined;
}

/**
 * One partition of a task. An ordered repartition has a queue for each sender, and a table that is joined before and after
 * a repartition has one for each side. Reading must not stop at a full queue, because the record for which it waits may
 * come later in the same partition. So the topic is the buffer: a queue drops records, and a seek fetches them again.
 */
export class Input implements TopicPartition {
  readonly topic: string;
  readonly partition: number;
  readonly name: string;
  readonly queues: readonly InputQueue[];
  readonly backlogEnd: number;
  readonly deletions: TableDeletions | undefined;
  readonly reports: ReceivedReports | undefined;
  readonly watch: ProgressWatch = new ProgressWatch();
  committedOffset: number;
  /** The offset of a failed record, before which processing stops. */
  stopAt: number | undefined;
  /** The memory that the waiting records of several queues may have together. */
  limitBytes: number = Number.POSITIVE_INFINITY;
  readonly #isBySender: boolean;
  readonly #idleMs: number;
  /** The queue for which the last seek was made, until it has its share of the memory. */
  #refilling: InputQueue | undefined;
  #observed: Observation;
  /** The latest observation of each high watermark, from the last one that is committed. */
  #ends: Observation[] = [];
  #observedMs = 0;
  #quietMs = 0;
  #uncountedIdleMs = 0;
  /** The last record that was taken could not be read. Such records advance no time, so more of them do not end the quiet. */
  #isUnreadable = false;

  constructor(options: InputOptions) {
    const { topic, partition, offsets, isBySender, backlogEnd, idleMs, lookAheadBytes, deletions, reports } = options;
    this.topic = topic;
    this.partition = partition;
    this.name = partitionName(this);
    this.queues = offsets.map((offset) => new InputQueue(offset, lookAheadBytes));
    this.committedOffset = this.offset;
    this.backlogEnd = backlogEnd;
    this.deletions = deletions;
    this.reports = reports;
    this.#isBySender = isBySender && offsets.length > 1;
    this.#idleMs = idleMs;
    this.#observed = {
      position: this.offset,
      lag: undefined,
      end: undefined,
      fetchedAt: Number.NEGATIVE_INFINITY,
      isCurrent: false,
    };
  }

  /** All records below this offset are processed. */
  get offset(): number {
    return minOf(this.queues.map(({ offset }) => offset));
  }

  /** The offset of the consumer's next record. */
  get position(): number {
    return this.#observed.position;
  }

  /** What a consumer must seek to. */
  get readerPosition(): ReaderPosition {
    return { offset: this.position, compactedTo: this.deletions?.compactedTo };
  }

  /** The partition is known to have all offsets below this one. */
  get knownEnd(): number {
    return maxOf([this.backlogEnd, this.#observed.end ?? 0, ...this.queues.map(({ readTo }) => readTo)]);
  }

  get lag(): number | undefined {
    const { lag, position } = this.#observed;
    const dropped = position - minOf(this.queues.map(({ readTo }) => readTo));
    return lag === undefined ? undefined : lag + dropped + this.#sum(({ waiting }) => waiting);
  }

  get hasWaiting(): boolean {
    return this.queues.some(({ waiting }) => waiting > 0);
  }

  /** The memory of the records that are not processed yet. */
  get waitingBytes(): number {
    return this.#sum(({ waitingBytes }) => waitingBytes);
  }

  /** The number of records that are processed but not committed. */
  get taken(): number {
    return this.#isBySender ? this.#sum(({ taken }) => taken) : this.queues[0]!.taken;
  }

  get takenBytes(): number {
    return this.#sum(({ takenBytes }) => takenBytes);
  }

  /** Whether a task waits for its next records. */
  get isAwaited(): boolean {
    return this.queues.some(({ isAwaited, isShort }) => isAwaited && isShort);
  }

  get isFull(): boolean {
    if (this.#refilling !== undefined || this.isAwaited) return false;
    return this.waitingBytes >= this.#fullBytes;
  }

  /** Whether reports arrive faster than they are polled. A task whose steps are the bottleneck has many records waiting. */
  get isBehindOnReports(): boolean {
    if (!this.reports?.dominate(this.#observed.lag ?? 0)) return false;
    return this.isAwaited || this.waitingBytes < this.#fullBytes / 2;
  }

  get #fullBytes(): number {
    return Math.min(WAITING_BYTES_MAX, this.limitBytes / 2);
  }

  get isIdle(): boolean {
    return this.#quietMs >= this.#idleMs && this.#observed.isCurrent && (!this.#isUnreadable || this.#isAtEnd);
  }

  get #isAtEnd(): boolean {
    return this.#observed.position === this.#observed.end && this.lag === 0;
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

  /** How long the oldest unprocessed record has waited. Its timestamp alone would mistake old events for a backlog. */
  waitedMs(clock: Clock, taskStartedAt: number): number {
    const timestamps = this.queues.flatMap(({ next }) => next?.timestamp ?? []);
    const age = timestamps.length > 0 ? clock.wall() - minOf(timestamps) : clock.now() - taskStartedAt;
    const stuckMs = this.watch.stuckMs(clock.now(), this.committedOffset < this.knownEnd);
    return Math.max(Math.min(age, clock.now() - this.processedUpTo), stuckMs);
  }

  get #lastEndReached(): number {
    const { offset } = this;
    return this.#ends.findLastIndex(({ end }) => end! <= offset);
  }

  /** Whether the queue has records to fetch. For a sender that is known only if it has missed some of the polled ones. */
  isBehind({ readTo }: InputQueue): boolean {
    const { position, lag } = this.#observed;
    return readTo < position + (this.#isBySender ? 0 : (lag ?? Number.POSITIVE_INFINITY));
  }

  add(record: ConsumerRecord): void {
    this.reports?.add(record);
    if (this.#isBySender) this.#offer(this.queues[senderOf(record)] ?? this.queues[0]!, record);
    else for (const queue of this.queues) this.#offer(queue, record);
  }

  /** Called after each poll, once its records are added. */
  observe(observed: Observation, elapsedMs: number): void {
    for (const queue of this.queues)
      if (queue.readTo >= this.position) queue.readTo = Math.max(queue.readTo, observed.position);
    this.#observed = observed;
    this.reports?.observe(observed.lag);
    if (this.queues.length > 1) this.#trim();
    this.#observedMs += elapsedMs;
    if (observed.end !== undefined) {
      if (this.#ends.at(-1)?.end === observed.end || this.#ends.length === ENDS_MAX) this.#ends.pop();
      this.#ends.push(observed);
    }
    if (this.#isUnreadable ? observed.position === observed.end : this.#isAtEnd) {
      this.#quietMs += elapsedMs;
      this.#uncountedIdleMs += Math.max(Math.min(elapsedMs, this.#quietMs - this.#idleMs), 0);
    } else if (!this.#isUnreadable || observed.end === undefined) this.#quietMs = this.#uncountedIdleMs = 0;
  }

  /** Called for each record that is taken. */
  took(isUnreadable: boolean): void {
    if (!isUnreadable && this.#isUnreadable) this.#quietMs = this.#uncountedIdleMs = 0;
    this.#isUnreadable = isUnreadable;
  }

  /** Moves the position to the short queue that is furthest behind. Returns whether the consumer must seek to it. */
  reposition(): boolean {
    if (this.queues.length === 1 || this.#refilling !== undefined) return false;
    const short = this.queues.filter(({ isShort }) => isShort);
    const to = minOf(short.map(({ readTo }) => readTo));
    const { position, lag } = this.#observed;
    if (to >= position && (to < position + SEEK_GAP_MIN || !short.some(({ isAwaited }) => isAwaited))) return false;
    this.#refilling = short.find(({ readTo }) => readTo === to);
    this.#observed = { ...this.#observed, position: to, lag: lag === undefined ? lag : lag + position - to };
    return true;
  }

  /** Returns for how long the partition has been idle since the last call. */
  takeIdleMs(): number {
    const idleMs = Math.floor(this.#uncountedIdleMs);
    this.#uncountedIdleMs -= idleMs;
    return idleMs;
  }

  commit(): void {
    if (this.offset !== this.committedOffset) this.watch.progressed();
    this.committedOffset = this.offset;
    this.#ends = this.#ends.slice(Math.max(this.#lastEndReached, 0));
    for (const queue of this.queues) queue.commit();
  }

  rewind(): void {
    if (this.queues.some(({ taken }) => taken > 0)) this.#quietMs = this.#uncountedIdleMs = 0;
    for (const queue of this.queues) queue.rewind();
  }

  /** A queue that has missed records takes none until a seek returns to them. */
  #offer(queue: InputQueue, record: ConsumerRecord): void {
    if (queue.readTo >= this.#observed.position && record.offset >= queue.readTo) queue.add(record);
  }

  /** Each queue keeps its next record, so that the task can always continue. */
  #trim(): void {
    while (this.waitingBytes > this.limitBytes) {
      const longestFirst = this.queues.toSorted((one, other) => other.waitingBytes - one.waitingBytes);
      if (!longestFirst.some((queue) => queue.dropHalf())) break;
    }
    const queue = this.#refilling;
    if (queue === undefined) return;
    const hasShare = !queue.isShort && queue.waitingBytes >= this.limitBytes / (2 * this.queues.length);
    if (hasShare || queue.readTo < this.position || this.#observed.lag === 0) this.#refilling = undefined;
  }

  #sum(of: (queue: InputQueue) => number): number {
    return this.queues.reduce((sum, queue) => sum + of(queue), 0);
  }
}
