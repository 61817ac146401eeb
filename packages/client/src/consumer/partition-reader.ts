import type { Instant, Offset } from '@moldau/core';
import { AbortedBatches, batchBytes, HEADER_BYTES, leaderEpochOf, nextOffset } from '@moldau/records';
import type { messages } from '@moldau/rpc';
import type { ConsumerRecord, StartingPoint, TopicPartition } from '../record.ts';
import { RecordBuffer } from './record-buffer.ts';

const NO_REQUEST = -1;

/** Where a consumer is in one partition: what it gave, what it holds, and what it fetches next. */
export class PartitionReader implements TopicPartition {
  readonly topic: string;
  readonly partition: number;
  readonly buffer: RecordBuffer;
  /** Of the topic that its start was said for, where a group said it. */
  topicId: Buffer | undefined;
  /** -1: none, or not known. */
  leader = -1;
  leaderEpoch = -1;
  /**
   * The group's offset was committed under this leader epoch, so an older leader may lack it. The wait is limited, because an
   * offset that was copied from another cluster may carry an epoch that this partition never reaches.
   */
  awaitedLeader: { readonly epoch: number; readonly until: Instant } | undefined;
  /** The leader said that it is none; since then it has not served, and nobody has named another. */
  seeksLeader = false;
  /** A follower in this consumer's rack, which the leader named to read from (KIP-392). */
  nearby: { readonly node: number; readonly until: Instant } | undefined;
  /** Until then the leader shall serve it: the one nearby did not. */
  staysWithLeaderUntil = 0 as Instant;
  /** After an error that may pass. */
  pausedUntil = 0 as Instant;
  failures = 0;
  /** When a leader last had an answer for it, with records or without. */
  servedAt = Number.NEGATIVE_INFINITY as Instant;
  /** Offset after the last record, as of then. */
  end: Offset | undefined;
  /** By the user. */
  isPaused = false;
  /** Its group has not given it out yet, or wants it back. */
  isWithheld = false;
  /** The user has been told, and must seek. */
  isStuck = false;
  /** To be looked up; undefined when the position is known. */
  goal: Exclude<StartingPoint, { readonly offset: number }> | undefined;
  /** Counts seeks: what was looked up for a former one is void. */
  seeks = 0;
  /** A look-up is under way. */
  isLocating = false;
  #position = 0 as Offset;
  #fetchOffset = 0 as Offset;
  #lastEpoch = -1;
  #request = NO_REQUEST;

  constructor({ topic, partition }: TopicPartition, from: StartingPoint) {
    this.topic = topic;
    this.partition = partition;
    this.buffer = new RecordBuffer(this);
    this.seek(from);
  }

  /** Of the next record to give; undefined while it is looked up. */
  get position(): Offset | undefined {
    return this.goal === undefined ? this.#position : undefined;
  }

  get fetchOffset(): Offset {
    return this.#fetchOffset;
  }

  /** Leader epoch of the last batch fetched, -1 after a seek: the leader compares it, and so finds a truncated log. */
  get lastEpoch(): number {
    return this.#lastEpoch;
  }

  /**
   * The leader epoch to commit with an offset; -1: unknown. It may be higher than that of the record before the offset, but never
   * lower, because Kafka's consumers would take a lower one for a log truncation.
   */
  leaderEpochBefore(offset: number): number {
    return this.goal === undefined && offset <= this.#fetchOffset ? this.#lastEpoch : -1;
  }

  hasStaleLeader(now: Instant): boolean {
    const awaited = this.awaitedLeader;
    return awaited !== undefined && this.leaderEpoch < awaited.epoch && now < awaited.until;
  }

  seek(to: StartingPoint): void {
    this.seeks++;
    this.isLocating = false;
    this.isStuck = false;
    this.goal = undefined;
    if (typeof to === 'object' && 'offset' in to) this.#goTo(Math.trunc(to.offset) as Offset, -1);
    else {
      this.goal = to;
      this.#request = NO_REQUEST;
      this.buffer.clear();
    }
  }

  located(offset: Offset): void {
    this.isLocating = false;
    this.goal = undefined;
    this.#goTo(offset, -1);
  }

  /** The log was cut off and goes on differently from there. */
  truncated(end: Offset, epoch: number): void {
    this.#goTo(Math.min(this.#position, end) as Offset, epoch);
  }

  lead(leader: number, leaderEpoch: number): void {
    if (leaderEpoch < this.leaderEpoch || (leader === this.leader && leaderEpoch === this.leaderEpoch)) return;
    this.leader = leader;
    this.leaderEpoch = leaderEpoch;
    this.pausedUntil = 0 as Instant;
    this.seeksLeader = false;
    this.leaveNearby();
  }

  /** Asks the leader again, whatever the other one still answers. */
  leaveNearby(): void {
    this.nearby = undefined;
    this.#request = NO_REQUEST;
  }

  /** Ready for another fetch, but for the pause and the leader. */
  isHungry(bufferBytes: number): boolean {
    const settled = this.goal === undefined && !this.isStuck && this.#request === NO_REQUEST;
    return settled && this.buffer.bytes < bufferBytes;
  }

  asked(request: number): void {
    this.#request = request;
  }

  awaits(request: number): boolean {
    return this.#request === request;
  }

  /** False for an answer to a request that is void since. */
  answered(request: number): boolean {
    if (this.#request !== request) return false;
    this.#request = NO_REQUEST;
    return true;
  }

  served(now: Instant, end: Offset): void {
    this.servedAt = now;
    this.end = end;
    this.seeksLeader = false;
  }

  /** Takes the whole batches of an answer; true when there are any. */
  receive(records: Buffer, aborted: readonly messages.client.AbortedTransaction[]): boolean {
    let end = 0;
    while (end + HEADER_BYTES <= records.length && end + batchBytes(records, end) <= records.length) {
      this.#fetchOffset = nextOffset(records, end);
      this.#lastEpoch = leaderEpochOf(records, end);
      end += Math.max(batchBytes(records, end), HEADER_BYTES);
    }
    this.failures = 0;
    if (end > 0)
      this.buffer.add(records.subarray(0, end), aborted.length > 0 ? new AbortedBatches(aborted) : undefined);
    return end > 0;
  }

  /** Moves records to `into` until that holds `full`. Throws CORRUPT_MESSAGE. */
  take(full: number, into: ConsumerRecord[]): void {
    if (this.isPaused || this.isWithheld || this.isStuck || this.buffer.isEmpty) return;
    this.#position = this.buffer.take(this.#position, full, into);
  }

  #goTo(offset: Offset, epoch: number): void {
    this.#position = offset;
    this.#fetchOffset = offset;
    this.#lastEpoch = epoch;
    this.#request = NO_REQUEST;
    this.buffer.clear();
  }
}
