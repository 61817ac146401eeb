// What the request handlers of both protocols use of share groups on a partition leader.
import type { ErrorCode, Hold, Instant, LeaderEpoch, ResponseMemory, TopicId, Uuid } from '@moldau/core';

export interface TopicIdPartition {
  readonly topicId: TopicId;
  readonly partition: number;
}

export interface ShareError {
  readonly errorCode: ErrorCode;
  readonly errorMessage: string;
}

/** The client of a share session. */
export interface ShareMember {
  readonly groupId: string;
  readonly memberId: string;
  /** Increases with each connection or stream of the member. An older one never replaces the session of a newer one. */
  readonly connection: number;
  /** The member sends a `Delivery` with each acknowledgement, so a new leader reserves its records for it (Q6). */
  readonly reclaimsLocks: boolean;
}

/** Identifies one delivery of a record, across leaders. */
export interface Delivery {
  /** Changes when the group's offsets are reset or deleted. */
  readonly stateId: Uuid;
  readonly deliveryCount: number;
  /** The leader epoch in which the record was written. It differs if an unclean election has replaced the record. */
  readonly recordEpoch: LeaderEpoch;
}

/** `return` gives back a record that no handler has seen, without counting the delivery. */
export type AcknowledgeType = 'gap' | 'accept' | 'release' | 'reject' | 'renew' | 'return';

export interface Acknowledgement {
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly type: AcknowledgeType;
  /** If set, it must be the record's latest delivery, and it suffices even if the member has lost the lock (Q6). */
  readonly delivery?: Delivery | undefined;
  /** For `release`. The default is the group's back-off, and the limit is 12 hours. */
  readonly delayMs?: number | undefined;
  /** For `release` and `reject`. Its first 1,000 characters become the message of the dead letter. */
  readonly reason?: string | undefined;
}

export interface ShareFetchRequest {
  readonly maxWaitMs: number;
  readonly minBytes: number;
  /** The first batch may exceed it. */
  readonly maxBytes: number;
  /** Lowers `maxBytes` while the broker is short of memory. The first batch may then have to wait. */
  readonly memory?: ResponseMemory | undefined;
  readonly maxRecords: number;
  /** Whether `maxRecords` is exact. Otherwise the leader acquires up to the end of a batch. */
  readonly isRecordLimit: boolean;
  /** False excludes isolated records, because the client holds one from another broker. */
  readonly takesIsolated: boolean;
  /** Whether the client can hold several suspects, if they come in one response. */
  readonly takesSuspectSets?: boolean;
  /** Called before each acquisition, so that a fetch that waits notices a revoked permission. */
  authorize?(topicId: TopicId): ShareError | undefined;
}

/** Offsets that a member now holds. An offset without a record must be acknowledged as a `gap`. */
export interface AcquiredRange extends Omit<Delivery, 'stateId'> {
  readonly firstOffset: number;
  readonly lastOffset: number;
}

export interface AcquiredRecords {
  readonly stateId: Uuid;
  /** Whole batches in offset order. They may contain records outside `ranges`, which the client must skip. */
  readonly batches: readonly Buffer[];
  readonly bytes: number;
  readonly ranges: readonly AcquiredRange[];
  /** The records are suspects: their earlier deliveries were lost, so one of them may crash its consumer. */
  readonly isIsolated: boolean;
  /** Whether the partition has more records to deliver now. */
  readonly hasMore: boolean;
  /** Keep pooled memory from being reused. Release them once `batches` are sent or copied. */
  readonly holds: readonly Hold[];
}

/** Partitions with neither records nor an error have no result. */
export type ShareFetchResult = TopicIdPartition &
  ({ readonly acquired: AcquiredRecords } | { readonly error: ShareError });

/** One member's session on one broker. The locks belong to the member, so they outlive a session that is replaced. */
export interface ShareSession {
  readonly member: ShareMember;
  /** False once it is closed or replaced. */
  readonly isOpen: boolean;
  partitions(): Iterable<TopicIdPartition>;
  add(partition: TopicIdPartition): void;
  /** The member keeps its locks in the partition, and may still acknowledge them. */
  remove(partition: TopicIdPartition): void;
  /**
   * Acquires records in the step that calls `done`, which may be this one. It first completes the session's previous
   * fetch. After `cancel`, nothing is acquired and `done` is not called.
   */
  fetch(request: ShareFetchRequest, done: (results: readonly ShareFetchResult[]) => void): { cancel(): void };
  /** Completes the waiting fetch, if there is one, without records. */
  completeFetch(): void;
  /**
   * Applies all of the acknowledgements or none. They must ascend without overlap, and the partition need not be in the
   * session. `done` is called once, possibly in this step, and without an error when the change is committed (Q2).
   * After NOT_LEADER_OR_FOLLOWER or COORDINATOR_NOT_AVAILABLE the change may still take effect, and a retry is safe.
   */
  acknowledge(
    partition: TopicIdPartition,
    acknowledgements: readonly Acknowledgement[],
    done: (error?: ShareError) => void,
  ): void;
  /**
   * Ends the session and releases the member's locks. With `graceMs` they expire after that time instead, unless the
   * member renews them from another session. With `disconnected`, the deliveries count as lost. It does nothing if the session is not open.
   */
  close(how: 'closed' | 'disconnected', graceMs?: number): void;
}

/** Why a share-partition delivers no records although it has some. */
export type StallCause = 'coordinator' | 'lock-limit' | 'waiting-limit' | 'open-transaction';

export interface HeldRange {
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly memberId: string;
  readonly deliveryCount: number;
  readonly acquiredAt: Instant;
  readonly expiresAt: Instant;
}

/** A snapshot of a share-partition on its leader, for monitoring. */
export interface SharePartitionStatus extends TopicIdPartition {
  readonly groupId: string;
  readonly topicName: string;
  readonly stateId: Uuid;
  /** The first unfinished offset. */
  readonly startOffset: number;
  /** The first offset that has never been delivered. */
  readonly endOffset: number;
  readonly highWatermark: number;
  /** The number of unfinished records below `endOffset`, by state. */
  readonly records: Readonly<Record<'available' | 'delayed' | 'acquired' | 'archiving', number>>;
  /** How many of the available records are suspects. */
  readonly suspects: number;
  readonly stall: StallCause | undefined;
  /** Why the last attempt to write dead letters failed, or is late. */
  readonly deadLetterError: string | undefined;
  held(): HeldRange[];
}

export type ShareEvent = AcknowledgeType | 'lock-expired' | 'dead-letter' | 'lost-to-retention';

/** Receives what happens on this broker, for metrics. */
export interface ShareObserver {
  counted(groupId: string, topicName: string, event: ShareEvent, records: number): void;
  stateWritten(durationMs: number): void;
}

/** The share groups of the partitions that one broker leads. */
export interface Shares {
  /** Fails if share groups are disabled, the broker has too many sessions, or the member has a newer connection. */
  openSession(member: ShareMember): ShareSession | ShareError;
  readonly sessionCount: number;
  /** The share-partitions that are loaded here. One is unloaded a minute after its last use. */
  statuses(groupId?: string): Iterable<SharePartitionStatus>;
  observer: ShareObserver | undefined;
}
