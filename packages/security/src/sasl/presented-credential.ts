import { Secret } from '@moldau/core';
import { textOf } from './exchange.ts';

/** What a client shows in one piece, without an exchange. */
export type PresentedCredential = { readonly user: string; readonly password: Secret } | { readonly token: Secret };

/** The value of a header `authorization`: Basic (RFC 7617) or Bearer (RFC 6750). Undefined for anything else. */
export function readAuthorization(value: Secret): PresentedCredential | undefined {
  const [, scheme = '', text = ''] = /^(basic|bearer) +(\S+)$/i.exec(value.reveal()) ?? [];
  if (scheme.toLowerCase() === 'bearer') return { token: new Secret(text) };
  const [, user, password] = /^([^:]+):(.+)$/s.exec(textOf(Buffer.from(text, 'base64')) ?? '') ?? [];
  return user && password ? { user, password: new Secret(password) } : undefined;
}
