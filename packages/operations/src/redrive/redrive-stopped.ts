/** A redrive has failed after it may have sent records. The next run continues where it has stopped. */
export class RedriveStopped extends Error {
  override readonly name = 'RedriveStopped';
  readonly code = 'REDRIVE_STOPPED';
}
