import type { Socket } from 'node:net';
import type { ClientOrigin } from '@moldau/security';

export function originOf(socket: Socket): ClientOrigin {
  const host = (socket.remoteAddress ?? '').replace(/^::ffff:/, '').replace(/.*:.*/, '[$&]');
  return { address: `${host}:${socket.remotePort}`, isEncrypted: 'encrypted' in socket };
}
