/**
 * A handler of {@link Consumer.run} or {@link Queue.run} throws this when another attempt cannot succeed. The record goes
 * to the dead-letter topic at once. Without one, a consumer's `run` rejects.
 *
 * @example
 * ```ts
 * throw new NonRetriableError('the card has expired', { cause });
 * ```
 */
export class NonRetriableError extends Error {
  /** `NonRetriableError`, unless a subclass changes it. */
  override name = 'NonRetriableError';
}
