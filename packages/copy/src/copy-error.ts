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
