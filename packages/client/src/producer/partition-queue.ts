import { type Instant, type ProducerId, pushAll } from '@moldau/core';
import { HEADER_BYTES } from '@moldau/records';
import type { FlushGroup, PendingRecord } from './pending-record.ts';
import { ProducerBatch, type ProducerBatchOptions, type Sequence } from './producer-batch.ts';
import { SequenceFence } from './sequence-fence.ts';
import { endOf, type SequenceRange, startsBefore } from './sequence-range.ts';

/** Kafka's epochs are 16 bits wide. */
export const EPOCH_MAX = 32_767;
/**
 * The largest timestamp delta within a batch. A larger one would not decode exactly, and splitting a batch decodes it.
 */
const TIMESTAMP_DELTA_MAX = 2 ** 50;

export interface PartitionQueueOptions extends ProducerBatchOptions {
  readonly batchBytes: number;
  /** While the partition cannot send, its last batch grows to this size, so that a backlog needs fewer batches. */
  readonly backlogBatchBytes: number;
  readonly lingerMs: number;
  /** The maximum number of in-flight batches. */
  readonly inFlightMax: number;
  readonly idempotent: boolean;
}

/** The producer id and epoch that sequence numbers belong to. */
export interface ProducerIdentity {
  readonly producerId: ProducerId;
  /** Set for a transactional producer. Otherwise each partition bumps its own epoch when needed. */
  readonly epoch?: number;
}

/**
 * The waiting and in-flight batches of one partition, in order. With idempotence, only a failed batch leaves a gap in
 * the sequence numbers. The queue then bumps the epoch and restarts at sequence 0, once nothing is in flight (KIP-360).
 */
export class PartitionQueue {
  readonly topic: string;
  readonly partition: number;
  /** The leader's broker id, or -1 if there is none or it is unknown. */
  leader = -1;
  leaderEpoch = -1;
  /** The broker responded that it is not the leader, and no other leader is known yet. */
  needsLeader = false;
  /** The end of the backoff after a retriable error. */
  backoffUntil = 0 as Instant;
  readonly #options: PartitionQueueOptions;
  readonly #waiting: ProducerBatch[] = [];
  readonly #inFlight: ProducerBatch[] = [];
  /**
   * The ordinals (positions in sending order) of batches that were acknowledged while an older one is still pending.
   * That happens when the older batch's request also waits for other partitions. They count as in flight.
   */
  #ahead: number[] = [];
  #records = 0;
  #batchBytesMax = Number.POSITIVE_INFINITY;
  /** The size of the last batch sent. */
  #sentBytes = 0;
  #identity: { readonly producerId: ProducerId; readonly epoch: number } | undefined;
  #nextSequence = 0;
  /** True if the broker may expect another sequence number than `#nextSequence`, for example after a failed batch. */
  #gap = false;
  /** The failed batches of this epoch that may still be appended. */
  #abandoned: SequenceRange[] = [];
  #fence: SequenceFence | undefined;
  /**
   * The in-flight limit. It is 1 until the first acknowledgement and after a retry, because a broker that does not know
   * the producer would accept the second batch after rejecting the first.
   */
  #window = 1;

  constructor(topic: string, partition: number, options: PartitionQueueOptions) {
    this.topic = topic;
    this.partition = partition;
    this.#options = options;
    if (!options.idempotent) this.#window = options.inFlightMax;
  }

