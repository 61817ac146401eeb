// All texts about an application come from its own reports, so they may contain markup and escape sequences.
// Times are milliseconds since 1970, and null means unknown.

export type ApplicationKind = 'topology' | 'scheduler' | 'source' | 'sink';

/**
 * Only `running` is healthy. `unhealthy` stands for `behind`, `restoring` or `stalled` if the caller may not read the
 * reports. `unknown` means that a member has no recent report.
 */
export type ApplicationState =
  'running' | 'behind' | 'restoring' | 'stalled' | 'unhealthy' | 'stopped' | 'failed' | 'unknown';

export interface ApplicationRow {
  readonly name: string;
  readonly kind: ApplicationKind;
  readonly state: ApplicationState;
  /** Why the state is not `running`, in lower case and without a period. */
  readonly cause: string | null;
  readonly members: number | null;
  /** The group's lag in the inputs, which is 0 for an idle application. A source has none. */
  readonly lag: number | null;
  /** The time of the latest report. */
  readonly reportedAt: number | null;
}

/** Sorted by name. */
export interface ApplicationList {
  readonly applications: readonly ApplicationRow[];
}

export interface ApplicationTask {
  /** The task's number, or a sink's partition, such as `orders-3`. */
  readonly task: string;
  /** The id of the group member that runs it. */
  readonly member: string;
  readonly state: ApplicationState;
  readonly cause: string | null;
  readonly lag: number | null;
  readonly watermark: number | null;
  /** The input partition that holds the watermark back. */
  readonly heldBy: string | null;
  /** The time of a source's last commit, or of a sink's last write. */
  readonly committedAt: number | null;
  /** What the other system keeps for a source, such as the WAL of a replication slot. */
  readonly retainedBytes: number | null;
}

/** An error that has ended a process. */
export interface ApplicationError {
  readonly at: number;
  readonly member: string | null;
  readonly code: string;
  /** It is null if the application reports only codes. */
  readonly message: string | null;
}

/** A step of a topology or a scheduler, over all its processes. */
export interface ApplicationStep {
  /** Such as `window 'per-minute'`. Several steps can have the same label. */
  readonly label: string;
  /** `stream`, `table`, `transform`, `async`, `merge`, `stateful` or `sink`, or `send` and `receive` for a `keyBy`. */
  readonly kind: string;
  /** The indexes of the steps that feed it, which are always lower than its own. */
  readonly parents: readonly number[];
  /** The topic that it reads or writes, or its changelog. */
  readonly topic: string | null;
  /** The records that leave the step per second. It is null without a recent report. */
  readonly rate: number | null;
  /** The lowest of all tasks. Only a step that waits for event time has one. */
  readonly watermark: number | null;
  /** These three count from the start of each process. */
  readonly records: number;
  readonly late: number;
  readonly deadLetters: number;
}

export interface ApplicationTopic {
  readonly topic: string;
  readonly role: 'input' | 'output' | 'internal' | 'late' | 'dead-letters';
}

export interface DescribedApplication extends ApplicationRow {
  /** Whether reports were read. If not, the topics are inferred, and the other fields are empty or null. */
  readonly hasReports: boolean;
  /** The tasks of the members that have a recent report. */
  readonly tasks: readonly ApplicationTask[];
  /** The latest failures, newest first. They remain after a restart. */
  readonly errors: readonly ApplicationError[];
  /** Each step follows its parents. Without a recent report, they are those of the last one. */
  readonly steps: readonly ApplicationStep[];
  readonly topics: readonly ApplicationTopic[];
  /** Since the start of each process. */
  readonly counts: { readonly processed: number; readonly late: number; readonly deadLetters: number } | null;
  /** A scheduler's waiting jobs. It is null unless every member has recently counted those of all its tasks. */
  readonly jobs: { readonly count: number; readonly firstTimer: number | null } | null;
  /** The requests that every member supports, such as a scheduler's `run`. It is empty without members. */
  readonly requests: readonly string[];
}

/** A change that may harm an application. `names` are topics or groups, depending on the action. */
export type PlannedChange = { readonly names: readonly string[] } & (
  | { readonly action: 'add-partitions'; readonly partitions: number }
  | {
      readonly action: 'configure-topics';
      readonly set?: Readonly<Record<string, string>> | undefined;
      readonly remove?: readonly string[] | undefined;
    }
  | { readonly action: 'delete-topics' | 'delete-offsets' | 'reset-offsets' }
);

/** What a change does to one application. */
export interface Consequence {
  /** Both are null in the warning that the lookup is incomplete. */
  readonly application: string | null;
  readonly kind: ApplicationKind | null;
  readonly message: string;
  /** The command rejects the change. Only `topics alter` can be forced. */
  readonly isRejected: boolean;
}

export interface Consequences {
  readonly consequences: readonly Consequence[];
}
