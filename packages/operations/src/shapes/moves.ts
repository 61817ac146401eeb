import type { Failure, PartitionResult, TopicPartition } from './failure.ts';

/** `replicas` are all that hold the partition until the move is complete. */
export interface ReassignmentRow extends TopicPartition {
  readonly replicas: readonly number[];
  readonly adding: readonly number[];
  readonly removing: readonly number[];
  /** Still to be copied; null while no leader can tell. */
  readonly bytesLeft: number | null;
  /** Bytes a second. */
  readonly rate: number;
}

/** `POST reassignments/plan`. `file` is the text of a file of Kafka's tool. */
export type ReassignmentGoal =
  | { readonly drain: readonly number[] }
  | { readonly balance: true | readonly number[] }
  | {
      readonly topic: string | readonly string[];
      readonly replicasTo?: readonly number[];
      readonly replicationFactor?: number;
    }
  | { readonly file: string };

/** What a plan answers, and `GET reassignments`. */
export interface ReassignmentList {
  readonly reassignments: readonly ReassignmentRow[];
  /** Of a plan: what is allowed, but may not be meant. */
  readonly notes?: readonly string[];
}

/** `POST reassignments`: the rows of a plan. All are checked before one begins. */
export interface NewReassignments {
  readonly reassignments: readonly (TopicPartition &
    Pick<ReassignmentRow, 'replicas'> &
    Partial<Pick<ReassignmentRow, 'removing'>>)[];
  /** Bytes a second and broker, 1,000 at least. */
  readonly throttle?: number;
}

/** `DELETE reassignments`: without partitions all of them. */
export interface ReassignmentsToCancel {
  readonly partitions?: readonly TopicPartition[];
}

/** What `POST` and `DELETE reassignments` answer. */
export interface ReassignmentResults {
  readonly results: readonly PartitionResult[];
  /** Why the throttle is still there. */
  readonly error?: Failure;
}

/** `GET` and `PUT reassignments/throttle`. Null: there is none. */
export interface Throttle {
  readonly throttle: number | null;
}
