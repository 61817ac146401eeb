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
import type {
  BacklogKind,
  BatchInspection,
  DirectorySet,
  LogBacklog,
  LogMirroring,
  LogOwner,
  LogTiering,
  MissingReplicas,
  ReplicaOrigin,
} from '@moldau/storage';

/** The compaction progress of a log. */
export interface CompactionState {
  /** The sizes of the closed segments that have not yet been compacted, and of those that have. */
  readonly dirtyBytes: number;
  readonly cleanBytes: number;
  /** When the log was last compacted, or -1 if not since the broker started. */
  readonly lastAt: Timestamp;
  /** The bytes that compaction has removed since the broker started. */
  readonly savedBytes: number;
  /** Why the last compaction failed, or empty if it succeeded. */
  readonly error: string;
}

/** The part of a log that replication uses. `Log` in `@moldau/storage` implements it. */
export interface ReplicaLog {
  readonly topicId: TopicId;
  readonly topicName: string;
  readonly partition: number;
  /** The log directory that has the log. In-memory logs omit it. */
  readonly directory?: { readonly flushingSince: Instant | undefined };
  /** The batches that wait for the disk. Without it, appends never wait. */
  readonly backlog?: LogBacklog | undefined;
  readonly startOffset: Offset;
  /** The start offset that survives a crash. In-memory logs omit it. */
  readonly flushedStartOffset?: Offset;
  /** The log end offset: the offset that the next record gets. */
  readonly endOffset: Offset;
  /** Records below this offset survive a crash of the process. */
  readonly writtenOffset: Offset;
  /** Records below this offset survive a power loss. */
  readonly flushedOffset: Offset;
  /** The value given to `setHighWatermark`. A truncation lowers it, and a restart caps it at the flushed offset. */
  readonly highWatermark: Offset;
  /** Increases whenever batches are replaced, as by a truncation or a reset. */
  readonly generation: number;
  /** What compaction has removed, on this replica or on the leader that it was replicated from. */
  readonly cleaned: {
    /** Offsets below this one may have gaps. */
    readonly gapsBelow: Offset;
    /** The offset after the last tombstone or transaction marker that was removed. */
    readonly goneTo: Offset;
    /** The same for tombstones alone, if it is known. */
    readonly tombstonesGoneTo?: Offset;
    /** The first dirty offset. */
    readonly cleanedTo?: Offset;
    /** An earlier release may have removed tombstones here without the values that they deleted. */
    readonly mayHaveDeletedKeys?: true;
  };
  /**
   * Set by replication. Every replica has flushed the records below this offset, so tombstones there may be removed.
   * Undefined forbids compaction, because a replica may run a version that cannot read compacted logs.
   */
  allHave: Offset | undefined;
  /** The number of readers that need a stable log. Compaction removes no records while it is above 0. */
  pinned: number;
  /** Size of the segments on disk. */
  readonly bytes: number;
  /** Undefined if the topic is not compacted. */
  readonly compaction: CompactionState | undefined;
  readonly producers: {
    /** False if the log may accept the batch without knowing that it has the producer's previous one. */
    checksSequence(batch: Buffer): boolean;
    /**
     * Returns the original's metadata if the batch is a duplicate. Otherwise returns the result of the sequence check.
     */
    check(batch: Buffer, at: number): ErrorCode | object;
    /** The last batch of each producer before `endOffset`. */
    lastBatches(endOffset: Offset): ReadonlyMap<ProducerId, ProducerBatch>;
  };
  /** In-memory logs omit it, and cannot belong to a mirror topic. */
  readonly mirroring?: LogMirroring;
  /** Finds the aborted transactions that overlap a range. Undefined until the log has contained a transaction. */
  readonly transactions?:
    | {
        abortedIfLoaded(from: Offset, upTo: Offset): readonly AbortedTransaction[] | undefined;
        load(from: Offset, upTo: Offset): Promise<void>;
      }
    | undefined;
  /** The leader epoch of the record at `offset`, or NO_EPOCH if it is unknown. */
  epochAt(offset: Offset): LeaderEpoch;
  /** Starts a leader epoch at the log end offset, before the epoch has any record. */
  beginEpoch(epoch: LeaderEpoch): void;
  /**
   * Appends one batch from a `client`, one transaction `marker`, or any number of batches from the partition's
   * `coordinator` or from the `node` itself. `transactionVersion` is that of the request that carried the batch or
   * ended the transaction.
   */
  appendAsLeader(
    batches: Buffer,
    epoch: LeaderEpoch,
    wall: Timestamp,
    origin?: 'client' | 'coordinator' | 'marker' | 'node',
    transactionVersion?: number,
    inspection?: BatchInspection,
  ): LeaderAppend;
  /** Runs the expensive checks of a client's batch. Pass the result to `appendAsLeader`, or that runs them itself. */
  inspect?(batch: Buffer, meter: DecompressionMeter): BatchInspection;
  /** Allows offset gaps in the next appends, because the leader's log is compacted. Pass the leader's `cleaned`. */
  expectGaps(gapsBelow: Offset, goneTo: Offset, tombstonesGoneTo: Offset): void;
  /** Appends the leader's batches unchanged. The first must begin at `endOffset`, or after an announced gap. */
  appendAsFollower(batches: Buffer, kind?: BacklogKind): { readonly error: ErrorCode; readonly message?: string };
  readonly reader: ReplicaLogReader;
  /** The last stable offset: every transaction below it has a committed marker. It never exceeds the high watermark. */
  readonly lastStableOffset: Offset;
  /** The largest epoch that is at most `epoch`, and its end offset (KIP-101, KIP-279). */
  endOffsetForEpoch(epoch: LeaderEpoch): EpochEnd;
  /** Makes `writtenOffset` reach the log end without waiting for a flush. In-memory logs omit it. */
  expediteWrite?(): void;
  truncateTo(offset: Offset): void;
  /** Returns false if the log must first rebuild its producer state; the caller retries. In-memory logs omit it. */
  tryTruncateTo?(offset: Offset): boolean;
  /** Empties the log, which then starts at `offset`. */
  resetTo(offset: Offset): void;
  raiseStartOffset(offset: Offset): void;
  setHighWatermark(offset: Offset): void;
  configure(settings: TopicConfiguration): void;
  owner: LogOwner<ReplicaLog>;
}

