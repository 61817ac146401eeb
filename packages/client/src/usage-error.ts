import { type ErrorName, MoldauError } from '@moldau/core';

const usageErrors = new WeakSet<object>();
/** How many levels of `cause` are searched. The chain may be circular. */
const CAUSES_MAX = 10;

/**
 * Creates an error for a misuse of the SDK. It would recur for every record, so when a handler throws it,
 * `consumer.run` neither retries the record nor writes a dead letter.
 */
export function usageError(name: ErrorName, what: string, hint?: string): MoldauError {
  const error = new MoldauError(name, what, { isLocal: true, ...(hint !== undefined && { hint }) });
  usageErrors.add(error);
  return error;
}

/** Whether the error, or one of its causes, is a usage error. */
export function isUsageError(error: unknown): boolean {
  try {
    for (let depth = 0, cause = error; depth < CAUSES_MAX && cause instanceof Error; depth++, cause = cause.cause)
      if (usageErrors.has(cause)) return true;
  } catch {
    // The application threw an object whose getters throw.
  }
  return false;
}
