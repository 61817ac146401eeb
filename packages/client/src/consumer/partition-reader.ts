import { type Compaction, type Divergence, type Instant, lacksTombstones, markAfter, type Offset } from '@moldau/core';
import {
  AbortedBatches,
  baseOffset,
  batchBytes,
  HEADER_BYTES,
  leaderEpochOf,
  nextOffset,
  recordCountOf,
} from '@moldau/records';
import type { messages } from '@moldau/rpc';
import type { ConsumerRecord, StartingPoint, TopicPartition } from '../record.ts';
import type { LogLoss, ReaderPosition } from './library-consumer.ts';
import type { MemoryBudget } from './memory-budget.ts';
import { type Allowance, RecordBuffer } from './record-buffer.ts';

const NO_REQUEST = -1;

/** The consumer's state for one partition: its position, its buffered records and its next fetch. */
export class PartitionReader implements TopicPartition {
  readonly topic: string;
  readonly partition: number;
  readonly buffer: RecordBuffer;
  /** The topic id that the group's committed offset belongs to, if any. A recreated topic has another id. */
  topicId: Buffer | undefined;
  /** The topic id that the group has assigned, if it has named one. */
  assignedTopicId: Buffer | undefined;
  /**
   * The metadata does not show that id, so the partition is not fetched. Its records would be those of another topic of
   * the same name, and their offsets would be committed for this one, or be lost with this assignment.
   */
  awaitsTopicId = false;
  /** The leader's broker id, or -1 if there is none or it is unknown. */
  leader = -1;
  leaderEpoch = -1;
  /**
   * Fetching waits for a leader with at least `epoch`, the leader epoch of the committed offset, because an older
   * leader may lack that offset. The wait ends at `until`, because an offset copied from another cluster may carry an
   * epoch that this partition never reaches.
   */
  awaitedLeader: { readonly epoch: number; readonly until: Instant } | undefined;
  /**
   * The broker responded that it is not the leader. Since then no fetch has succeeded, and no other leader is known.
   */
  needsLeader = false;
  /** The preferred read replica: a follower in this consumer's rack, chosen by the leader (KIP-392). */
  preferredReplica: { readonly node: number; readonly until: Instant } | undefined;
  /** The consumer fetches only from the leader until then, because the preferred replica has failed. */
  leaderOnlyUntil = 0 as Instant;
  /** The end of the backoff after a retriable error. */
  backoffUntil = 0 as Instant;
  failures = 0;
  /** When a fetch last succeeded, with or without records. */
  servedAt = Number.NEGATIVE_INFINITY as Instant;
  /** The high watermark, or the last stable offset with `read_committed`, as of the last successful fetch. */
  end: Offset | undefined;
  /** The high watermark as of the last successful fetch. */
  highWatermark: Offset | undefined;
  /** When that fetch was sent. */
  fetchedAt: Instant | undefined;
  /** The application has paused the partition. */
  isPaused = false;
  /** No records are delivered, because the group is still assigning the partition or is revoking it. */
  isWithheld = false;
  /** An error was reported to the application, and the partition needs a seek to continue. */
  isStuck = false;
  /** The last poll that looked had no room for its records. */
  isDeclined = false;
  /** Since when it has delivered nothing of its buffer while other partitions were short of memory. */
  blockedSince: Instant | undefined;
  /** The correlation id of the last fetch that returned records. The lowest comes first in a fetch, and so is served. */
  lastFilled = 0;
  /** The position to look up with ListOffsets. Undefined when the position is known. */
  pendingReset: Exclude<StartingPoint, { readonly offset: number }> | undefined;
  /** The number of the lookup for the last seek. The result of any other is ignored. */
  lookup: number | undefined;
  /** A ListOffsets lookup is in flight. */
  isLocating = false;
  /** The end of the backoff after a lookup that reached another topic of the same name. */
  locateAt = 0 as Instant;
  /** Compaction has removed a record below this offset from what was fetched since the last seek. 0 if it has not. */
  gapTo = 0;
  /** The argument of the last seek. */
  lastSeek: StartingPoint | undefined;
  #position = 0 as Offset;
  #fetchOffset = 0 as Offset;
  #awaitsMemorySince: Instant | undefined;
  /** It has lost its buffer to other partitions, and has delivered nothing since. */
  #wasEvicted = false;
  #lastEpoch = -1;
  /** What `#lastEpoch` was when the buffer was last cleared. */
  #startEpoch = -1;
  /** The position and the epoch that the group has committed, if the reader began there. */
  #committed: ReaderPosition | undefined;
  /** The epoch comes from a seek, and not from a commit, which may have been copied from another cluster. */
  #hasSoughtEpoch = false;
  #deletionMark: number | undefined;
  #loss: LogLoss | undefined;
  #request = NO_REQUEST;

  constructor({ topic, partition }: TopicPartition, from: StartingPoint, budget: MemoryBudget) {
    this.topic = topic;
    this.partition = partition;
    this.buffer = new RecordBuffer(this, budget);
    this.seek(from);
  }

