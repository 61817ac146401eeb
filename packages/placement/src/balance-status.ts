/** Why the balancer moves a replica, by falling priority. The metadata log keeps it while the move runs. */
type MoveReason = 'decommission' | 'lost' | 'replication-factor' | 'rack' | 'disk' | 'replica-count';

/**
 * The reasons for moves, that for replicas in a failed log directory, and those for changes that copy nothing: another
 * preferred leader, and its return.
 */
export type BalanceReason = MoveReason | 'offline' | 'leader-count' | 'leader-return';

export type WaitCause =
  /** The broker or its log directory is down, but has not been for `balancer.node.lost.ms`. */
  | 'absent'
  /** The broker is down and in maintenance. */
  | 'maintenance'
  /** Too many brokers are down (O4). */
  | 'paused'
  /** `balancer.mode` is `off`. */
  | 'mode'
  /** Every other broker already has a replica of the partition. */
  | 'no-broker'
  /** The brokers without a replica are down, in maintenance, cordoned or drained. */
  | 'ineligible'
  /** The brokers without a replica have too little disk space. */
  | 'no-space'
  /** The partition is tiered, and the brokers without a replica have no object store. */
  | 'no-store'
  /** The partition has no leader to copy from. */
  | 'no-leader'
  /** The replica that must leave has records that too few others have (O2). */
  | 'last-copy'
  /** The source or the target already copies `balancer.moves.per.broker` replicas. */
  | 'slot'
  /** The copy is complete, but a replica that stays is not in sync (P23). */
  | 'out-of-sync'
  /** The copy is complete, but the replica that leaves still leads (P29). */
  | 'handover'
  /** A broker is down, in maintenance or being decommissioned. */
  | 'unsettled'
  /** A broker has joined, left or restarted a short time ago. */
  | 'delay'
  /** A broker has not reported its free space, or the sizes of its replicas. */
  | 'sizes'
  /** A copy to the only suitable broker made no progress, and was given up (O8). */
  | 'stalled'
  /** An operator's reassignment of the partition makes no progress. */
  | 'reassignment';

export interface BalanceMove {
  readonly topic: string;
  readonly partition: number;
  readonly reason: BalanceReason;
  readonly adding: readonly number[];
  readonly removing: readonly number[];
}

export interface RunningMove extends BalanceMove {
  /** It is -1 while the size of the partition is unknown. */
  readonly bytesLeft: number;
  /** Whether the decommission has been canceled or the lost broker has returned. The move still completes. */
  readonly isReasonPast: boolean;
}

export interface EndedMove extends BalanceMove {
  /** False if the move was canceled or replaced. */
  readonly isComplete: boolean;
  readonly endedMsAgo: number;
}

/** The partitions that wait for the same thing. */
export interface BalanceWait {
  readonly reason: BalanceReason;
  /** The brokers that the reason is about, such as the lost ones. */
  readonly brokers: readonly number[];
  readonly cause: WaitCause;
  /** The brokers that the cause is about. */
  readonly awaited: readonly number[];
  /** The time until the wait ends by itself, or 0 if it does not depend on time. */
  readonly remainingMs: number;
  /** Whether only an operator or the return of a broker can end the wait. */
  readonly isBlocked: boolean;
  readonly partitionCount: number;
  /** The first 100 of them, such as `web-3`. */
  readonly partitions: readonly string[];
}

/** What the balancer does and what it waits for, as of its last round. */
export interface BalanceStatus {
  readonly mode: 'off' | 'heal' | 'full';
  /** False until the first round of this controller has ended. */
  readonly isPlanned: boolean;
  /** The round considered all metadata records below this offset. */
  readonly plannedOffset: number;
  /** The offset after the last change of the metadata. */
  readonly changedOffset: number;
  /** How many partitions the round changes. If there are any, another round follows at once. */
  readonly changes: number;
  readonly moves: readonly RunningMove[];
  readonly waits: readonly BalanceWait[];
  /** The bytes that the running moves, and those that wait for a slot, have yet to copy. */
  readonly bytesLeft: number;
  /** The partitions that lack a replica or must leave a broker, and whose wait is blocked. */
  readonly blockedPartitions: number;
  readonly pinnedPartitions: number;
  /** The last 100 moves that ended under this controller, newest first. */
  readonly endedMoves: readonly EndedMove[];
}
