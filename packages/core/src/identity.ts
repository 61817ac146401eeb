/** For whom a request acts. It comes from the login of its connection, never from a field of the request (W9). */
export interface Identity {
  /** As `User:alice`. */
  readonly principal: string;
  /** Those that its token gave it, as `Role:ops`. The cluster's `role.members` adds others, which may change at any time. */
  readonly roles: readonly string[];
}

/** Of a connection without a login or a certificate. */
export const ANONYMOUS: Identity = { principal: 'User:ANONYMOUS', roles: [] };
