import type { Environment } from '../task/environment.ts';
import type { Input } from '../task/input.ts';
import type { TaskOutput } from '../task/task-output.ts';
import type { Batch } from '../topology/item.ts';

/** One pass of a task's input through all its steps. */
export interface Round {
  /** The most records that a subtopology takes. The limit for timers follows from it. */
  readonly size: number;
  /** Whether the task reports its progress to the other tasks. */
  readonly sendsProgress: boolean;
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
  readonly inputs: ReadonlyMap<string, Input>;
  /** Calls a codec, and repeats the call after a temporary failure. */
  convert<Result>(work: () => Result | PromiseLike<Result>): Promise<Result>;
}

/** A step in one task. It turns the batches of its parents into its own. */
export type Stage = (batches: readonly Batch[], round: Round) => Batch | Promise<Batch>;
