import type { X509Certificate } from 'node:crypto';
import { isIP } from 'node:net';
import { connect } from 'node:tls';

const DIAL_MS = 3000;

/** The certificate that a port shows. It is only looked at: nothing is sent, so it need not be trusted. */
export function shownCertificate({
  host,
  port,
}: {
  readonly host: string;
  readonly port: number;
}): Promise<X509Certificate | undefined> {
  return new Promise((resolve) => {
    const socket = connect({
      host,
      port,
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
