import { Secret } from '@moldau/core';
import { textOf } from './exchange.ts';

/** A credential that a client presents in a single message, without a SASL exchange. */
export type PresentedCredential = { readonly user: string; readonly password: Secret } | { readonly token: Secret };

/** Parses an `authorization` header: Basic (RFC 7617) or Bearer (RFC 6750). Returns undefined for anything else. */
export function readAuthorization(value: Secret): PresentedCredential | undefined {
  const [, scheme = '', text = ''] = /^(basic|bearer) +(\S+)$/i.exec(value.reveal()) ?? [];
  if (scheme.toLowerCase() === 'bearer') return { token: new Secret(text) };
  const [, user, password] = /^([^:]+):(.+)$/s.exec(textOf(Buffer.from(text, 'base64')) ?? '') ?? [];
  return user && password ? { user, password: new Secret(password) } : undefined;
}
