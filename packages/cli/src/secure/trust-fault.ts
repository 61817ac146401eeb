import { duplexPair } from 'node:stream';
import { connect, createServer } from 'node:tls';
import type { KeyAndCertificate } from './certificates.ts';

/**
 * Returns why two nodes with this certificate and truststore would reject each other, or undefined if they would not.
 * It makes a handshake in memory, because only that applies all rules, such as an authority's name constraints.
 */
export async function trustFault({ key, certificate }: KeyAndCertificate, ca: string): Promise<string | undefined> {
  const [near, far] = duplexPair();
  const { promise, resolve } = Promise.withResolvers<string | undefined>();
  const fail = ({ message }: Error) => resolve(message);
  const stores = { key, cert: certificate, ca };
  try {
    createServer({ ...stores, requestCert: true, rejectUnauthorized: false })
      .on('secureConnection', (socket) => {
        socket.on('error', fail);
        resolve(socket.authorized ? undefined : String(socket.authorizationError));
      })
      .on('tlsClientError', fail)
      .emit('connection', far);
    connect({ ...stores, socket: near, rejectUnauthorized: true, checkServerIdentity: () => undefined }).on(
      'error',
      fail,
    );
    return await promise;
  } catch (error) {
    return (error as Error).message;
  } finally {
    near.destroy();
    far.destroy();
  }
}
