import type { Environment } from '../task/environment.ts';
import type { TaskOutput } from '../task/task-output.ts';
import type { Batch } from '../topology/item.ts';
import type { AsyncStep } from '../topology/step.ts';

/** A round should have no more calls than this for each that may run at once, or slow ones delay commits and shutdown. */
export const CALLS_PER_SLOT_MAX = 8;

/** One pass of a task's input through all its steps. */
export interface Round {
  /** The most records that a subtopology takes. The limit for timers follows from it. */
  readonly size: number;
  /** Whether the task reports the progress of time to the other tasks, as soon as its pace allows. */
  readonly sendsProgress: boolean;
  /** The shortest time between two reports of a sender. The default is 0. */
  readonly reportIntervalMs?: number;
  /** Receives the number of calls of each async step. */
  readonly calls?: Map<AsyncStep, number>;
}

/** What a stage needs of its task. */
export interface StageHost {
  readonly environment: Environment;
  readonly partition: number;
  readonly output: TaskOutput;
  /** Aborts when the task can no longer commit. */
  readonly lost: AbortSignal;
  /** Also aborts when the run begins to end. A round that rejects with its reason has not failed. */
  readonly interrupted: AbortSignal;
  /** Calls a codec, and repeats the call after a temporary failure. Only an async or failed call costs a promise. */
  convert<Result>(work: () => Result | Promise<Result>): Result | Promise<Result>;
}

/** A step in one task. It turns the batches of its parents into its own. */
export type Stage = (batches: readonly Batch[], round: Round) => Batch | Promise<Batch>;
