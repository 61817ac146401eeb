import type { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { connect } from 'node:tls';
import { hostResolver } from '@moldau/core/host-resolver';

const CONNECT_TIMEOUT_MS = 3000;

/** Returns the certificate that a port presents. No data is sent, so the certificate is not verified. */
export async function shownCertificate({
  host,
  port,
}: {
  readonly host: string;
  readonly port: number;
}): Promise<X509Certificate | undefined> {
  if ((await hostResolver.resolve(host).catch(() => [])).length === 0) return undefined;
  return new Promise((resolve) => {
    const socket = connect({
      host,
      port,
      lookup: hostResolver.lastResult,
      ...(isIP(host) === 0 && { servername: host }),
      rejectUnauthorized: false,
      timeout: CONNECT_TIMEOUT_MS,
    });
    socket.once('secureConnect', () => {
      resolve(socket.getPeerX509Certificate());
      socket.destroySoon();
    });
    socket.once('timeout', () => socket.destroy());
    socket.on('error', () => {});
    socket.once('close', () => resolve(undefined));
  });
}
