import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { get, type RequestOptions } from 'node:https';
import type { ConnectionOptions } from 'node:tls';
import {
  commonTlsSettings,
  InvalidSecuritySetting,
  parseSetting,
  reasonWithoutEffect,
  type Secret,
  type Settings,
  type SettingValue,
} from '@moldau/core';
import { type TlsContext, TlsFault, tlsContext } from '@moldau/security/tls';

/**
 * Returns the TLS settings for the JWKS endpoint, or throws. As in Kafka, they are the `ssl.*` JAAS options of the
 * listener.
 */
export function jwksTls(options: ReadonlyMap<string, Secret>, listener: string): TlsContext {
  const settings: Settings = commonTlsSettings;
  const nameOf = (name: string) => `the JAAS option ${name}`;
  const where = `OAUTHBEARER on listener ${listener}`;
  const values = new Map<string, SettingValue>();
  for (const [name, text] of options) {
    if (reasonWithoutEffect(name) !== undefined) continue;
    const parsed = parseSetting(name, text.reveal(), settings);
    if ('error' in parsed) throw new InvalidSecuritySetting(`${where}: the JAAS option ${parsed.error}`, 'correct it');
    values.set(name, parsed.value);
  }
  try {
    return tlsContext({ value: (name) => (values.get(name) ?? settings[name]!.default) as never, nameOf });
  } catch (error) {
    throw error instanceof TlsFault ? new InvalidSecuritySetting(`${where}: ${error.what}`, error.hint) : error;
  }
}

/** A GET with these TLS settings, which the global `fetch` cannot take. Redirects are not followed. */
export async function getWithTls(url: URL, tls: TlsContext, signal: AbortSignal): Promise<IncomingMessage> {
  const options: RequestOptions & Pick<ConnectionOptions, 'secureContext'> = {
    secureContext: tls.outgoing,
    agent: false,
    signal,
    headers: { accept: 'application/json' },
    rejectUnauthorized: true,
    ...(!tls.checksHost && { checkServerIdentity: () => undefined }),
  };
  const [response] = await once(
    get(url, options).on('error', () => {}),
    'response',
  );
  return response;
}
