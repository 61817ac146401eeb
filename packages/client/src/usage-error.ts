import { type ErrorName, MoldauError } from '@moldau/core';

// A codec may come from another copy of the SDK than the consumer.
const USAGE_ERROR = Symbol.for('moldau.error.usage');
const REGISTRY_OUTAGE = Symbol.for('moldau.error.registry-outage');
/** How many levels of `cause` are searched. The chain may be circular. */
const CAUSES_MAX = 10;

/**
 * Creates an error for a misuse of the SDK. It would recur for every record, so when a handler throws it,
 * `consumer.run` neither retries the record nor writes a dead letter.
 */
export function usageError(name: ErrorName, what: string, hint?: string): MoldauError {
  const error = new MoldauError(name, what, { isLocal: true, ...(hint !== undefined && { hint }) });
  return Object.defineProperty(error, USAGE_ERROR, {});
}

/** Whether the error, or one of its causes, is a usage error. */
export function isUsageError(error: unknown): boolean {
  return hasMark(USAGE_ERROR, error);
}

/** Creates a retriable error that is no record's fault. After its last retry, a run ends and writes no dead letter. */
export function registryOutage(what: string, cause?: unknown): MoldauError {
  const error = new MoldauError('NETWORK_EXCEPTION', what, { isLocal: true, cause });
  return Object.defineProperty(error, REGISTRY_OUTAGE, {});
}

/** Whether the error, or one of its causes, is the outage of a schema registry. */
export function isRegistryOutage(error: unknown): boolean {
  return hasMark(REGISTRY_OUTAGE, error);
}

function hasMark(mark: symbol, error: unknown): boolean {
  try {
    for (let depth = 0, cause = error; depth < CAUSES_MAX && cause instanceof Error; depth++, cause = cause.cause)
      if (mark in cause) return true;
  } catch {
    // The application threw an object whose getters throw.
  }
  return false;
}
