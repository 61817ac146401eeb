import type { NewSession, Operation, Session } from '@moldau/operations/shapes';
import { signal } from '@preact/signals';
import { ask, type HttpError, loginsAsked, toHttpError } from './api.ts';

/** A node that takes longer to say who the visitor is counts as lost. */
const PATIENCE_MS = 4000;

/** Who the visitor is and what it may do. Undefined until it is let in. */
export const session = signal<Session>();

/** Why the visitor is not let in. */
export const refusedEntry = signal<HttpError>();

/** Whether the visitor may do this with the cluster. */
export function may(operation: Operation): boolean {
  return session.value?.allowed.includes(operation) ?? false;
}

/** Whether the visitor may do this with one topic at least. */
export function mayOnSomeTopic(operation: Operation): boolean {
  return session.value?.allowedOnSome.topic.includes(operation) ?? false;
}

export function mayListGroups(): boolean {
  return may('describe') || (session.value?.allowedOnSome.group.includes('describe') ?? false);
}

/** Asks anew, for rights change and nodes end. Resolves to whether the node has answered. */
export async function lookAtSession(): Promise<boolean> {
  try {
    admit(await ask('GET', 'session', undefined, AbortSignal.timeout(PATIENCE_MS)));
    return true;
  } catch (error) {
    const refusal = toHttpError(error);
    if (refusal.status === 401) session.value = undefined;
    if (session.peek() === undefined) refusedEntry.value = refusal;
    return refusal.status === 401;
  }
}

/** Throws an HttpError. */
export async function logIn(proof: NewSession): Promise<void> {
  const next = await ask<Session>('POST', 'session', proof);
  if (formerPrincipal !== undefined && formerPrincipal !== next.principal) location.reload();
  else admit(next);
}

/** The page is loaded anew, so nothing that this visitor saw stays in it. */
export async function logOut(): Promise<void> {
  await ask('DELETE', 'session');
  location.reload();
}

let formerPrincipal: string | undefined;

function admit(next: Session): void {
  formerPrincipal = next.principal;
  refusedEntry.value = undefined;
  if (JSON.stringify(next) !== JSON.stringify(session.peek())) session.value = next;
}

loginsAsked.subscribe((asked) => asked > 0 && void lookAtSession());