  /**
   * Sets the leader, unless a newer one is known. With idempotence, in-flight batches are sent again to the new leader.
   */
  setLeader(leader: number, leaderEpoch: number): void {
    if (leaderEpoch < this.leaderEpoch || (leader === this.leader && leaderEpoch === this.leaderEpoch)) return;
    this.leader = leader;
    this.leaderEpoch = leaderEpoch;
    this.backoffUntil = 0 as Instant;
    this.needsLeader = false;
    // Without sequence numbers a retry could create duplicates, because the previous leader may still write the
    // batches.
    if (this.#options.idempotent && leader >= 0) for (const batch of [...this.#inFlight]) this.retry(batch);
  }

  get isEmpty(): boolean {
    return this.#waiting.length === 0 && this.#inFlight.length === 0;
  }

  get inFlight(): readonly ProducerBatch[] {
    return this.#inFlight;
  }

  /** The batches that are not in flight, in sending order. */
  get waiting(): readonly ProducerBatch[] {
    return this.#waiting;
  }

  get oldest(): ProducerBatch | undefined {
    const [waiting, inFlight] = [this.#waiting[0], this.#inFlight[0]];
    if (waiting === undefined || inFlight === undefined) return waiting ?? inFlight;
    return waiting.ordinal < inFlight.ordinal ? waiting : inFlight;
  }

  /** Returns true if a batch has become ready to send, or a new batch has started to linger. */
  append(record: PendingRecord): boolean {
    const last = this.#waiting.at(-1);
    const ordinal = this.#records++;
    const batchBytes = Math.min(this.#options.batchBytes, this.#batchBytesMax);
    const backlogBatchBytes = Math.min(this.#options.backlogBatchBytes, this.#batchBytesMax);
    // If a complete batch is still waiting, its connection has no capacity.
    const isBacklog = !this.#hasRoom || this.#waiting.length > 1;
    const bytesMax = isBacklog ? backlogBatchBytes : batchBytes;
    if (last !== undefined && canAppend(last, record, batchBytes) && last.bytes + record.bytes <= bytesMax) {
      last.add(record);
      return last.bytes >= batchBytes && bytesMax === batchBytes;
    }
    const expectedBytes = Math.min(last?.bytes ?? this.#sentBytes, bytesMax);
    this.#waiting.push(new ProducerBatch(ordinal, record, this.#options, expectedBytes));
    return true;
  }

  /** Keeps later batches below half the size of one that the broker has rejected as too large. */
  avoidSizeOf({ bytes }: ProducerBatch): void {
    this.#batchBytesMax = Math.min(this.#batchBytesMax, bytes >> 1);
  }

  /** When the next batch may be sent, or undefined if it must wait for a response. A flushed batch does not linger. */
  dueAt(flushGroup: FlushGroup): Instant | undefined {
    const next = this.#waiting[0];
    if (next === undefined || !this.#hasRoom) return undefined;
    if (this.#gap && next.sequence === undefined && this.#inFlight.length > 0) return undefined;
    const complete =
      this.#waiting.length > 1 ||
      next.bytes >= this.#options.batchBytes ||
      next.attempts > 0 ||
      next.flushGroup !== flushGroup;
    if (complete) return this.backoffUntil;
    // An incomplete batch keeps filling while others are in flight.
    if (this.#inFlight.length > 0) return undefined;
    return Math.max(this.backoffUntil, next.acceptedAt + this.#options.lingerMs) as Instant;
  }

  /**
   * Whether another batch may be sent. A broker remembers only a producer's last five batches. If more followed the
   * oldest unacknowledged one, a retry of that batch would not be recognized as a duplicate.
   */
  get #hasRoom(): boolean {
    const isNew = this.#waiting[0]?.sequence === undefined;
    return this.#inFlight.length + (isNew ? this.#ahead.length : 0) < this.#window;
  }

  /** Marks the next batch as in flight. If it has no sequence number yet, it gets one under `identity`. */
  take(identity: ProducerIdentity): ProducerBatch {
    const batch = this.#waiting.shift()!;
    if (this.#options.idempotent && batch.sequence === undefined)
      batch.setSequence(this.#assignSequence(batch, identity));
    batch.attempts++;
    this.#sentBytes = batch.bytes;
    this.#inFlight.push(batch);
    return batch;
  }

  acknowledged(batch: ProducerBatch): void {
    this.#remove(batch);
    if (this.#fence?.batch === batch) this.#fence = undefined;
    if (this.#options.idempotent) this.#noteAhead(batch);
    this.needsLeader = false;
    const retries = this.#options.idempotent && this.#waiting[0]?.sequence !== undefined;
    this.#window = retries ? 1 : this.#options.inFlightMax;
  }

  /** Queues the batch for a retry, at its original position and with its original sequence number. */
  retry(batch: ProducerBatch): void {
    this.#remove(batch);
    this.#insert(batch);
    if (this.#options.idempotent) this.#window = 1;
  }

  /**
   * Gives the batch and all later ones new sequence numbers, because none of them is in the log. Call it only for
   * `oldest`.
   */
  renumber(batch: ProducerBatch): void {
    batch.setSequence(undefined);
    this.#leaveGap();
    this.retry(batch);
  }

  /**
   * Starts a fence if an earlier attempt of this rejected batch can still be appended, so that its records must not
   * move to a new epoch yet. Call it only for `oldest`.
   */
  startFence(batch: ProducerBatch, isOutOfOrder: boolean): SequenceFence | undefined {
    if (!batch.hasUnknownAttempt) return undefined;
    const { first } = batch.sequence!;
    // A batch that is out of order can be appended only after the failed batches before it.
    const starts = [...startsBefore(first, this.#abandoned), ...(isOutOfOrder ? [] : [first])];
    if (starts.length === 0) return undefined;
    const pending = [...this.#inFlight, ...this.#waiting].flatMap(({ range }) => range ?? []);
    this.#fence = new SequenceFence(batch, starts, [...this.#abandoned, ...pending]);
    return this.#fence;
  }

  fenceOf(batch: ProducerBatch): SequenceFence | undefined {
    return this.#fence?.batch === batch ? this.#fence : undefined;
  }

  /** Drops a failed batch, or replaces it with the parts that it was split into. */
  remove(batch: ProducerBatch, instead: readonly ProducerBatch[] = []): void {
    this.#remove(batch);
    if (batch.sequence !== undefined) this.#leaveGap();
    if (this.#fence?.batch === batch) {
      pushAll(this.#abandoned, this.#fence.unknownRanges);
      this.#fence = undefined;
    } else if (batch.hasUnknownAttempt) this.#abandoned.push(batch.range!);
    for (const part of instead) this.#insert(part);
  }

  /** Discards all sequence numbers, because the topic was created again or no pending batch can be appended anymore. */
  restart(): void {
    for (const batch of [...this.#inFlight]) this.retry(batch);
    for (const batch of this.#waiting) batch.setSequence(undefined);
    this.#fence = undefined;
    this.#leaveGap();
  }

  /** Removes all batches, and returns their records in order. */
  clear(): PendingRecord[] {
    this.#fence = undefined;
    const batches = [...this.#waiting.splice(0), ...this.#inFlight.splice(0)];
    return batches.sort((a, b) => a.ordinal - b.ordinal).flatMap((batch) => batch.toRecords());
  }

  #remove(batch: ProducerBatch): void {
    for (const batches of [this.#inFlight, this.#waiting]) {
      const index = batches.indexOf(batch);
      if (index < 0) continue;
      batches.splice(index, 1);
      return;
    }
  }

  /**
   * Makes the next batch without a sequence number start a new epoch. The broker then forgets the earlier batches, so
   * `#ahead` no longer counts.
   */
  #leaveGap(): void {
    this.#gap = true;
    this.#ahead = [];
  }

  #noteAhead({ ordinal }: ProducerBatch): void {
    const oldest = this.oldest?.ordinal ?? Number.POSITIVE_INFINITY;
    if (ordinal > oldest) this.#ahead.push(ordinal);
    else if (this.#ahead.length > 0) this.#ahead = this.#ahead.filter((other) => other > oldest);
  }

  #insert(batch: ProducerBatch): void {
    const after = this.#waiting.findIndex(({ ordinal }) => ordinal > batch.ordinal);
    this.#waiting.splice(after < 0 ? this.#waiting.length : after, 0, batch);
  }

  #assignSequence(batch: ProducerBatch, { producerId, epoch: given }: ProducerIdentity): Sequence {
    const isAnother = this.#identity?.producerId !== producerId || this.#identity.epoch !== given;
    if (given !== undefined && isAnother) {
      this.#identity = { producerId, epoch: given };
      this.#nextSequence = 0;
      this.#abandoned = [];
      this.#window = 1;
    } else if (given === undefined && (this.#gap || this.#identity === undefined)) {
      const { producerId: previous, epoch } = this.#identity ?? { producerId, epoch: -1 };
      this.#identity = epoch < EPOCH_MAX ? { producerId: previous, epoch: epoch + 1 } : { producerId, epoch: 0 };
      this.#nextSequence = 0;
      this.#abandoned = [];
      this.#gap = false;
      this.#window = 1;
      for (const later of this.#waiting) later.setSequence(undefined);
    }
    const first = this.#nextSequence;
    this.#nextSequence = endOf({ first, length: batch.length });
    return { ...this.#identity!, first };
  }
}

/**
 * Whether the record may join the batch. A batch that was sent never changes, and a record above `batch.size` is sent
 * alone.
 */
function canAppend(batch: ProducerBatch, { flushGroup, bytes, timestamp }: PendingRecord, batchBytes: number): boolean {
  const isAlone = bytes > batchBytes || (batch.length === 1 && batch.bytes - HEADER_BYTES > batchBytes);
  const isNear = Math.abs(timestamp - batch.baseTimestamp) <= TIMESTAMP_DELTA_MAX;
  return !isAlone && isNear && batch.attempts === 0 && batch.flushGroup === flushGroup;
}
