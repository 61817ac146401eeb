/** A temporary failure of the other system. The runner retries it without limit. */
export class RetriableError extends Error {
  override readonly name = 'RetriableError';
  readonly retriable = true;
}

/** A record that can never be written. After it, a sink's runner splits the batch until it has found that record. */
export class InvalidDataError extends Error {
  override readonly name = 'InvalidDataError';
}
