import type { Failure, Place, PlaceResult } from './failure.ts';

/** `replicas` are all that hold the partition until the move is complete. */
export interface MoveRow extends Place {
  readonly replicas: readonly number[];
  readonly adding: readonly number[];
  readonly removing: readonly number[];
  /** Still to be copied; null while no leader can tell. */
  readonly bytesLeft: number | null;
  /** Bytes a second. */
  readonly rate: number;
}

/** `POST reassignments/plan`. `file` is the text of a file of Kafka's tool. */
export type MoveGoal =
  | { readonly drain: readonly number[] }
  | { readonly balance: true | readonly number[] }
  | {
      readonly topic: string | readonly string[];
      readonly replicasTo?: readonly number[];
      readonly replicationFactor?: number;
    }
  | { readonly file: string };

/** What a plan answers, and `GET reassignments`. */
export interface Moves {
  readonly reassignments: readonly MoveRow[];
  /** Of a plan: what is allowed, but may not be meant. */
  readonly notes?: readonly string[];
}

/** `POST reassignments`: the rows of a plan. All are checked before one begins. */
export interface NewMoves {
  readonly reassignments: readonly (Place & Pick<MoveRow, 'replicas'> & Partial<Pick<MoveRow, 'removing'>>)[];
  /** Bytes a second and broker, 1,000 at least. */
  readonly throttle?: number;
}

/** `DELETE reassignments`: without partitions all of them. */
export interface MovesToCancel {
  readonly partitions?: readonly Place[];
}

/** What `POST` and `DELETE reassignments` answer. */
export interface MoveResults {
  readonly results: readonly PlaceResult[];
  /** Why the throttle is still there. */
  readonly error?: Failure;
}

/** `GET` and `PUT reassignments/throttle`. Null: there is none. */
export interface Throttle {
  readonly throttle: number | null;
}
