import type { Identity, Timestamp } from '@moldau/core';

export const saslMechanisms = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512', 'OAUTHBEARER'] as const;

export type SaslMechanism = (typeof saslMechanisms)[number];

/** What a client has proved. */
export interface Authentication {
  readonly identity: Identity;
  /** When its token ends. */
  readonly endsAt?: Timestamp;
  /** Whether the credential that it was checked against is still the user's. Without it that cannot change. */
  readonly isCurrent?: () => boolean;
}

export interface AuthenticationFailure {
  readonly kind: 'rejected';
  /** For the audit log. The client hears less: it must not learn who exists. */
  readonly reason: string;
  /** Who it claimed to be. */
  readonly user?: string | undefined;
  /** Nothing was judged: the same may succeed later. */
  readonly isRetriable?: boolean;
}

export type AuthenticationResult =
  | { readonly kind: 'accepted'; readonly token: Buffer; readonly login: Authentication }
  | AuthenticationFailure;

/** `token` goes to the client. A challenge with a `refusal` tells it why it fails: many clients then just hang up. */
export type ExchangeStep =
  | { readonly kind: 'challenge'; readonly token: Buffer; readonly failure?: AuthenticationFailure }
  | AuthenticationResult;

/** The server's side of one login. It takes no token after a verdict, and none before the former one is answered. */
export interface ServerExchange {
  /** `done` comes once, maybe within the call. */
  take(token: Buffer, done: (step: ExchangeStep) => void): void;
}

/** The client's side of one login. */
export interface ClientExchange {
  readonly mechanism: SaslMechanism;
  readonly first: Buffer;
  /** What to say to a token of the server. Undefined: logged in. Throws a MoldauError for a server that is not to be trusted. */
  next(token: Buffer): Buffer | undefined;
}

export const NO_TOKEN = Buffer.alloc(0);

export function rejected(reason: string, user?: string): AuthenticationFailure {
  return { kind: 'rejected', reason, user };
}

export function userIdentity(user: string, roles: readonly string[] = []): Identity {
  return { principal: `User:${user}`, roles };
}

/** Undefined for bytes that are no UTF-8: different ones must not become the same name. */
export function textOf(token: Buffer): string | undefined {
  const text = token.toString();
  return Buffer.from(text).equals(token) ? text : undefined;
}

/** A name as the headers of SCRAM and OAUTHBEARER carry it (RFC 5801, section 4). */
export function saslName(name: string): string {
  return name.replaceAll('=', '=3D').replaceAll(',', '=2C');
}

/** Undefined where `=` stands for nothing. */
export function fromSaslName(text: string): string | undefined {
  return /=(?!2C|3D)/.test(text) ? undefined : text.replaceAll('=2C', ',').replaceAll('=3D', '=');
}