  /** The offset of the next record to deliver. Undefined while it is being looked up. */
  get position(): Offset | undefined {
    return this.pendingReset === undefined ? this.#position : undefined;
  }

  get fullPosition(): ReaderPosition | undefined {
    const { position: offset, buffer } = this;
    if (offset === undefined) return undefined;
    return { offset, lastEpoch: buffer.takenEpoch ?? this.#startEpoch, compactedTo: this.#deletionMark };
  }

  get committedPosition(): ReaderPosition | undefined {
    return (this.#committed?.lastEpoch ?? -1) <= this.leaderEpoch ? this.#committed : undefined;
  }

  takeLoss(): LogLoss | undefined {
    const loss = this.#loss;
    this.#loss = undefined;
    return loss;
  }

  get fetchOffset(): Offset {
    return this.#fetchOffset;
  }

  /** Whether the log is known to have records beyond the fetched ones, so that a fetch returns at once. */
  get isBehind(): boolean {
    return this.#fetchOffset < (this.end ?? 0);
  }

  /** Whether the application takes its records. */
  get isWanted(): boolean {
    return this.#isDelivering && !this.isDeclined;
  }

  /** Whether it is fetched only while the budget has memory to spare. A busy application declines all its partitions. */
  get isSetAside(): boolean {
    return !this.#isDelivering || (this.isDeclined && this.#wasEvicted);
  }

  get #isDelivering(): boolean {
    return !this.isPaused && !this.isWithheld && !this.isStuck;
  }

  /** The leader epoch of the last fetched batch or of the commit, or that of a seek. It reveals a log truncation. */
  get lastEpoch(): number {
    return this.#lastEpoch;
  }

  /**
   * The leader epoch to commit with an offset, or -1 if it is unknown. It may be higher than that of the record before
   * the offset, but never lower, because Kafka's consumers would take a lower one for a log truncation.
   */
  leaderEpochBefore(offset: number): number {
    return this.pendingReset === undefined && offset <= this.#fetchOffset ? this.#lastEpoch : -1;
  }

  /** Called before the first fetch, with the leader epoch that the group has committed with the position. */
  startsAtCommit(epoch: number): void {
    this.#lastEpoch = this.#startEpoch = epoch;
    this.#committed = { offset: this.#position, lastEpoch: epoch };
  }

  hasStaleLeader(now: Instant): boolean {
    const awaited = this.awaitedLeader;
    return awaited !== undefined && this.leaderEpoch < awaited.epoch && now < awaited.until;
  }

  seek(to: StartingPoint): void {
    this.lastSeek = to;
    this.gapTo = 0;
    this.lookup = undefined;
    this.isLocating = false;
    this.isStuck = false;
    this.pendingReset = undefined;
    const { lastEpoch = -1, compactedTo }: Partial<ReaderPosition> = Object(to);
    this.#hasSoughtEpoch = lastEpoch >= 0;
    this.#deletionMark = compactedTo;
    if (this.#hasSoughtEpoch) this.clearPreferredReplica(); // Only the leader reports a truncation.
    if (typeof to === 'object' && 'offset' in to) this.#goTo(Math.trunc(to.offset) as Offset, lastEpoch);
    else {
      this.pendingReset = to;
      this.#request = NO_REQUEST;
      this.buffer.clear();
    }
  }

  located(offset: Offset): void {
    this.isLocating = false;
    this.pendingReset = undefined;
    this.#goTo(offset, -1);
  }

  /**
   * Called when the leader's log diverges from the fetched records. Discards the buffer, and fetches again.
   */
  truncated(divergence: Divergence): void {
    this.#loss = { ...this.#loss, divergence };
    this.#goTo(Math.min(this.#position, divergence.endOffset) as Offset, divergence.epoch);
  }

  /** A leader that has not reached the epoch of the position has another history, as after a restore. */
  outOfRange(): void {
    const { leaderEpoch: epoch } = this;
    const divergence = { epoch, endOffset: Number.POSITIVE_INFINITY, logStartOffset: 0, gapsBelow: 0 };
    if (epoch >= 0 && this.#lastEpoch > epoch) this.#loss = { ...this.#loss, divergence };
  }

  /** Called before `receive`. A log without a report may be compacted later, and may have any deleted record. */
  noteCompaction(compaction: Compaction | undefined): void {
    this.#deletionMark ??= compaction?.compactedTo ?? 0;
    if (compaction === undefined) return;
    const { removedTo } = compaction;
    if (lacksTombstones({ offset: this.#fetchOffset, compactedTo: this.#deletionMark }, removedTo))
      this.#loss = { ...this.#loss, removedTo };
    this.#deletionMark = markAfter(this.#deletionMark, compaction);
  }

  /** Frees the buffer. The next fetch begins at the position, and still reveals a log truncation below it. */
  evict(): void {
    this.#wasEvicted = true;
    this.#goTo(this.#position, this.buffer.takenEpoch ?? this.#startEpoch);
  }

  setLeader(leader: number, leaderEpoch: number): void {
    if (leaderEpoch < this.leaderEpoch || (leader === this.leader && leaderEpoch === this.leaderEpoch)) return;
    this.leader = leader;
    this.leaderEpoch = leaderEpoch;
    this.backoffUntil = 0 as Instant;
    this.needsLeader = false;
    this.clearPreferredReplica();
  }

  /** Returns to the leader, and ignores the response to any in-flight fetch. */
  clearPreferredReplica(): void {
    this.preferredReplica = undefined;
    this.#request = NO_REQUEST;
  }

  /** Whether the partition needs another fetch. The caller checks the backoff and the leader. */
  isFetchable(bufferBytes: number): boolean {
    const settled = this.pendingReset === undefined && !this.isStuck && this.#request === NO_REQUEST;
    return settled && this.buffer.bytes < bufferBytes;
  }

  /** Whether only the memory budget keeps it from being fetched. */
  get awaitsMemory(): boolean {
    return this.#awaitsMemorySince !== undefined;
  }

  /** The time since a fetch last succeeded, without the waits for memory, which say nothing about the broker. */
  silentMs(now: Instant): number {
    return (this.#awaitsMemorySince ?? now) - this.servedAt;
  }

  awaitMemory(now: Instant): void {
    this.#awaitsMemorySince = now;
    // A partition is not fetched while its buffer is full either, so its last fetch may be long ago, or may not exist.
    if (!this.buffer.isEmpty || this.servedAt === Number.NEGATIVE_INFINITY) this.servedAt = now;
  }

  endWaitForMemory(now: Instant): void {
    if (this.#awaitsMemorySince === undefined) return;
    this.servedAt = (this.servedAt + now - this.#awaitsMemorySince) as Instant;
    this.#awaitsMemorySince = undefined;
  }

  startFetch(request: number): void {
    this.#request = request;
    // A committed epoch that the partition has never reached says nothing about its log.
    const isForeign = !this.#hasSoughtEpoch && this.#lastEpoch > this.leaderEpoch && this.end === undefined;
    if (isForeign) this.#lastEpoch = this.#startEpoch = -1;
  }

  awaits(request: number): boolean {
    return this.#request === request;
  }

  /** Returns false if the fetch has become obsolete, for example through a seek. */
  endFetch(request: number): boolean {
    if (this.#request !== request) return false;
    this.#request = NO_REQUEST;
    return true;
  }

  served(now: Instant, end: Offset, highWatermark: Offset, fetchedAt: Instant): void {
    this.fetchedAt = fetchedAt;
    this.servedAt = now;
    this.end = end;
    this.highWatermark = highWatermark;
    this.needsLeader = false;
  }

  /**
   * Buffers the complete batches of a response. Returns true if there are any. `onBatch` gets the size of each batch, also
   * that of an incomplete one.
   */
  receive(
    records: Buffer,
    aborted: readonly messages.client.AbortedTransaction[],
    onBatch: (bytes: number) => void,
  ): boolean {
    let end = 0;
    while (end + HEADER_BYTES <= records.length) {
      const bytes = batchBytes(records, end);
      onBatch(bytes);
      if (end + bytes > records.length) break;
      const [first, next] = [baseOffset(records, end), nextOffset(records, end)];
      if (recordCountOf(records, end) < next - first) this.gapTo = next;
      else if (first > this.#fetchOffset) this.gapTo = first;
      this.#fetchOffset = next;
      this.#lastEpoch = leaderEpochOf(records, end);
      end += Math.max(bytes, HEADER_BYTES);
    }
    this.failures = 0;
    if (end > 0)
      this.buffer.add(records.subarray(0, end), aborted.length > 0 ? new AbortedBatches(aborted) : undefined);
    return end > 0;
  }

  /** Moves records to `into` until it has `maxRecords`, or they have used the allowance. Throws CORRUPT_MESSAGE. */
  take(maxRecords: number, into: ConsumerRecord[], allowance: Allowance): void {
    if (!this.#isDelivering || this.buffer.isEmpty) return;
    this.blockedSince = undefined;
    this.#wasEvicted = false;
    this.#position = this.buffer.take(this.#position, maxRecords, into, allowance);
  }

  /** Returns the records that `take` would move. */
  peek(maxRecords: number): ConsumerRecord[] {
    if (!this.#isDelivering || this.buffer.isEmpty) return [];
    for (;;) {
      const ahead = this.buffer.peek(this.#position, maxRecords);
      if (ahead.length > 0 || !this.buffer.hasDecoded) return ahead;
      // The decoded batches have no records to deliver. Passing them frees their memory, which may admit the next one.
      this.#position = this.buffer.take(this.#position, 0, []);
    }
  }

  #goTo(offset: Offset, epoch: number): void {
    this.#position = offset;
    this.#fetchOffset = offset;
    this.#lastEpoch = this.#startEpoch = epoch;
    this.blockedSince = undefined;
    this.#request = NO_REQUEST;
    this.buffer.clear();
  }
}
