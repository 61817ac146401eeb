// What each process of a topology, a scheduler, a source or a sink writes to `NAME.moldau-status`. The writer is
// processing/src/runtime/status-reporter.ts, and the reader operations/src/applications/read-reports.ts.
// Times are milliseconds since 1970. A later release may add fields and requests without changing the format.

export const STATUS_SUFFIX = '.moldau-status';
export const STATUS_FORMAT = 1;
/** The partition shows the state to those who may see only offsets, such as Prometheus. */
export const STATUS_PARTITIONS = { running: 0, other: 1 } as const;
/** The key of a process's reports is this prefix and a random id. */
export const PROCESS_KEY_PREFIX = 'process/';
/** The key of the last report of a failure, in the partition `other`. */
export const ERROR_KEY = 'error';
export const REPORT_EVERY_MS = 20_000;
/** An older report says nothing about the present. */
export const REPORT_VALID_MS = 60_000;
/** The writer shortens texts and lists to fit `bytes`, and the reader ignores what exceeds a limit. */
export const REPORT_LIMITS = { bytes: 256 * 1024, textLength: 1000, listLength: 200 } as const;

export type ReportedKind = 'topology' | 'scheduler' | 'source' | 'sink';

/** From the best to the worst. A task has one of the first four. */
export const REPORTED_STATES = ['running', 'behind', 'restoring', 'stalled', 'stopped', 'failed'] as const;
export type ReportedState = (typeof REPORTED_STATES)[number];

/** Why a process or a task is not `running`. */
export interface ReportedCause {
  /** The name of an error, such as `NETWORK_EXCEPTION`, or of a condition, such as `JOB_OVERDUE`. */
  readonly code: string;
  /** It is missing for an error of an application that reports only codes. */
  readonly message?: string | undefined;
}

export interface ReportedTask {
  /** The task's number, or a sink's partition, such as `orders-3`. */
  readonly task: string;
  readonly state: ReportedState;
  readonly cause?: ReportedCause | undefined;
  /** The offsets that the task has yet to process. */
  readonly lag?: number | undefined;
  readonly watermark?: number | undefined;
  /** The input partition that holds the watermark back. */
  readonly heldBy?: string | undefined;
  /** The time of a source's last commit, or of a sink's last write. */
  readonly committedAt?: number | undefined;
  /** What the other system keeps for a source, such as the WAL of a replication slot. */
  readonly retainedBytes?: number | undefined;
}

/** A step of a topology, over the tasks of one process. The counts begin with the process's run. */
export interface ReportedStep {
  /** Such as `window 'per-minute'`. Several steps can have the same label. */
  readonly label: string;
  /** `stream`, `table`, `transform`, `async`, `merge`, `stateful` or `sink`, or `send` and `receive` for a `keyBy`. */
  readonly kind: string;
  /** The indexes of the earlier steps that feed it. The parent of a `receive` is its `send`. */
  readonly parents: readonly number[];
  /** The topic that it reads or writes, or its changelog. */
  readonly topic?: string | undefined;
  /** The records that have left the step, including those of aborted transactions. */
  readonly records: number;
  /** Those records per second, since the previous report. */
  readonly rate: number;
  readonly watermark?: number | undefined;
  readonly late: number;
  readonly deadLetters: number;
}

/** `internal` topics hold state or positions. `late` and `dead-letters` have the records that were set aside. */
export const TOPIC_ROLES = ['input', 'output', 'internal', 'late', 'dead-letters'] as const;

export interface ReportedTopic {
  readonly topic: string;
  readonly role: (typeof TOPIC_ROLES)[number];
  /** An input's partition count must be a multiple of this, which may be 1. Only a process that runs a task knows it. */
  readonly multipleOf?: number | undefined;
}

export interface StatusReport {
  readonly format: typeof STATUS_FORMAT;
  /** It orders the reports of one process across both partitions. */
  readonly sequence: number;
  /** The id of the cluster, by which a reader recognizes the reports that a mirror has copied. */
  readonly cluster: string;
  /** The id by which the group's coordinator knows the process. It is missing until the process has joined. */
  readonly member?: string | undefined;
  readonly kind: ReportedKind;
  /** The values of `op` that a scheduler accepts in `NAME.requests`, such as `run`. */
  readonly requests: readonly string[];
  readonly state: ReportedState;
  readonly cause?: ReportedCause | undefined;
  /** The worst tasks come first. */
  readonly tasks: readonly ReportedTask[];
  readonly steps: readonly ReportedStep[];
  readonly topics: readonly ReportedTopic[];
  /** The records that the run has committed or written, and those that it has set aside. */
  readonly processed: number;
  readonly late: number;
  readonly deadLetters: number;
  /** The waiting jobs of a scheduler's running tasks, and the time of the first. */
  readonly jobs?: { readonly count: number; readonly firstTimer?: number | undefined } | undefined;
}
