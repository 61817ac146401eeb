import type { Socket } from 'node:net';
import { type ClientConfiguration, invalidConfig, type MoldauError, Secret } from '@moldau/core';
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
