import type { NewSession, Operation, Session } from '@moldau/operations/shapes';
import { signal } from '@preact/signals';
import { callApi, type HttpError, toHttpError, unauthorizedCount } from './api.ts';

/** A node that takes longer to return the session is considered unresponsive. */
const TIMEOUT_MS = 4000;

/** The user's identity and permissions. Undefined until the user is authenticated. */
export const session = signal<Session>();

/** Why the user has no session. */
export const sessionError = signal<HttpError>();

/** Whether the user may perform this operation on the cluster. */
export function may(operation: Operation): boolean {
  return session.value?.allowed.includes(operation) ?? false;
}

/** Whether the user may perform this operation on at least one topic. */
export function mayOnSomeTopic(operation: Operation): boolean {
  return session.value?.allowedOnSome.topic.includes(operation) ?? false;
}

export function mayListGroups(): boolean {
  return may('describe') || (session.value?.allowedOnSome.group.includes('describe') ?? false);
}

/** Reloads the session, because permissions change and nodes fail. Resolves to whether the node responded. */
export async function refreshSession(): Promise<boolean> {
  try {
    admit(await callApi('GET', 'session', undefined, AbortSignal.timeout(TIMEOUT_MS)));
    return true;
  } catch (error) {
    const httpError = toHttpError(error);
    if (httpError.status === 401) session.value = undefined;
    if (session.peek() === undefined) sessionError.value = httpError;
    return httpError.status === 401;
  }
}

/** Throws an HttpError. */
export async function logIn(proof: NewSession): Promise<void> {
  const next = await callApi<Session>('POST', 'session', proof);
  if (previousPrincipal !== undefined && previousPrincipal !== next.principal) location.reload();
  else admit(next);
}

/** Reloads the page, so that none of the user's data stays in memory. */
export async function logOut(): Promise<void> {
  await callApi('DELETE', 'session');
  location.reload();
}

let previousPrincipal: string | undefined;

function admit(next: Session): void {
  previousPrincipal = next.principal;
  sessionError.value = undefined;
  if (JSON.stringify(next) !== JSON.stringify(session.peek())) session.value = next;
}

unauthorizedCount.subscribe((count) => count > 0 && void refreshSession());
