import type { ConsumerRecord } from '../record.ts';

/** What the headers of a dead letter say about its record. */
export interface LetterOrigin {
  /** The topic that the record was read from. */
  readonly topic: string | undefined;
  /** The queue in which it failed. Undefined for the dead letter of a consumer. */
  readonly queue: string | undefined;
  /** The error with which it failed, as text. */
  readonly error: string | undefined;
}

/** Options for {@link Cluster.planRedrive}. */
export interface RedriveOptions {
  /** The topic that receives the records. By default, each goes back to its original topic. */
  readonly to?: string | undefined;
  /**
   * Chooses the letters to send, and defaults to all. It is called once for each letter that has not been sent yet, and
   * only while the plan is made. The other letters stay for a later redrive.
   */
  readonly select?: ((letter: ConsumerRecord, origin: LetterOrigin) => boolean | Promise<boolean>) | undefined;
  /** Receives each letter that an earlier redrive has sent or skipped. With it, the plan reads the whole topic. */
  readonly onHandled?: ((letter: ConsumerRecord, origin: LetterOrigin) => void) | undefined;
}

/** A topic that dead letters go back to. */
export interface RedriveDestination {
  /** The topic's name. */
  readonly topic: string;
  /** The number of letters for it, including those in `skipped`. */
  readonly records: number;
  /** How many of these records have been redriven before. */
  readonly again: number;
  /** The queues that wrote these letters. Every other group that reads the topic receives the records again too. */
  readonly queues: readonly string[];
}

/** Options for {@link RedrivePlan.execute}. */
export interface ExecuteRedriveOptions {
  /** Stops the redrive after the records in flight. The outcome counts what was sent until then. */
  readonly signal?: AbortSignal | undefined;
  /** Receives a line for each letter that is skipped. */
  readonly onSkipped?: ((line: string) => void) | undefined;
  /** Receives a line while a destination does not respond. */
  readonly onStalled?: ((line: string) => void) | undefined;
}

/** What a redrive has done. */
export interface RedriveOutcome {
  /** The number of records that were sent. */
  readonly sent: number;
  /**
   * The number of letters that lack their record, whose record is too large or invalid, or that were deleted after the
   * plan was made. No later redrive sends them.
   */
  readonly rejected: number;
}

/** What a redrive would send. */
export interface RedrivePlan {
  /** The topics that would receive records, sorted by name. */
  readonly destinations: readonly RedriveDestination[];
  /** The number of letters that `select` has left for a later redrive. */
  readonly unselected: number;
  /** A line for each selected letter that cannot be sent, because it lacks its record. */
  readonly skipped: readonly string[];
  /** A line for each permission that the user lacks. */
  readonly missingPermissions: readonly string[];
  /** Names the letters that an open transaction hides, and the permissions that a broker of version 0.1.0 cannot check. */
  readonly warnings: readonly string[];
  /**
   * Sends the letters of this plan, except those that have been sent since. It never sends a newer letter.
   * It waits while another redrive works on the same partition.
   * @throws INVALID_REQUEST if `missingPermissions` is not empty.
   * @throws A {@link RedriveStoppedError} if a send fails for a reason other than its record, or if the dead-letter topic was
   *   deleted.
   */
  execute(options?: ExecuteRedriveOptions): Promise<RedriveOutcome>;
}
