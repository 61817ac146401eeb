import { type LeaderEpoch, minOf, type Offset, type ProducerId, type Timestamp } from '@moldau/core';
import { crcOf, encodeBatch, encodeControlBatch, nextOffset } from '@moldau/records';

/** A batch that the source once had. It is kept after a truncation, so that checks can look up any copied batch. */
export interface SourceBatch {
  readonly log: SourceLog;
  /** The batch before it in its history. */
  readonly parent: SourceBatch | undefined;
  readonly index: number;
  readonly baseOffset: Offset;
  readonly nextOffset: Offset;
  readonly epoch: LeaderEpoch;
  /** What the source serves now. Undefined once compaction has removed the batch. */
  stored: Buffer | undefined;
  /** The checksums of the batch as it was written, and after each compaction. */
  readonly checksums: Set<number>;
  isCommitted: boolean;
  /** When compaction first saw it. */
  cleanedAt: number | undefined;
}

export interface SourceProducer {
  readonly producerId: number;
  readonly producerEpoch: number;
}

export interface NewRecord {
  readonly key: Buffer;
  readonly value: Buffer | null;
}

/** Gives each batch a timestamp of its own, by which the checks recognize its copies. */
export interface BatchRegistry {
  nextTimestamp(): Timestamp;
  add(timestamp: Timestamp, batch: SourceBatch): void;
}

/** Higher than that of any coordinator in the simulated cluster, whose markers it would fence. */
const COORDINATOR_EPOCH = 1000;

/** One partition of the scripted source, as its leader has it. */
export class SourceLog {
  /** The current history from offset 0, including what retention and compaction have removed. */
  readonly batches: SourceBatch[] = [];
  leader: number;
  leaderEpoch: LeaderEpoch;
  startOffset = 0 as Offset;
  highWatermark = 0 as Offset;
  /** A new leader reports this lower high watermark until its followers have fetched. */
  laggingWatermark: Offset | undefined;
  /** An unclean election has truncated committed batches. */
  hasLostCommitted = false;
  /** How many responses had an invalid batch of this log. */
  flippedBits = 0;
  /** Compaction has seen the log below this offset. */
  cleanedTo = 0 as Offset;
  /** The producers with an open transaction, and its first offset. */
  readonly open = new Map<number, SourceProducer & { readonly firstOffset: Offset }>();
  readonly #registry: BatchRegistry;
  readonly #sequences = new Map<string, number>();
  #epochStarts: { readonly epoch: LeaderEpoch; readonly startOffset: Offset }[];
  /** The open transactions after each batch, to restore them at a truncation. */
  readonly #openAfter: SourceLog['open'][] = [];
  readonly #aborted: { readonly producerId: number; readonly firstOffset: Offset; readonly marker: SourceBatch }[] = [];

  constructor(registry: BatchRegistry, leader: number, leaderEpoch: number) {
    this.#registry = registry;
    this.leader = leader;
    this.leaderEpoch = leaderEpoch as LeaderEpoch;
    this.#epochStarts = [{ epoch: this.leaderEpoch, startOffset: 0 as Offset }];
  }

  get endOffset(): Offset {
    return this.batches.at(-1)?.nextOffset ?? (0 as Offset);
  }

  /** The high watermark that consumers see. */
  get visibleEnd(): Offset {
    return Math.max(this.laggingWatermark ?? this.highWatermark, this.startOffset) as Offset;
  }

  /** The end of what `read_committed` consumers see. */
  get lastStableOffset(): Offset {
    const { visibleEnd } = this;
    const open = this.#openAfter[this.batches.findLastIndex(({ nextOffset }) => nextOffset <= visibleEnd)];
    const firstOffsets = Array.from(open?.values() ?? [], ({ firstOffset }) => firstOffset);
    return Math.max(minOf(firstOffsets, visibleEnd), this.startOffset) as Offset;
  }

  /** The aborted transactions that a `read_committed` consumer may meet from this offset on. */
  abortedFrom(offset: number): { readonly producerId: number; readonly firstOffset: Offset }[] {
    const met = this.#aborted.filter(({ marker }) => marker.baseOffset >= offset && this.has(marker));
    return met.map(({ producerId, firstOffset }) => ({ producerId, firstOffset }));
  }

  has(batch: SourceBatch): boolean {
    return this.batches[batch.index] === batch;
  }

  /** The batch of the current history that has this offset. */
  batchAt(offset: number): SourceBatch | undefined {
    const batch = this.batches.findLast(({ baseOffset }) => baseOffset <= offset);
    return batch !== undefined && offset < batch.nextOffset ? batch : undefined;
  }

