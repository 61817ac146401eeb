import type {
  ErrorCode,
  FileRegion,
  Hold,
  Instant,
  IoError,
  LeaderEpoch,
  Offset,
  ProducerId,
  Timestamp,
  TopicConfiguration,
  TopicId,
} from '@moldau/core';
import type { DecompressionMeter } from '@moldau/records';
import type { BatchInspection } from '@moldau/storage';

/** How compaction stands in a log. */
export interface CompactionState {
  /** Closed segments that were never compacted, and those that were. */
  readonly dirtyBytes: number;
  readonly cleanBytes: number;
  /** When the broker last compacted it; -1: not since its start. */
  readonly lastAt: Timestamp;
  /** Taken out since then. */
  readonly savedBytes: number;
  /** Why that failed the last time; empty: it did not. */
  readonly error: string;
}

/** What replication needs of a Log; `@moldau/storage` has it. */
export interface ReplicaLog {
  readonly topicId: TopicId;
  readonly topicName: string;
  readonly partition: number;
  readonly startOffset: Offset;
  /** End in memory: next offset to be given. */
  readonly endOffset: Offset;
  /** End of what the file holds. */
  readonly writtenOffset: Offset;
  /** End of what survives a loss of power. */
  readonly flushedOffset: Offset;
  /** As last set; after a start not above what is known to be flushed. Truncation takes it along. */
  readonly highWatermark: Offset;
  /** What compaction did to the log, here or where it was copied from. */
  readonly cleaned: {
    /** Records may be missing below. */
    readonly gapsBelow: Offset;
    /** End of the last deletion, a tombstone or a transaction marker, that was taken out. */
    readonly goneTo: Offset;
  };
  /**
   * Set by the owner: every replica has flushed everything below, so no deletion there is news to any of them. Undefined: one of
   * them may be of a version that cannot read a compacted log, so this one must not become one.
   */
  allHave: Offset | undefined;
  /** Counts readers that must see the log as it is: until all are done no records are compacted away. */
  pinned: number;
  /** Size of the segments on disk. */
  readonly bytes: number;
  /** Undefined: its topic is not compacted. */
  readonly compaction: CompactionState | undefined;
  readonly producers: {
    /** Something of that producer is remembered. */
    knows(id: ProducerId): boolean;
    /** What is remembered of that very batch, if it is in the log; else whether it may come next. */
    check(batch: Buffer, at: number): ErrorCode | object;
    /** What is remembered of each producer before `endOffset`. */
    lastBatches(endOffset: Offset): ReadonlyMap<ProducerId, ProducerBatch>;
  };
  /** Epoch of the record at that offset; NO_EPOCH when it is not known. */
  epochAt(offset: Offset): LeaderEpoch;
  /** This replica leads from here on: the epoch begins at the end of the log, before its first record. */
  beginEpoch(epoch: LeaderEpoch): void;
  /**
   * One batch of a client; the end of a transaction, by a `marker`; or any number of batches of the `coordinator` on this partition,
   * or of the `node` itself. `transactionVersion`: of the request that it came with, or that ended the transaction.
   */
  appendAsLeader(
    batches: Buffer,
    epoch: LeaderEpoch,
    wall: Timestamp,
    origin?: 'client' | 'coordinator' | 'marker' | 'node',
    transactionVersion?: number,
    inspection?: BatchInspection,
  ): LeaderAppend;
  /** Does the expensive checks of a client's batch ahead of `appendAsLeader`, which does them itself if it gets no result. */
  inspect?(batch: Buffer, meter: DecompressionMeter): BatchInspection;
  /** What is appended next comes from a log whose `cleaned` says this. */
  expectGaps(gapsBelow: Offset, goneTo: Offset): void;
  /** Batches as the leader wrote them; the first must begin at `endOffset`, or behind a gap that was to be expected. */
  appendAsFollower(batches: Buffer): { readonly error: ErrorCode; readonly message?: string };
  read(from: Offset, upTo: Offset, maxBytes: number, atLeastOne: boolean): LogRead;
  /** At or below the HighWatermark. No transaction is open below, and none has a marker that may be lost. */
  readonly lastStableOffset: Offset;
  /** Up to there, with the aborted transactions among what is read. */
  readCommitted(from: Offset, maxBytes: number, atLeastOne: boolean): LogRead;
  /** `read` up to the HighWatermark, or `readCommitted`, with regions where it pays. A log without files has none. */
  readParts?(from: Offset, maxBytes: number, atLeastOne: boolean, isCommitted: boolean): LogRead<Buffer | FileRegion>;
  /** Brings what lies at `from` into memory; then `read` serves it. */
  load(from: Offset, maxBytes: number, done: (error: IoError | null) => void): void;
  /** Largest epoch not above the asked one, and where it ends (KIP-101, 279). */
  endOffsetForEpoch(epoch: LeaderEpoch): EpochEnd;
  /** The first record at or after that time, among those written; or the newest one. */
  offsetForTimestamp(
    timestamp: Timestamp | 'largest',
    done: (error: IoError | null, found?: { readonly offset: Offset; readonly timestamp: Timestamp }) => void,
  ): void;
  truncateTo(offset: Offset): void;
  /** Empties the log; it goes on at `offset`. */
  resetTo(offset: Offset): void;
  raiseStartOffset(offset: Offset): void;
  setHighWatermark(offset: Offset): void;
  configure(settings: TopicConfiguration): void;
  /** Set by the owner: `writtenOffset`, `flushedOffset` or `startOffset` rose. */
  onAdvanced(log: ReplicaLog): void;
  /** Set by the owner: the disk is full. What was appended is written when there is room. */
  onHeld?(log: ReplicaLog): void;
  /** Set by the owner: whether this replica, when it is damaged, can be copied again from another. */
  isSpare?(log: ReplicaLog): boolean;
  /** Set by the owner: nothing more can be written. */
  onFailed(log: ReplicaLog, error: IoError): void;
}

