import {
  type ErrorCode,
  Errors,
  type LeaderEpoch,
  type Offset,
  type Timestamp,
  type TopicConfiguration,
  type TopicId,
} from '@moldau/core';
import type { LeaderAppend, ReplicaLog, ReplicaLogs } from '@moldau/replication';
import { type EpochStart, LeaderEpochCache } from '@moldau/storage';

/** One record. Each value is used once. */
export interface ReplicaRecord {
  readonly epoch: LeaderEpoch;
  readonly value: number;
}

type LogRead = ReturnType<ReplicaLog['reader']['read']>;
type Replica = Parameters<ReplicaLogs['create']>[0];

const RECORD_BYTES = 2;

/**
 * An in-memory partition log that reaches its disk only in `persist`. A batch is one record of two bytes: leader epoch
 * and value.
 */
export class TinyLog implements ReplicaLog {
  /** It matters only to a log with empty batches, which a model never has. */
  readonly generation = 0;
  readonly topicId: TopicId;
  readonly topicName: string;
  readonly partition: number;
  readonly startOffset = 0 as Offset;
  readonly producers = { checksSequence: () => false, check: () => Errors.NONE, lastBatches: () => new Map() };
  records: readonly ReplicaRecord[];
  /** The records that survive a power loss, which also undoes an unflushed truncation. */
  stored: readonly ReplicaRecord[];
  writtenOffset: Offset;
  flushedOffset: Offset;
  highWatermark = 0 as Offset;
  allHave: Offset | undefined;
  readonly compaction = undefined;
  readonly pinned = 0;
  readonly cleaned = { gapsBelow: 0 as Offset, goneTo: 0 as Offset };
  readonly #epochs = new LeaderEpochCache();
  #isFsync = true;
  owner: ReplicaLog['owner'] = {};

  constructor({ topicId, topicName, partition }: Omit<Replica, 'settings'>, found: readonly ReplicaRecord[]) {
    this.topicId = topicId;
    this.topicName = topicName;
    this.partition = partition;
    this.records = this.stored = found;
    this.writtenOffset = this.flushedOffset = this.endOffset;
    for (const [offset, { epoch }] of found.entries()) this.#epochs.assign(epoch, offset as Offset);
  }

  /** Nothing is compacted here. */
  expectGaps(): void {}

  get endOffset(): Offset {
    return this.records.length as Offset;
  }
  get bytes(): number {
    return this.records.length * RECORD_BYTES;
  }

  /** Equals the high watermark, because this model has no transactions. */
  get lastStableOffset(): Offset {
    return this.highWatermark;
  }

  /** The entries of the leader epoch cache, including epochs in which no record was written. */
  get epochs(): readonly EpochStart[] {
    return this.#epochs.entries;
  }

  /** Whether the disk has pending work that affects the high watermark. */
  get isBusy(): boolean {
    return this.writtenOffset < this.endOffset || (this.#isFsync && this.stored !== this.records);
  }

  /** Records below this offset survive the failures that the topic's `log.durability` covers. */
  get safeOffset(): Offset {
    return this.#isFsync ? this.flushedOffset : this.writtenOffset;
  }

  /** Completes the pending disk work. With `log.durability=page-cache` nothing is ever flushed. */
  persist(): void {
    this.writtenOffset = this.endOffset;
    if (this.#isFsync) {
      this.stored = this.records;
      this.flushedOffset = this.endOffset;
    }
    this.owner.onAdvanced?.(this);
  }

  configure(settings: TopicConfiguration): void {
    this.#isFsync = settings['log.durability'] === 'fsync';
  }

  beginEpoch(epoch: LeaderEpoch): void {
    this.#epochs.assign(epoch, this.endOffset);
  }

  appendAsLeader(batches: Buffer, epoch: LeaderEpoch, _: Timestamp): LeaderAppend {
    const baseOffset = this.endOffset;
    this.#epochs.assign(epoch, baseOffset);
    this.records = [...this.records, { epoch, value: batches[1]! }];
    const nextOffset = this.endOffset;
    return { error: Errors.NONE, baseOffset, nextOffset, logAppendTime: -1 as Timestamp, duplicate: false };
  }

  appendAsFollower(batches: Buffer): { readonly error: ErrorCode } {
    this.#epochs.truncateFromEnd(this.endOffset);
    for (let at = 0; at < batches.length; at += RECORD_BYTES) {
      const record = { epoch: batches[at]! as LeaderEpoch, value: batches[at + 1]! };
      if (record.epoch < this.#epochs.latest) return { error: Errors.FENCED_LEADER_EPOCH };
      this.#epochs.assign(record.epoch, this.endOffset);
      this.records = [...this.records, record];
    }
    return { error: Errors.NONE };
  }

  readCommitted(from: Offset): LogRead {
    return this.read(from, this.highWatermark);
  }

  get reader(): this {
    return this;
  }

  read(from: Offset, upTo: Offset): LogRead {
    const batches = this.records.slice(from, upTo).map(({ epoch, value }) => Buffer.from([epoch, value]));
    return { kind: 'served', batches, bytes: batches.length * RECORD_BYTES, next: upTo };
  }

  epochAt(offset: Offset): LeaderEpoch {
    return this.#epochs.epochAt(offset);
  }

  endOffsetForEpoch(epoch: LeaderEpoch): { epoch: LeaderEpoch; endOffset: Offset } {
    return this.#epochs.endOffsetFor(epoch, this.endOffset);
  }

  truncateTo(offset: Offset): void {
    if (offset < this.endOffset) {
      this.records = this.records.slice(0, offset);
      this.#epochs.truncateFromEnd(offset);
    }
    this.writtenOffset = Math.min(this.writtenOffset, offset) as Offset;
    this.flushedOffset = Math.min(this.flushedOffset, offset) as Offset;
    this.highWatermark = Math.min(this.highWatermark, offset) as Offset;
  }

  setHighWatermark(offset: Offset): void {
    this.highWatermark = Math.max(this.highWatermark, offset) as Offset;
  }

  resetTo(_: Offset): void {
    this.truncateTo(this.startOffset);
  }

  raiseStartOffset(): void {}
  load(): void {}
  offsetForTimestamp(): void {}
}

/** The logs of a broker with at most one partition. */
export class TinyLogs implements ReplicaLogs {
  readonly flushingSince = undefined;
  readonly retentionTime = 0 as Timestamp;
  log: TinyLog | undefined;

  get(): TinyLog | undefined {
    return this.log;
  }
  *logs(): Generator<TinyLog> {
    if (this.log !== undefined) yield this.log;
  }
  create(replica: Replica): TinyLog {
    this.log = new TinyLog(replica, []);
    return this.log;
  }
  delete(): void {
    this.log = undefined;
  }
}
