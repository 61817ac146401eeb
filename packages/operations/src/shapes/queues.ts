import type { Failure, TopicPartition } from './failure.ts';
import type { MemberRow } from './groups.ts';

/** Numbers of offsets. A number is null if no leader has reported it. */
export interface QueueCounts {
  /** The records that are not finished. */
  readonly lag: number | null;
  readonly ready: number | null;
  /** How many of the ready records are suspected of crashing their workers. */
  readonly suspects: number;
  readonly inflight: number;
  readonly delayed: number;
  /** The records that have failed for good, and wait for their dead letters. */
  readonly archiving: number;
  /** The age of the oldest record that is not finished. */
  readonly oldestAgeMs: number | null;
}

export interface QueueRow extends TopicPartition, QueueCounts {
  readonly startOffset: number;
  readonly logStartOffset: number | null;
  readonly highWatermark: number | null;
  readonly stall: 'coordinator' | 'lock-limit' | 'waiting-limit' | 'open-transaction' | null;
  readonly deadLetterFault: string | null;
  readonly error?: Failure;
}

/** The response to `GET groups/NAME/queue`, and the output of `moldau queues describe --json`. */
export interface DescribedQueue extends QueueCounts {
  readonly group: string;
  readonly state: string;
  readonly coordinator: number;
  readonly members: readonly MemberRow[];
  readonly maxAttempts: number;
  readonly lockMs: number;
  readonly deadLetterTopic: string | null;
  /** The number of records in the dead-letter topic. */
  readonly deadLetters: number | null;
  readonly partitions: readonly QueueRow[];
  /** Whether something keeps records from being finished. */
  readonly isStalled: boolean;
  /** What the queue does, and for a stall its cause and remedy. */
  readonly diagnosis: string;
}

/** A record that a worker holds. The worker is null while a new leader waits for it to return. */
export interface InflightRow extends TopicPartition {
  readonly offset: number;
  readonly member: string | null;
  readonly clientId: string | null;
  readonly host: string | null;
  readonly attempt: number;
  readonly heldMs: number;
}

/** The response to `GET groups/NAME/inflight`, and the output of `moldau queues inflight --json`. */
export interface InflightList {
  readonly group: string;
  /** Those held longest come first. */
  readonly records: readonly InflightRow[];
}
