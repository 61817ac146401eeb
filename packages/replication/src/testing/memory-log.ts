import {
  type ErrorCode,
  Errors,
  type Instant,
  type LeaderEpoch,
  type Offset,
  type Timestamp,
  type TopicConfiguration,
  type TopicId,
} from '@moldau/core';
import { baseOffset, decodeBatch, leaderEpochOf, nextOffset, splitBatches, stampBatch } from '@moldau/records';
import {
  type BacklogKind,
  type BatchInspection,
  type DirectoryBacklog,
  LeaderEpochCache,
  LogBacklog,
  ProducerState,
} from '@moldau/storage';
import { rejectedAppend } from '../leader/rejected-append.ts';
import type { EpochEnd, LeaderAppend, LogRead, ReplicaLog, ReplicaLogs } from '../replica-log.ts';
import type { ScenarioNode } from './scenario-world.ts';

interface Batch {
  readonly from: Offset;
  readonly next: Offset;
  readonly epoch: LeaderEpoch;
  readonly bytes: Buffer;
}

/** An in-memory log with a scripted disk. By default it writes after 1 ms and flushes after 2 ms. */
export class MemoryLog implements ReplicaLog {
  readonly topicId: TopicId;
  readonly topicName: string;
  readonly partition: number;
  startOffset = 0 as Offset;
  writtenOffset = 0 as Offset;
  flushedOffset = 0 as Offset;
  highWatermark = 0 as Offset;
  owner: ReplicaLog['owner'] = {};
  allHave: Offset | undefined;
  readonly compaction = undefined;
  pinned = 0;
  cleaned: ReplicaLog['cleaned'] = { gapsBelow: 0 as Offset, goneTo: 0 as Offset };
  producers: ReplicaLog['producers'] = {
    checksSequence: (batch) => this.#state.checksSequence(batch),
    check: () => Errors.NONE,
    lastBatches: (endOffset) => this.#state.lastBatches(endOffset),
  };
  /** While true nothing is written or flushed. */
  held = false;
  /** While true, a batch with an unexpected sequence number or producer epoch is rejected. */
  checksSequences = false;
  /** The time from an append to the end of its flush. */
  flushMs = 2;
  /** False under `log.durability=page-cache`. */
  #flushes = true;
  /** If set, the next append fails with this error. */
  rejection: Partial<LeaderAppend> | undefined;
  /** A larger batch is rejected. */
  maxBatchBytes = Number.POSITIVE_INFINITY;
  #batches: Batch[] = [];
  readonly #epochs = new LeaderEpochCache();
  readonly #state = new ProducerState();
  generation = 0;
  #backlog: LogBacklog | undefined;
  readonly #logs: MemoryLogs;

  constructor(logs: MemoryLogs, replica: { topicId: TopicId; topicName: string; partition: number }) {
    this.#logs = logs;
    this.topicId = replica.topicId;
    this.topicName = replica.topicName;
    this.partition = replica.partition;
  }

  get backlog(): LogBacklog | undefined {
    const directory = this.#logs.backlogOf(this);
    this.#backlog ??= directory && new LogBacklog(directory);
    return this.#backlog;
  }

  get reader(): this {
    return this;
  }

  configure(settings: TopicConfiguration): void {
    const beginsToFlush = !this.#flushes && settings['log.durability'] === 'fsync';
    this.#flushes = settings['log.durability'] === 'fsync';
    if (beginsToFlush) this.#persist();
  }

  expectGaps(_gapsBelow: Offset, _goneTo: Offset, _tombstonesGoneTo: Offset): void {}

  get bytes(): number {
    return this.#batches.reduce((total, { bytes }) => total + bytes.length, 0);
  }

  get endOffset(): Offset {
    return this.#batches.at(-1)?.next ?? this.startOffset;
  }

  /** Every record with its leader epoch: `a@1`. */
  get values(): string[] {
    return this.#batches.flatMap(({ bytes, epoch }) => decodeBatch(bytes).map(({ value }) => `${value}@${epoch}`));
  }

