import type { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { connect } from 'node:tls';
import { hostResolver } from '@moldau/core/host-resolver';

const DIAL_MS = 3000;

/** The certificate that a port shows. It is only looked at: nothing is sent, so it need not be trusted. */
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
      timeout: DIAL_MS,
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
