import { Errors } from '@moldau/core';

const errorByKind = {
  topic: Errors.TOPIC_AUTHORIZATION_FAILED,
  group: Errors.GROUP_AUTHORIZATION_FAILED,
  'transactional id': Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
  'the cluster': Errors.CLUSTER_AUTHORIZATION_FAILED,
} as const;

/** A permission that a request requires. */
export type Permission = readonly [
  operation: 'READ' | 'WRITE' | 'DELETE' | 'ALTER' | 'DESCRIBE',
  kind: keyof typeof errorByKind,
  name?: string,
];

/** Provides this client's principal, taken from a Metadata response. Brokers of earlier releases do not report it. */
export interface Authenticated {
  readonly principal?: string | undefined;
}

/** An input to the hint of an authorization error: a required permission, or the client that sent the request. */
export type AuthorizationDetail = Permission | Authenticated;

/**
 * Builds the hint that names the missing permission, because many responses carry only an error code. The result is
 * empty if the code is not an authorization error for one of the given permissions.
 */
export function permissionHint(code: number, ...details: readonly AuthorizationDetail[]): { readonly hint?: string } {
  const permission = details.filter(isPermission).find(([, kind]) => errorByKind[kind] === code);
  if (permission === undefined) return {};
  const principal = details.find((detail): detail is Authenticated => !isPermission(detail))?.principal;
  const identity = principal ? `, and is authenticated as ${principal}` : '';
  return { hint: `this user needs ${permission[0]} on ${permission.slice(1).join(' ')}${identity}` };
}

function isPermission(detail: AuthorizationDetail): detail is Permission {
  return Array.isArray(detail);
}

/** Whether the code is one of the `*_AUTHORIZATION_FAILED` errors, which a retry cannot fix. */
export function isAuthorizationError(code: number): boolean {
  return Object.values<number>(errorByKind).includes(code);
}