  beginEpoch(epoch: LeaderEpoch): void {
    this.#epochs.assign(epoch, this.endOffset);
  }

  appendAsLeader(
    batches: Buffer,
    epoch: LeaderEpoch,
    _: Timestamp,
    _origin?: string,
    _transactionVersion?: number,
    inspection?: BatchInspection,
  ): LeaderAppend {
    if (inspection !== undefined && 'error' in inspection)
      return { ...rejectedAppend(inspection.error), ...inspection };
    const baseOffset = this.endOffset;
    if (this.rejection !== undefined) return { ...rejectedAppend(Errors.INVALID_RECORD), ...this.rejection };
    if (batches.length > this.maxBatchBytes) return rejectedAppend(Errors.MESSAGE_TOO_LARGE);
    const error = this.checksSequences ? this.#state.check(batches, 0) : Errors.NONE;
    if (typeof error === 'number' && error !== Errors.NONE) return rejectedAppend(error);
    stampBatch(batches, 0, baseOffset, epoch);
    this.backlog?.countAs('writes');
    this.#append(batches);
    const logAppendTime = -1 as Timestamp;
    return { error: Errors.NONE, baseOffset, nextOffset: this.endOffset, logAppendTime, duplicate: false };
  }

  appendAsFollower(batches: Buffer, kind: BacklogKind = 'replication'): { readonly error: ErrorCode } {
    this.backlog?.countAs(kind);
    const isEmpty = this.startOffset === this.endOffset;
    if (!isEmpty && baseOffset(batches) !== this.endOffset) return { error: Errors.OFFSET_OUT_OF_RANGE };
    this.#epochs.truncateFromEnd(this.endOffset);
    for (const batch of splitBatches(batches)) this.#append(batch);
    return { error: Errors.NONE };
  }

  /** Appends a committed batch at the offsets that it has, which may leave a gap as compaction does. */
  appendCompacted(batch: Buffer): void {
    this.#append(batch);
    this.writtenOffset = this.flushedOffset = this.highWatermark = this.endOffset;
  }

  /** Removes the batch that contains `offset`, as compaction does. */
  removeBatchAt(offset: number): void {
    this.#batches = this.#batches.filter(({ bytes, next }) => offset < baseOffset(bytes) || offset >= next);
  }

  read(from: Offset, upTo: Offset, maxBytes: number, atLeastOne: boolean): LogRead {
    if (from < this.startOffset || from > this.endOffset) return { kind: 'error', error: Errors.OFFSET_OUT_OF_RANGE };
    const batches: Buffer[] = [];
    let bytes = 0;
    let next = from;
    for (const batch of this.#batches) {
      if (batch.next <= from || batch.next > upTo) continue;
      if (bytes + batch.bytes.length > maxBytes && !(atLeastOne && bytes === 0)) break;
      batches.push(batch.bytes);
      bytes += batch.bytes.length;
      next = batch.next;
    }
    return { kind: 'served', batches, bytes, next };
  }

  get lastStableOffset(): Offset {
    const { transactions } = this.#state;
    return transactions?.lastStableOffset(this.startOffset, this.highWatermark) ?? this.highWatermark;
  }

  readCommitted(from: Offset, maxBytes: number, atLeastOne: boolean): LogRead {
    const read = this.read(from, this.lastStableOffset, maxBytes, atLeastOne);
    if (read.kind !== 'served') return read;
    const aborted = (this.#state.transactions?.aborted ?? []).filter(
      ({ firstOffset, lastOffset }) => lastOffset >= from && firstOffset < read.next,
    );
    return { ...read, aborted };
  }

  load(): void {
    throw new Error('nothing is cold here');
  }

  offsetForTimestamp(wanted: Timestamp, done: Parameters<ReplicaLog['reader']['offsetForTimestamp']>[1]): void {
    const records = this.#batches.flatMap(({ bytes }) => decodeBatch(bytes));
    const found = records.find(({ timestamp }) => timestamp >= wanted);
    this.#logs.node.world.after(1, this.#logs.node, () => done(null, found));
  }

  epochAt(offset: Offset): LeaderEpoch {
    return this.#epochs.epochAt(offset);
  }

