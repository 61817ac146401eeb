import { Errors } from '@moldau/core';

const errorByKind = {
  topic: Errors.TOPIC_AUTHORIZATION_FAILED,
  group: Errors.GROUP_AUTHORIZATION_FAILED,
  'transactional id': Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
  'the cluster': Errors.CLUSTER_AUTHORIZATION_FAILED,
} as const;

/** A right that a call takes. */
export type Permission = readonly [
  operation: 'READ' | 'WRITE' | 'DELETE' | 'ALTER' | 'DESCRIBE',
  kind: keyof typeof errorByKind,
  name?: string,
];

/** Knows the principal of this client from a Metadata response. A broker of an earlier release does not report it. */
export interface Authenticated {
  readonly principal?: string | undefined;
}

/** What explains an authorization error: the rights that the call takes, and the client that made it. */
export type AuthorizationDetail = Permission | Authenticated;

/** Many answers have only the number of an error. It tells which of the rights of their call is missing, if any is. */
export function permissionHint(code: number, ...needs: readonly AuthorizationDetail[]): { readonly hint?: string } {
  const right = needs.filter(isRight).find(([, kind]) => errorByKind[kind] === code);
  if (right === undefined) return {};
  const principal = needs.find((need): need is Authenticated => !isRight(need))?.principal;
  const identity = principal ? `, and is authenticated as ${principal}` : '';
  return { hint: `this user needs ${right[0]} on ${right.slice(1).join(' ')}${identity}` };
}

function isRight(need: AuthorizationDetail): need is Permission {
  return Array.isArray(need);
}

/** Asking again changes nothing. */
export function isAuthorizationError(code: number): boolean {
  return Object.values<number>(errorByKind).includes(code);
}