/** All logs of a broker; `LogManager` of `@moldau/storage`. */
export interface ReplicaLogs {
  get(topicId: TopicId, partition: number): ReplicaLog | undefined;
  logs(): Iterable<ReplicaLog>;
  /** Tells how old records are. Stands at 0 for an hour after the wall clock jumped: then nothing is old (N14). */
  readonly retentionTime: Timestamp;
  /** When the flush running longest began. */
  readonly flushingSince: Instant | undefined;
  create(replica: {
    readonly topicId: TopicId;
    readonly topicName: string;
    readonly partition: number;
    readonly settings: TopicConfiguration;
  }): ReplicaLog;
  delete(log: ReplicaLog): void;
}

/** The last batch of a producer, -1 for what it does not have. */
export interface ProducerBatch {
  readonly epoch: number;
  readonly lastSequence: number;
  readonly timestamp: Timestamp;
  readonly coordinatorEpoch: number;
  /** First offset of the open transaction. */
  readonly transactionStart: Offset;
}

export interface EpochEnd {
  readonly epoch: LeaderEpoch;
  readonly endOffset: Offset;
}

/** Answer to an append. A duplicate has the offsets of the original and was not written again. */
export interface LeaderAppend {
  readonly error: ErrorCode;
  readonly message?: string | undefined;
  readonly baseOffset: Offset;
  readonly nextOffset: Offset;
  readonly logAppendTime: Timestamp;
  readonly duplicate: boolean;
  /** Which records are to blame for a refusal, by their place in the batch, where that is known (KIP-467). */
  readonly recordErrors?: readonly { readonly batchIndex: number; readonly message: string }[];
}

/** Readers drop the producer's batches from there to its next marker. */
export interface AbortedTransaction {
  readonly producerId: ProducerId;
  readonly firstOffset: Offset;
}

export type LogRead<Piece = Buffer> =
  | {
      readonly kind: 'served';
      readonly batches: Piece[];
      readonly bytes: number;
      readonly next: Offset;
      readonly aborted?: readonly AbortedTransaction[];
      /** On the frames that the batches lie in. */
      readonly holds?: readonly Hold[] | undefined;
    }
  | { readonly kind: 'cold' }
  | { readonly kind: 'error'; readonly error: ErrorCode };
