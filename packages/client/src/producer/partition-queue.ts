import type { Instant, ProducerId } from '@moldau/core';
import { HEADER_BYTES } from '@moldau/records';
import type { Generation, PendingRecord } from './pending-record.ts';
import { ProducerBatch, type ProducerBatchOptions, type Sequence } from './producer-batch.ts';

const SEQUENCES = 2 ** 31;
/** Kafka's epochs are 16 bits wide. */
export const EPOCH_MAX = 32_767;
/** Among the records of a batch. A larger one would not be read back exactly, and a batch that is split is read back. */
const TIME_DISTANCE_MAX = 2 ** 50;

export interface PartitionQueueOptions extends ProducerBatchOptions {
  readonly batchBytes: number;
  /** While no more batches may go the last one grows to this size: a backlog travels in fewer of them. */
  readonly backlogBatchBytes: number;
  readonly lingerMs: number;
  /** Batches on their way at once at most. */
  readonly inFlightMax: number;
  readonly idempotent: boolean;
}

/** Under which a producer numbers its batches. */
export interface ProducerIdentity {
  readonly producerId: ProducerId;
  /** Of a transaction. Else each partition begins a new epoch where it needs one. */
  readonly epoch?: number;
}

/**
 * The batches of one partition, in order, those waiting and those on their way. With idempotence their sequence numbers
 * have no gap but after a batch that failed; then a new epoch begins with 0, once nothing is on its way (KIP-360).
 */
export class PartitionQueue {
  readonly topic: string;
  readonly partition: number;
  /** -1: none, or not known. */
  leader = -1;
  leaderEpoch = -1;
  /** The leader said that it is none; nobody has named another since. */
  seeksLeader = false;
  /** After an error that may pass. */
  pausedUntil = 0 as Instant;
  readonly #options: PartitionQueueOptions;
  readonly #waiting: ProducerBatch[] = [];
  readonly #inFlight: ProducerBatch[] = [];
  /** Ordinals of batches acknowledged before an older one: that one's request may wait for other partitions. */
  #ahead: number[] = [];
  #records = 0;
  /** Of the batch that went last. */
  #sentBytes = 0;
  #identity: { readonly producerId: ProducerId; readonly epoch: number } | undefined;
  #nextSequence = 0;
  /** The next number is not the one the broker expects, or nobody knows. */
  #gap = false;
  /**
   * One until the first acknowledgement and after trouble: a broker that does not know the producer would accept the second
   * batch after it refused the first.
   */
  #window = 1;

  constructor(topic: string, partition: number, options: PartitionQueueOptions) {
    this.topic = topic;
    this.partition = partition;
    this.#options = options;
    if (!options.idempotent) this.#window = options.inFlightMax;
  }

