import type { RecordLine } from './records.ts';

/** A scheduler's job, with the record that it will write. `partition` and `offset` are those of its changelog record. */
export interface WaitingJob extends Omit<RecordLine, 'topic' | 'timestamp' | 'leaderEpoch'> {
  readonly id: string;
  /** When it is next written, in milliseconds since 1970. It is null if an error has removed the job's timer. */
  readonly due: number | null;
  /** Both are null unless the job repeats. */
  readonly cron: string | null;
  readonly timeZone: string | null;
  /** The target. It is null if the changelog record is not a job, and the contents are then that record's own. */
  readonly topic: string | null;
}

/** The counts are those of the whole scheduler. */
export interface JobPage {
  readonly total: number;
  readonly overdue: number;
  /** The number of jobs on the earlier pages. */
  readonly skipped: number;
  /** The job that is due first comes first. */
  readonly jobs: readonly WaitingJob[];
  /** The `after` of the next page, or null on the last. */
  readonly next: string | null;
}

/** Where a request is in `NAME.requests`. The scheduler has applied it once its group's offset is higher. */
export interface JobRequest {
  readonly partition: number;
  readonly offset: number;
}
