import { type ErrorName, MoldauError } from '@moldau/core';

const usageErrors = new WeakSet<object>();
/** A chain of causes may be circular. */
const CAUSES_MAX = 10;

/** An error for a call that the SDK rejects whatever the record is. `run` does not retry it, and writes no dead letter for it. */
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
