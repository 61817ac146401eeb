import type { ClusterLayout, PlanRequest } from '@moldau/operations';
import type { Sifted, Sifting } from './records/sift.ts';

/** Work whose length a visitor or a producer decides. It is never done on the event loop of a node. */
export interface Tasks {
  readonly sift: { readonly input: Sifting; readonly output: readonly Sifted[] };
  readonly plan: {
    /** `partitions`: the JSON of each, parted by commas. Text travels faster than thousands of objects. */
    readonly input: {
      readonly brokers: ClusterLayout['brokers'];
      readonly partitions: string;
      readonly wish: PlanRequest;
    };
    /** `moves`: the JSON of each. */
    readonly output: { readonly moves: readonly string[]; readonly notes: readonly string[] };
  };
}

export type TaskName = keyof Tasks;

/** After so long a task is broken off. One of `sift` has about a megabyte of records. */
export const TASK_MS: Readonly<Record<TaskName, number>> = { sift: 3000, plan: 30_000 };

export interface ConsoleWorker {
  /** One task at a time. Rejects with an HttpError; the signal takes back one that has not begun. */
  run<Name extends TaskName>(
    name: Name,
    input: Tasks[Name]['input'],
    signal: AbortSignal,
  ): Promise<Tasks[Name]['output']>;
}
