import type { Failure, PartitionResult, TopicPartition } from './failure.ts';

/** A replica, and the log directory of its broker to which it moves. */
export interface LogDirMoveRow extends TopicPartition {
  readonly broker: number;
  readonly path: string;
}

/** `replicas` includes both old and new replicas until the reassignment completes. */
export interface ReassignmentRow extends TopicPartition {
  readonly replicas: readonly number[];
  readonly adding: readonly number[];
  readonly removing: readonly number[];
  /** Bytes still to be copied, or null while no leader reports them. */
  readonly bytesLeft: number | null;
  /** In bytes per second. */
  readonly rate: number;
}

/** `POST reassignments/plan`. `file` is the text of a `kafka-reassign-partitions` JSON file. */
export type ReassignmentGoal =
  | { readonly drain: readonly number[] }
  | { readonly balance: true | readonly number[] }
  | {
      readonly topic: string | readonly string[];
      readonly replicasTo?: readonly number[];
      readonly replicationFactor?: number;
    }
  | { readonly file: string };

/** The response to `POST reassignments/plan` and `GET reassignments`. */
export interface ReassignmentList {
  readonly reassignments: readonly ReassignmentRow[];
  /** The replicas that the `log_dirs` of a file move to another directory. Absent if there is none. */
  readonly logDirMoves?: readonly LogDirMoveRow[];
  /** Warnings about a plan that is valid but may be unintended. */
  readonly notes?: readonly string[];
  /** The replicas that the plan ignores, because the user may not describe their topics. Absent if there is none. */
  readonly hiddenReplicas?: readonly { readonly broker: number; readonly count: number }[];
}

/** The response to `POST` and `DELETE reassignments`. */
export interface ReassignmentResults {
  readonly results: readonly PartitionResult[];
  /** Why the throttle could not be removed, or why a broker that was to be emptied keeps replicas. */
  readonly error?: Failure;
}

/** `GET` and `PUT reassignments/throttle`. Null means no throttle. */
export interface Throttle {
  readonly throttle: number | null;
}
