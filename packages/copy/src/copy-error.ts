/** Ends the copy. Its message names the cause and the remedy. */
export class CopyError extends Error {
  override readonly name = 'CopyError';
  /** Whether the copy was rejected before it copied anything. */
  readonly isRejection: boolean;

  constructor(end: 'rejected' | 'failed', message: string) {
    super(message);
    this.isRejection = end === 'rejected';
  }
}

/**
 * Ends a session. The next one aborts the open transaction and continues from the committed checkpoints. Without a
 * message, the cause was already reported as the fault of one partition.
 */
export class SessionLost extends Error {}

/** The remedy for a copy that cannot continue. The target may hold the only copy of some records, so it names the price. */
export function startOverRemedy(targetTopic: string): string {
  return `to copy it whole again, restart with another --prefix, or delete '${targetTopic}' on the target, which loses the records that the source does not have`;
}