  /** Takes note of a leader, unless a newer one is known. What the former one has not answered goes to the new one. */
  lead(leader: number, leaderEpoch: number): void {
    if (leaderEpoch < this.leaderEpoch || (leader === this.leader && leaderEpoch === this.leaderEpoch)) return;
    this.leader = leader;
    this.leaderEpoch = leaderEpoch;
    this.pausedUntil = 0 as Instant;
    this.seeksLeader = false;
    // Without sequence numbers the former leader may yet write them, and nobody would notice.
    if (this.#options.idempotent && leader >= 0) for (const batch of [...this.#inFlight]) this.retry(batch);
  }

  get isEmpty(): boolean {
    return this.#waiting.length === 0 && this.#inFlight.length === 0;
  }

  get inFlight(): readonly ProducerBatch[] {
    return this.#inFlight;
  }

  /** Batches not on their way; the first is the next to go. */
  get waiting(): readonly ProducerBatch[] {
    return this.#waiting;
  }

  get oldest(): ProducerBatch | undefined {
    const [waiting, inFlight] = [this.#waiting[0], this.#inFlight[0]];
    if (waiting === undefined || inFlight === undefined) return waiting ?? inFlight;
    return waiting.ordinal < inFlight.ordinal ? waiting : inFlight;
  }

  /** True when something can go now that could not before, or when a batch begins to linger. */
  append(record: PendingRecord): boolean {
    const last = this.#waiting.at(-1);
    const ordinal = this.#records++;
    const { batchBytes, backlogBatchBytes } = this.#options;
    // A complete batch that still waits has found no room on its connection.
    const isBacklog = !this.#hasRoom || this.#waiting.length > 1;
    const bytesMax = isBacklog ? backlogBatchBytes : batchBytes;
    if (last !== undefined && isOpen(last, record, batchBytes) && last.bytes + record.bytes <= bytesMax) {
      last.add(record);
      return last.bytes >= batchBytes && bytesMax === batchBytes;
    }
    const expectedBytes = Math.min(last?.bytes ?? this.#sentBytes, bytesMax);
    this.#waiting.push(new ProducerBatch(ordinal, record, this.#options, expectedBytes));
    return true;
  }

  /** When the next batch may go: not before an answer, where undefined. A batch of a former generation does not linger. */
  dueAt(generation: Generation): Instant | undefined {
    const next = this.#waiting[0];
    if (next === undefined || !this.#hasRoom) return undefined;
    if (this.#gap && next.sequence === undefined && this.#inFlight.length > 0) return undefined;
    const complete =
      this.#waiting.length > 1 ||
      next.bytes >= this.#options.batchBytes ||
      next.attempts > 0 ||
      next.generation !== generation;
    if (complete) return this.pausedUntil;
    // While others are on their way it fills.
    if (this.#inFlight.length > 0) return undefined;
    return Math.max(this.pausedUntil, next.takenAt + this.#options.lingerMs) as Instant;
  }

  /**
   * A broker recognises the newest batches only. So no more of them may follow the oldest that has no answer, or that one
   * would be taken for lost when it goes again.
   */
  get #hasRoom(): boolean {
    const isNew = this.#waiting[0]?.sequence === undefined;
    return this.#inFlight.length + (isNew ? this.#ahead.length : 0) < this.#window;
  }

  /** Sends the next batch on its way. `identity` is for those that have no number yet. */
  take(identity: ProducerIdentity): ProducerBatch {
    const batch = this.#waiting.shift()!;
    if (this.#options.idempotent && batch.sequence === undefined) batch.number(this.#number(batch, identity));
    batch.attempts++;
    this.#sentBytes = batch.bytes;
    this.#inFlight.push(batch);
    return batch;
  }

  acknowledged(batch: ProducerBatch): void {
    this.#remove(batch);
    if (this.#options.idempotent) this.#noteAhead(batch);
    this.seeksLeader = false;
    const retries = this.#options.idempotent && this.#waiting[0]?.sequence !== undefined;
    this.#window = retries ? 1 : this.#options.inFlightMax;
  }

  /** It goes again, in its old place and with its old number. */
  retry(batch: ProducerBatch): void {
    this.#remove(batch);
    this.#insert(batch);
    if (this.#options.idempotent) this.#window = 1;
  }

  /** The batch is not in the log, so nothing after it is: they are numbered anew. Only for `oldest`. */
  renumber(batch: ProducerBatch): void {
    batch.number(undefined);
    this.#leaveGap();
    this.retry(batch);
  }

  /** Gives up on a batch, or puts others with its records in its place. */
  remove(batch: ProducerBatch, instead: readonly ProducerBatch[] = []): void {
    this.#remove(batch);
    if (batch.sequence !== undefined) this.#leaveGap();
    for (const part of instead) this.#insert(part);
  }

  /** The log begins anew, or another producer id does: no number given so far counts. */
  restart(): void {
    for (const batch of [...this.#inFlight]) this.retry(batch);
    for (const batch of this.#waiting) batch.number(undefined);
    this.#leaveGap();
  }

  /** Answers all its records, in order; none of them is on its way any more. */
  clear(): PendingRecord[] {
    const batches = [...this.#waiting.splice(0), ...this.#inFlight.splice(0)];
    return batches.sort((a, b) => a.ordinal - b.ordinal).flatMap((batch) => batch.takeApart());
  }

  #remove(batch: ProducerBatch): void {
    for (const batches of [this.#inFlight, this.#waiting]) {
      const index = batches.indexOf(batch);
      if (index < 0) continue;
      batches.splice(index, 1);
      return;
    }
  }

  /** Whatever has no number yet gets one of a new epoch, and brokers remember each epoch by itself. */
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

  #number(batch: ProducerBatch, { producerId, epoch: given }: ProducerIdentity): Sequence {
    const isAnother = this.#identity?.producerId !== producerId || this.#identity.epoch !== given;
    if (given !== undefined && isAnother) {
      this.#identity = { producerId, epoch: given };
      this.#nextSequence = 0;
      this.#window = 1;
    } else if (given === undefined && (this.#gap || this.#identity === undefined)) {
      const { producerId: former, epoch } = this.#identity ?? { producerId, epoch: -1 };
      this.#identity = epoch < EPOCH_MAX ? { producerId: former, epoch: epoch + 1 } : { producerId, epoch: 0 };
      this.#nextSequence = 0;
      this.#gap = false;
      this.#window = 1;
      for (const later of this.#waiting) later.number(undefined);
    }
    const first = this.#nextSequence;
    this.#nextSequence = (first + batch.length) % SEQUENCES;
    return { ...this.#identity!, first };
  }
}

/** Whether a record may join: batches that have travelled stay as they are, and what is larger than a batch goes alone. */
function isOpen(batch: ProducerBatch, { generation, bytes, timestamp }: PendingRecord, batchBytes: number): boolean {
  const isAlone = bytes > batchBytes || (batch.length === 1 && batch.bytes - HEADER_BYTES > batchBytes);
  const isNear = Math.abs(timestamp - batch.baseTimestamp) <= TIME_DISTANCE_MAX;
  return !isAlone && isNear && batch.attempts === 0 && batch.generation === generation;
}
