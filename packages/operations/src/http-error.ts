import { MoldauError } from '@moldau/core';
import type { Failure } from './shapes/index.ts';

/**
 * A rejected operation, with what failed, why, and the remedy. The HTTP API responds with `status`; the CLI prints the
 * message.
 */
export class HttpError extends Error {
  override readonly name = 'HttpError';
  readonly status: number;
  readonly code: string;
  readonly failure: Failure;

  constructor(status: number, code: string, what: string, why = '', remedy = '') {
    super([what, why, remedy].filter((text) => text !== '').join('; '));
    this.status = status;
    this.code = code;
    this.failure = { code, what, why, do: remedy };
  }
}

export function invalidRequest(what: string, remedy = ''): HttpError {
  return new HttpError(400, 'INVALID_REQUEST', what, '', remedy);
}

const statuses: readonly (readonly [errors: RegExp, status: number])[] = [
  [/_AUTHORIZATION_FAILED$/, 403],
  [/^UNKNOWN_TOPIC|_NOT_FOUND$|^NO_REASSIGNMENT_IN_PROGRESS$/, 404],
  [/_EXISTS$|^NON_EMPTY_|_IN_PROGRESS$|^GROUP_SUBSCRIBED|^UNKNOWN_MEMBER_ID$|^SECURITY_DISABLED$/, 409],
  [/_TOO_LARGE$/, 413],
  [/^THROTTLING_QUOTA_EXCEEDED$/, 429],
  [/^UNKNOWN_SERVER_ERROR$/, 500],
  [/^UNSUPPORTED_VERSION$/, 501],
  [/^BROKER_NOT_AVAILABLE$/, 503],
  [/^REQUEST_TIMED_OUT$/, 504],
];

/** Converts an SDK error to an HttpError. Returns undefined for an unexpected error. */
export function toHttpError(error: unknown): HttpError | undefined {
  if (error instanceof HttpError) return error;
  if (error instanceof SuppressedError) return toHttpError(error.suppressed);
  if (!(error instanceof MoldauError)) return undefined;
  const { error: code, hint, retriable } = error;
  const isLoading = code === 'COORDINATOR_LOAD_IN_PROGRESS';
  const status = isLoading ? 503 : (statuses.find(([errors]) => errors.test(code))?.[1] ?? (retriable ? 503 : 400));
  const [what, why] = wordsOf(error, status);
  const remedy = status === 504 ? 'the operation may have succeeded: check before you retry' : '';
  return new HttpError(status, code, what, why, hint ?? remedy);
}

/** Prefers the broker's error message, which is more specific than the error code and usually names the resource. */
function wordsOf(error: MoldauError, status: number): [what: string, why: string] {
  const { what, detail, meaning } = error.parts();
  // The meaning of these codes would contradict an error about a silent leader or the object store.
  const isOfLeader = error.error === 'LEADER_NOT_AVAILABLE' || error.error === 'KAFKA_STORAGE_ERROR';
  const isWholeCause = error.error === 'INVALID_REQUEST' || (isOfLeader && !error.message.includes(meaning));
  if (detail === undefined && isWholeCause) return [what, ''];
  if (detail === undefined || status >= 500) return [`${what}: ${meaning}`, detail ?? ''];
  const isNamed = detail.split(/[\s'"]+/).includes(what.split(' ').at(-1)!);
  return [isNamed ? detail : `${what}: ${detail}`, ''];
}

/** Returns the `error` field for one row of a response about many resources. */
export function rowError(error: MoldauError | HttpError | undefined): { readonly error?: Failure } {
  return error === undefined ? {} : { error: toHttpError(error)!.failure };
}
