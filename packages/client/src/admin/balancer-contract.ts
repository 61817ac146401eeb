import type { TopicPartition } from '../record.ts';
import type { CallOptions } from './admin-contract.ts';

/** A move of the balancer. */
export interface BalancerMove extends TopicPartition {
  /** `decommission`, `lost`, `replication-factor`, `rack`, `disk` or `replica-count`. */
  readonly reason: string;
  /** The brokers that get a replica. */
  readonly adding: readonly number[];
  /** The brokers that lose their replica when the move completes. */
  readonly removing: readonly number[];
}

/** A move that is copying. */
export interface RunningBalancerMove extends BalancerMove {
  /** The bytes still to be copied, or -1 while the size of the partition is unknown. */
  readonly bytesLeft: number;
  /** Whether the decommission has been canceled or the lost broker has returned. The move still completes. */
  readonly isReasonPast?: boolean;
}

/** A move that has ended. */
export interface EndedBalancerMove extends BalancerMove {
  /** False if the move was canceled or replaced. */
  readonly isComplete: boolean;
  /** The time since the move ended. */
  readonly endedMsAgo: number;
}

/** The partitions that wait for the same thing. */
export interface BalancerWait {
  /** Why the balancer wants to change them: the reason of a move, `leader-count` or `leader-return`. */
  readonly reason: string;
  /** The brokers that the reason is about, such as the lost ones. */
  readonly brokers: readonly number[];
  /** Why they wait, such as `slot` or `no-broker`. */
  readonly cause: string;
  /** The brokers that the cause is about. */
  readonly awaited: readonly number[];
  /** The time until the wait ends by itself, or 0 if it does not depend on time. */
  readonly remainingMs: number;
  /** Whether only an operator or the return of a broker can end the wait. */
  readonly isBlocked: boolean;
  /** The number of partitions. It is 0 for a wait that concerns a whole broker. */
  readonly partitionCount: number;
  /** The first 100 of them, such as `web-3`. */
  readonly partitions: readonly string[];
}

/** What the balancer does and what it waits for, as of its last round of planning. */
export interface BalancerDescription {
  /** The value of `balancer.mode`, or `inactive` below level 1 of `operations.version`. */
  readonly mode: string;
  /** False until the first round of the active controller has ended. */
  readonly isPlanned: boolean;
  /** The round considered all metadata records below this offset. */
  readonly plannedOffset: number;
  /** The offset after the last change of the metadata. */
  readonly changedOffset: number;
  /** How many partitions the round changes. If there are any, another round follows at once. */
  readonly changes: number;
  /** The moves that are copying. */
  readonly moves: readonly RunningBalancerMove[];
  /** What cannot proceed yet, the blocked waits first. */
  readonly waits: readonly BalancerWait[];
  /** The bytes that the running moves, and those that wait for a slot, have yet to copy. */
  readonly bytesLeft: number;
  /** The partitions that lack a replica or must leave a broker, and whose wait is blocked. */
  readonly blockedPartitions: number;
  /** The partitions whose replicas an operator has chosen. */
  readonly pinnedPartitions: number;
  /** The last 100 moves that ended under the active controller, newest first. */
  readonly endedMoves: readonly EndedBalancerMove[];
}

/** What the balancer may move, and where to. */
export interface BalancerChanges {
  /** The topics whose partitions the balancer may move again after an explicit assignment. */
  readonly unpin?: readonly string[] | undefined;
  /** The brokers to which the balancer moves nothing from now on. */
  readonly drain?: readonly number[] | undefined;
  /** The drained brokers to which it may move replicas again. */
  readonly undrain?: readonly number[] | undefined;
}

/** The options of {@link Admin.alterPartitionReassignments}. */
export interface ReassignOptions extends CallOptions {
  /** Whether the balancer must leave the new replicas where they are. The default is true. False removes no pin. */
  readonly pin?: boolean | undefined;
}
