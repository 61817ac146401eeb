/** The identity that a request acts as. It comes from the authenticated connection, never from a request field (W9). */
export interface Identity {
  /** For example `User:alice`. */
  readonly principal: string;
  /** The roles from its token, such as `Role:ops`. The dynamic setting `role.members` may add others. */
  readonly roles: readonly string[];
}

/** The identity of a connection without SASL or a client certificate. */
export const ANONYMOUS: Identity = { principal: 'User:ANONYMOUS', roles: [] };