  write(records: readonly NewRecord[], producer?: SourceProducer, transactional = false): void {
    const [timestamp, baseOffset] = [this.#registry.nextTimestamp(), this.endOffset];
    const key = `${producer?.producerId} ${producer?.producerEpoch}`;
    const baseSequence = this.#sequences.get(key) ?? 0;
    this.#sequences.set(key, baseSequence + records.length);
    const fields = producer && { ...producer, producerId: producer.producerId as ProducerId, baseSequence };
    if (transactional && !this.open.has(producer!.producerId))
      this.open.set(producer!.producerId, { ...producer!, firstOffset: baseOffset });
    const stamped = records.map((record) => ({ ...record, timestamp }));
    this.#add(
      timestamp,
      encodeBatch({ records: stamped, baseOffset, leaderEpoch: this.leaderEpoch, transactional, ...fields }),
    );
  }

  endTransaction(producerId: number, type: 'commit' | 'abort'): void {
    const { producerEpoch, firstOffset } = this.open.get(producerId)!;
    const timestamp = this.#registry.nextTimestamp();
    const position = { baseOffset: this.endOffset, leaderEpoch: this.leaderEpoch, timestamp };
    const producer = { producerId: producerId as ProducerId, producerEpoch };
    this.open.delete(producerId);
    this.#add(timestamp, encodeControlBatch({ type, coordinatorEpoch: COORDINATOR_EPOCH, ...producer, ...position }));
    if (type === 'abort') this.#aborted.push({ producerId, firstOffset, marker: this.batches.at(-1)! });
  }

  /** Lets the followers catch up. */
  commit(): void {
    for (let index = this.batches.length - 1; index >= 0 && !this.batches[index]!.isCommitted; index--)
      this.batches[index]!.isCommitted = true;
    this.highWatermark = this.endOffset;
    this.laggingWatermark = undefined;
  }

  /** Elects a leader that has the first `count` batches. The election is unclean if it lacks committed ones. */
  elect(leader: number, count: number): void {
    this.batches.length = count;
    this.#openAfter.length = count;
    this.open.clear();
    for (const [id, transaction] of this.#openAfter.at(-1) ?? []) this.open.set(id, transaction);
    const { endOffset } = this;
    this.leader = leader;
    this.leaderEpoch++;
    this.hasLostCommitted ||= endOffset < this.highWatermark;
    this.highWatermark = Math.min(this.highWatermark, endOffset) as Offset;
    this.laggingWatermark = undefined;
    const kept = this.#epochStarts.filter(({ startOffset }) => startOffset < endOffset);
    this.#epochStarts = [...kept, { epoch: this.leaderEpoch, startOffset: endOffset }];
  }

  /** The result of OffsetForLeaderEpoch, by the rules of Kafka's leader epoch cache. */
  endOfEpoch(epoch: number): { readonly leaderEpoch: number; readonly endOffset: number } {
    if (epoch === this.leaderEpoch) return { leaderEpoch: epoch, endOffset: this.endOffset };
    const first = this.#epochStarts.findLastIndex(({ startOffset }) => startOffset <= this.startOffset);
    const known = this.#epochStarts.slice(Math.max(first, 0));
    const higher = known.find((entry) => entry.epoch > epoch);
    if (higher === undefined || epoch < 0) return { leaderEpoch: -1, endOffset: -1 };
    const leaderEpoch = known.findLast((entry) => entry.epoch <= epoch)?.epoch ?? epoch;
    return { leaderEpoch, endOffset: Math.max(higher.startOffset, this.startOffset) };
  }

  /** Like Kafka, it returns the first batch whole if `atLeastOne` is set, and otherwise stops in the middle of one. */
  read(offset: number, maxBytes: number, atLeastOne: boolean, end = this.visibleEnd): Buffer {
    const parts: Buffer[] = [];
    let bytes = 0;
    for (let index = this.batchAt(offset)?.index ?? this.batches.length; bytes === 0 || bytes < maxBytes; index++) {
      const batch = this.batches[index];
      if (batch === undefined || batch.nextOffset > end) break;
      if (batch.stored === undefined) continue;
      parts.push(batch.stored);
      bytes += batch.stored.length;
    }
    return Buffer.concat(parts).subarray(0, Math.max(maxBytes, atLeastOne ? (parts[0]?.length ?? 0) : 0));
  }

  #add(timestamp: Timestamp, stored: Buffer): void {
    const batch: SourceBatch = {
      log: this,
      parent: this.batches.at(-1),
      index: this.batches.length,
      epoch: this.leaderEpoch,
      baseOffset: this.endOffset,
      nextOffset: nextOffset(stored),
      stored,
      checksums: new Set([crcOf(stored)]),
      isCommitted: false,
      cleanedAt: undefined,
    };
    this.batches.push(batch);
    this.#openAfter.push(new Map(this.open));
    this.#registry.add(timestamp, batch);
  }
}