  endOffsetForEpoch(epoch: LeaderEpoch): EpochEnd {
    return this.#epochs.endOffsetFor(epoch, this.endOffset);
  }

  truncateTo(offset: Offset): void {
    this.generation++;
    this.#batches = this.#batches.filter(({ next }) => next <= offset);
    this.#epochs.truncateFromEnd(offset);
    this.#state.truncateTo(offset);
    for (const end of ['writtenOffset', 'flushedOffset', 'highWatermark'] as const) {
      this[end] = Math.min(this[end], offset) as Offset;
    }
  }

  resetTo(offset: Offset): void {
    this.generation++;
    this.#batches = [];
    this.#epochs.clear();
    this.#state.clear();
    this.startOffset = this.writtenOffset = this.flushedOffset = this.highWatermark = offset;
    if (offset > 0) this.owner.onSkipped?.(this);
  }

  raiseStartOffset(offset: Offset): void {
    this.startOffset = offset;
    this.#epochs.truncateFromStart(offset);
    this.#batches = this.#batches.filter(({ next }) => next > offset);
    const { node } = this.#logs;
    node.world.after(2, node, () => this.owner.onAdvanced?.(this));
  }

  setHighWatermark(offset: Offset): void {
    this.highWatermark = Math.max(this.highWatermark, offset) as Offset;
  }

  /** Resumes the writes and flushes that were held back. */
  release(): void {
    this.held = false;
    this.#persist();
  }

  /** Drops the unwritten records and, after a power loss, the unflushed ones too. */
  crash(powerLost: boolean): void {
    this.truncateTo(powerLost ? this.flushedOffset : this.writtenOffset);
    this.flushedOffset = this.writtenOffset;
    this.owner = {};
  }

  #append(bytes: Buffer): void {
    const [from, epoch] = [this.endOffset, leaderEpochOf(bytes, 0)];
    this.#epochs.assign(epoch, from);
    this.#state.replay(bytes, 0);
    // Copied, so it needs no hold on a frame.
    this.#batches.push({ from, next: nextOffset(bytes, 0), epoch, bytes: Buffer.from(bytes) });
    this.#persist();
  }

  #countBacklog(): void {
    const { backlog } = this;
    if (backlog === undefined) return;
    const stored = this.#flushes ? this.flushedOffset : this.writtenOffset;
    backlog.set(this.#batches.reduce((sum, { next, bytes }) => (next > stored ? sum + bytes.length : sum), 0));
  }

  #persist(): void {
    this.#countBacklog();
    const [end, generation] = [this.endOffset, this.generation];
    const reach = (position: 'writtenOffset' | 'flushedOffset') => () => {
      if (this.held || generation !== this.generation || this[position] >= end) return;
      this[position] = end;
      this.#countBacklog();
      this.owner.onAdvanced?.(this);
    };
    const { node } = this.#logs;
    node.world.after(1, node, reach('writtenOffset'));
    if (this.#flushes) node.world.after(this.flushMs, node, reach('flushedOffset'));
  }
}

export class MemoryLogs implements ReplicaLogs {
  /** A test replaces this to count the backlogs of logs, so that appends wait. */
  backlogOf: (log: MemoryLog) => DirectoryBacklog | undefined = () => undefined;
  flushingSince: Instant | undefined;
  readonly retentionTime = 0 as Timestamp;
  /** The node that has the logs open. */
  node!: ScenarioNode;
  readonly #logs = new Map<string, MemoryLog>();

  get(topicId: TopicId, partition: number): MemoryLog | undefined {
    return this.#logs.get(`${topicId}-${partition}`);
  }
  logs(): Iterable<MemoryLog> {
    return this.#logs.values();
  }
  create(replica: { topicId: TopicId; topicName: string; partition: number }): MemoryLog {
    const log = new MemoryLog(this, replica);
    this.#logs.set(`${log.topicId}-${log.partition}`, log);
    return log;
  }
  delete({ topicId, partition }: ReplicaLog): void {
    this.#logs.delete(`${topicId}-${partition}`);
  }
}
