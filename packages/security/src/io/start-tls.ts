import { isIP, type Socket } from 'node:net';
import { checkServerIdentity, connect, type TLSSocket } from 'node:tls';
import type { TlsContext } from './tls-context.ts';
import { TlsFault } from './tls-fault.ts';

export const HANDSHAKE_MS = 10_000;

export interface Dialing {
  readonly context: TlsContext;
  /** A certificate that is good for every host: a node reaches itself by any address. */
  readonly own?: Buffer | undefined;
  readonly onRejected: (fault: TlsFault) => void;
}

/**
 * The handshake of a connection that this side has made to `host:port`. Rejects with a TlsFault where trying again cannot help.
 * In TLS 1.3 a server judges our certificate only afterwards: `refused` hears of that too.
 */
export function startTls(socket: Socket, address: string, { context, own, onRejected }: Dialing): Promise<TLSSocket> {
  const host = address.replace(/:\d+$/, '').replace(/^\[|\]$/g, '');
  return new Promise((resolve, reject) => {
    const secure = connect({
      socket,
      host,
      ...(isIP(host) === 0 && { servername: host }),
      secureContext: context.outgoing,
      ALPNProtocols: ['h2'],
      rejectUnauthorized: true, // whatever NODE_TLS_REJECT_UNAUTHORIZED says
      checkServerIdentity: (name, shown) =>
        context.checksHost && !own?.equals(shown.raw) ? checkServerIdentity(name, shown) : undefined,
    });
    const timer = setTimeout(() => secure.destroy(new Error('no answer to the TLS handshake')), HANDSHAKE_MS).unref();
    secure.once('secureConnect', () => {
      clearTimeout(timer);
      resolve(secure);
    });
    secure.on('error', (error: NodeJS.ErrnoException) => {
      clearTimeout(timer);
      const fault = faultOf(error, secure, address);
      if (fault !== undefined) onRejected(fault);
      const isCutOff = error.code === 'ECONNRESET' || error.code === 'ERR_SSL_WRONG_VERSION_NUMBER';
      reject(fault ?? (isCutOff ? new Error(`${address} ended the TLS handshake: it starts, or has no TLS`) : error));
    });
    secure.once('close', () => reject(new Error(`${address} closed the connection`)));
  });
}

function faultOf(
  { code = '', message }: NodeJS.ErrnoException,
  socket: TLSSocket,
  address: string,
): TlsFault | undefined {
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return new TlsFault(
      `the certificate of ${address} is for other hosts (${message.replace(/^.*?altnames: /, '')})`,
      'connect by a name that it holds, or give the node a certificate with this one',
    );
  if (code === 'CERT_HAS_EXPIRED' || code === 'CERT_NOT_YET_VALID')
    return new TlsFault(`${address}: ${message}`, 'give the node a new one, or set the clock');
  if (socket.authorizationError)
    return new TlsFault(
      `the certificate of ${address} is not trusted (${message.replace(/;.*/s, '')})`,
      'name its authority in ssl.truststore.location',
    );
  if (!code.includes('_ALERT_')) return undefined;
  const alert = code
    .replace(/.*_ALERT_/, '')
    .replaceAll('_', ' ')
    .toLowerCase();
  const hint = /certificate|unknown ca/.test(alert)
    ? 'name a certificate that it trusts in ssl.keystore.location'
    : 'compare ssl.enabled.protocols and ssl.cipher.suites, and see whether it wants a certificate';
  return new TlsFault(`${address} refused the TLS handshake (${alert})`, hint);
}
