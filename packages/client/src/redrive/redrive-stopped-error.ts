/** A redrive has failed after it may have sent records. The next one continues where it has stopped. */
export class RedriveStoppedError extends Error {
  /** Always `RedriveStoppedError`. */
  override readonly name = 'RedriveStoppedError';
  /** Always `REDRIVE_STOPPED`. */
  readonly code = 'REDRIVE_STOPPED';
}
