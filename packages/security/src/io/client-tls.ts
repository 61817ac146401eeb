import type { Socket } from 'node:net';
import {
  type ClientConfiguration,
  type ClientTls,
  invalidConfig,
  type MoldauError,
  Secret,
  tlsVersionsOf,
} from '@moldau/core';
import { rejectPlaceholder } from '../sasl/client-authenticator.ts';
import { startTls } from './start-tls.ts';
import { type TlsContext, tlsContext } from './tls-context.ts';
import { TlsFault } from './tls-fault.ts';
import type { TlsSource } from './tls-source.ts';

/**
 * Returns the function that starts TLS on a client's connections. It reads the key files immediately, and throws
 * INVALID_CONFIG if they are unusable. `onRejected` is called for each handshake failure that a retry cannot fix.
 */
export function clientTls(
  configuration: ClientConfiguration,
  onRejected: (error: MoldauError) => void = () => {},
): (socket: Socket, address: string) => Promise<Socket> {
  const context = clientTlsContext(configuration);
  return (socket, address) => startTls(socket, address, { context, onRejected: (fault) => onRejected(asError(fault)) });
}

/** Reads the key files of a client. Throws INVALID_CONFIG if they are unusable. */
export function clientTlsContext(configuration: ClientConfiguration): TlsContext {
  for (const [name, value] of Object.entries(configuration))
    if (name.startsWith('ssl.') && value instanceof Secret) rejectPlaceholder(name, value);
  return contextOf({ value: (name) => configuration[name] as never, nameOf: (name) => name });
}

/** Like `clientTlsContext`, in the form that the `dial` port takes. */
export function clientTlsSettings(configuration: ClientConfiguration): ClientTls {
  const { keystore, truststore, checksHost } = clientTlsContext(configuration);
  const enabled = tlsVersionsOf(configuration['ssl.enabled.protocols']).supported;
  const isCapped = configuration['ssl.protocol'] === 'TLSv1.2' && (enabled.length === 0 || enabled.includes('TLSv1.2'));
  return {
    trustedCertificates: truststore?.join(''),
    certificateChain: keystore?.chain.join(''),
    key: keystore && new Secret(keystore.key.export({ type: 'pkcs8', format: 'pem' }).toString()),
    checksHost,
    protocols: isCapped ? ['TLSv1.2'] : enabled,
    cipherSuites: configuration['ssl.cipher.suites'],
  };
}

function contextOf(source: TlsSource): TlsContext {
  try {
    const context = tlsContext(source);
    const [own] = context.keystore?.chain ?? [];
    if (own === undefined || own.validToDate.getTime() > Date.now()) return context;
    throw new TlsFault(`the certificate in ${context.keystore?.where} expired on ${own.validTo}`, 'get a new one');
  } catch (error) {
    throw error instanceof TlsFault ? asError(error) : error;
  }
}

function asError({ what, hint }: TlsFault): MoldauError {
  return invalidConfig(what, hint);
}
