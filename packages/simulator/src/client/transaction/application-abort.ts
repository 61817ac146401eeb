/** Thrown by a simulated application to abort its transaction. */
export class ApplicationAbort extends Error {
  override readonly name = 'ChangedMind';
}
