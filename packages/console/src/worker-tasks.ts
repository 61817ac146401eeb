import type { ClusterLayout, PlanRequest } from '@moldau/operations';
import type { ScanResult, ScanTask } from './records/sift.ts';

/** Work whose duration depends on user input or record contents. It never runs on a node's event loop. */
export interface Tasks {
  readonly sift: { readonly input: ScanTask; readonly output: readonly ScanResult[] };
  readonly plan: {
    /**
     * `partitions` is the comma-separated JSON of each partition. Text is faster to transfer than thousands of objects.
     */
    readonly input: {
      readonly brokers: ClusterLayout['brokers'];
      readonly partitions: string;
      readonly tiering: ClusterLayout['tiering'];
      readonly request: PlanRequest;
    };
    /** `moves` has the JSON of each reassignment. */
    readonly output: { readonly moves: readonly string[]; readonly notes: readonly string[] };
  };
}

export type TaskName = keyof Tasks;

/** The time after which each kind of task is aborted. A `sift` task scans about one megabyte of records. */
export const TASK_MS: Readonly<Record<TaskName, number>> = { sift: 3000, plan: 30_000 };

export interface ConsoleWorker {
  /** Runs tasks one at a time. Rejects with an HttpError. The signal cancels a task that has not started. */
  run<Name extends TaskName>(
    name: Name,
    input: Tasks[Name]['input'],
    signal: AbortSignal,
  ): Promise<Tasks[Name]['output']>;
}