/** The reads of a `ReplicaLog`. */
export interface ReplicaLogReader {
  read(from: Offset, upTo: Offset, maxBytes: number, atLeastOne: boolean): LogRead;
  /** Reads up to the last stable offset, and lists the aborted transactions in that range. */
  readCommitted(from: Offset, maxBytes: number, atLeastOne: boolean): LogRead;
  /**
   * Like `read` up to the high watermark, or `readCommitted`, but returns file regions for `sendfile` where that is
   * cheaper. In-memory logs omit it.
   */
  readParts?(from: Offset, maxBytes: number, atLeastOne: boolean, isCommitted: boolean): LogRead<Buffer | FileRegion>;
  /** Loads the batches at `from` from disk, so that the next `read` can serve them. */
  load(from: Offset, maxBytes: number, done: (error: IoError | null) => void): void;
  /** Reads at least one batch, bypassing the cache. It is undefined if the offset is gone. In-memory logs omit it. */
  readFromDisk?(from: Offset, maxBytes: number): Promise<{ readonly bytes: Buffer } | undefined>;
  /** Finds the first written record at or after `timestamp`, or the one with the largest timestamp. */
  offsetForTimestamp(
    timestamp: Timestamp | 'largest',
    done: (error: IoError | null, found?: { readonly offset: Offset; readonly timestamp: Timestamp }) => void,
  ): void;
}

/** All logs of a broker. `LogManager` in `@moldau/storage` implements it. */
export interface ReplicaLogs {
  get(topicId: TopicId, partition: number): ReplicaLog | undefined;
  logs(): Iterable<ReplicaLog>;
  /** The current time for retention. It is 0 for an hour after a wall-clock jump, so that nothing expires (N14). */
  readonly retentionTime: Timestamp;
  /** When the oldest running flush began. */
  readonly flushingSince: Instant | undefined;
  /** Undefined if the broker has only one log directory. */
  readonly directories?: DirectorySet | undefined;
  /** The replicas that were lost at startup, until they are created again. In-memory logs omit it. */
  readonly missing?: MissingReplicas;
  /** The size of the deleted replicas whose files are still on the disk. */
  readonly deletedBytes?: number;
  create(replica: {
    readonly topicId: TopicId;
    readonly topicName: string;
    readonly partition: number;
    readonly settings: TopicConfiguration;
    readonly origin?: ReplicaOrigin;
  }): ReplicaLog;
  delete(log: ReplicaLog): void;
  /** In-memory logs omit it, and cannot belong to a tiered topic. */
  tieringOf?(log: ReplicaLog): LogTiering;
}

/** A producer's last batch. Fields that do not apply are -1. */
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

/** The result of an append. A duplicate has the offsets of the original and was not written again. */
export interface LeaderAppend {
  readonly error: ErrorCode;
  readonly message?: string | undefined;
  readonly baseOffset: Offset;
  readonly nextOffset: Offset;
  readonly logAppendTime: Timestamp;
  readonly duplicate: boolean;
  /** The records that caused a rejection, by their index in the batch, if known (KIP-467). */
  readonly recordErrors?: readonly { readonly batchIndex: number; readonly message: string }[];
}

/** Consumers drop the producer's batches from `firstOffset` to its next marker. */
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
      /** References that keep the pooled memory of `batches` from being reused until they are released. */
      readonly holds?: readonly Hold[] | undefined;
      /** Keeps downloaded batches in the cache for a reader that cannot use them yet, and will read them again soon. */
      readonly putBack?: () => void;
    }
  /** The records must be loaded from disk: at `from` if it is set, and otherwise where the read began. */
  | { readonly kind: 'cold'; readonly from?: Offset }
  | { readonly kind: 'error'; readonly error: ErrorCode };
