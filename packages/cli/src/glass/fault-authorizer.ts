import { createHash } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import { type ErrorResponse, HttpError, type Session } from '@moldau/operations';

const REMEMBERED_MS = 3_600_000;
const REMEMBERED_MAX = 100;
/** How long a permission is cached for read-only requests, which the page sends four times a second. */
const READ_CACHE_MS = 1000;
/** Headers that vary between requests and play no part in authentication. */
const PER_REQUEST_HEADERS = /^(?:accept.*|content-.*|transfer-encoding|origin|cache-control|pragma|priority)$/;

/** Sends `GET session` to a node with these headers. Resolves to undefined if no node responds. */
export type FetchSession = (
  headers: IncomingHttpHeaders,
) => Promise<{ readonly status: number; readonly body: Partial<Session & ErrorResponse> } | undefined>;

export function mayCauseFaults({ readOnly, allowed = [] }: Partial<Session>): boolean {
  return readOnly === false && allowed.includes('alter');
}

/**
 * Authorizes fault injection, which requires a session with Alter on the cluster. While no node responds, credentials
 * that were accepted within the last hour stay valid. Otherwise a user who killed all nodes could not restart one.
 */
export class FaultAuthorizer {
  readonly #fetchSession: FetchSession;
  readonly #now: () => number;
  /** The time of each grant, by a hash of the request's identifying headers, oldest first. */
  readonly #granted = new Map<string, number>();

  constructor(fetchSession: FetchSession, now: () => number = () => performance.now()) {
    this.#fetchSession = fetchSession;
    this.#now = now;
  }

  /** Throws an HTTP error unless the request is authorized. */
  async authorize(given: IncomingHttpHeaders, isReadOnly: boolean): Promise<void> {
    const shown = Object.entries(given).filter(([name]) => !PER_REQUEST_HEADERS.test(name));
    const key = createHash('sha256').update(JSON.stringify(shown.sort())).digest('base64');
    const isYounger = (ms: number) => this.#now() - (this.#granted.get(key) ?? Number.NEGATIVE_INFINITY) < ms;
    if (isReadOnly && isYounger(READ_CACHE_MS)) return;
    const response = await this.#fetchSession(Object.fromEntries(shown));
    if (response === undefined || response.status >= 500) {
      if (isYounger(REMEMBERED_MS)) return;
      throw new HttpError(
        503,
        'NO_NODE',
        'your permissions cannot be checked',
        'no node responds',
        'start one with moldau node start, or if they run, see moldau doctor',
      );
    }
    this.#granted.delete(key);
    const { status, body } = response;
    if (body.error !== undefined)
      throw new HttpError(status, body.error.code, body.error.what, body.error.why, body.error.do);
    if (body.readOnly) throw new HttpError(403, 'READ_ONLY', 'fault injection is disabled', 'console.read.only is set');
    if (!mayCauseFaults(body))
      throw new HttpError(403, 'CLUSTER_AUTHORIZATION_FAILED', 'you need Alter on the cluster to cause faults');
    this.#granted.set(key, this.#now());
    if (this.#granted.size > REMEMBERED_MAX) this.#granted.delete(this.#granted.keys().next().value!);
  }
}
