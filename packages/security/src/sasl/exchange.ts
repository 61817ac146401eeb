import type { Identity, Timestamp } from '@moldau/core';

export const saslMechanisms = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512', 'OAUTHBEARER'] as const;

export type SaslMechanism = (typeof saslMechanisms)[number];

/** The result of a successful authentication. */
export interface Authentication {
  readonly identity: Identity;
  /** When the token expires. */
  readonly endsAt?: Timestamp;
  /** Whether the user still has the credential that was verified. Undefined if the credential cannot change. */
  readonly isCurrent?: () => boolean;
}

export interface AuthenticationFailure {
  readonly kind: 'rejected';
  /** The cause, for the audit log. The client gets a generic message, so that it cannot learn which users exist. */
  readonly reason: string;
  /** The user name that the client claimed. */
  readonly user?: string | undefined;
  /** The credential could not be verified, so the same attempt may succeed later. */
  readonly isRetriable?: boolean;
}

export type AuthenticationResult =
  | { readonly kind: 'accepted'; readonly token: Buffer; readonly authentication: Authentication }
  | AuthenticationFailure;

/**
 * `token` is sent to the client. A challenge with a `failure` carries an error, after which many clients just
 * disconnect.
 */
export type ExchangeStep =
  | { readonly kind: 'challenge'; readonly token: Buffer; readonly failure?: AuthenticationFailure }
  | AuthenticationResult;

/**
 * The server side of a SASL exchange. Do not pass a token after the result, or before the previous token has been
 * handled.
 */
export interface ServerExchange {
  /** `done` is called once, possibly synchronously. */
  take(token: Buffer, done: (step: ExchangeStep) => void): void;
}

/** The client side of a SASL exchange. */
export interface ClientExchange {
  readonly mechanism: SaslMechanism;
  readonly first: Buffer;
  /**
   * Returns the response to a server token, or undefined once authenticated. Throws a MoldauError if the server cannot
   * be trusted.
   */
  next(token: Buffer): Buffer | undefined;
  /** Removes the credential from a server's message. Without this method the message must not be shown. */
  redact?(message: string): string;
}

export const NO_TOKEN = Buffer.alloc(0);

export function rejected(reason: string, user?: string): AuthenticationFailure {
  return { kind: 'rejected', reason, user };
}

export function userIdentity(user: string, roles: readonly string[] = []): Identity {
  return { principal: `User:${user}`, roles };
}

/** Returns undefined for invalid UTF-8, because different bytes must not map to the same name. */
export function textOf(token: Buffer): string | undefined {
  const text = token.toString();
  return Buffer.from(text).equals(token) ? text : undefined;
}

/** Escapes a name for a SCRAM or OAUTHBEARER header (RFC 5801, section 4). */
export function saslName(name: string): string {
  return name.replaceAll('=', '=3D').replaceAll(',', '=2C');
}

/** Reverses `saslName`. Returns undefined for an invalid escape sequence. */
export function fromSaslName(text: string): string | undefined {
  return /=(?!2C|3D)/.test(text) ? undefined : text.replaceAll('=2C', ',').replaceAll('=3D', '=');
}
