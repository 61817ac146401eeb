/** A temporary failure of the other system. The runner retries it without limit. */
export class RetriableError extends Error {
  /** Always `RetriableError`. */
  override readonly name = 'RetriableError';
  /** The runner retries any error that has this field. */
  readonly retriable = true;
}

/** A record that can never be written. After it, a sink's runner splits the batch until it has found that record. */
export class InvalidDataError extends Error {
  /** Always `InvalidDataError`. */
  override readonly name = 'InvalidDataError';
}
