import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import type { ClientOrigin } from '@moldau/security';

export function originOf(socket: Socket): ClientOrigin {
  const host = (socket.remoteAddress ?? '').replace(/^::ffff:/, '').replace(/.*:.*/, '[$&]');
  return { address: `${host}:${socket.remotePort}`, isEncrypted: 'encrypted' in socket };
}

/**
 * Resolves to undefined as soon as the body exceeds the limit. The rest is read and discarded, so that the client
 * receives the error response.
 */
export function readBody(request: IncomingMessage, bytesMax: number): Promise<Buffer | undefined> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let bytes = 0;
    if (request.destroyed) return reject(new Error('the request body cannot be read: the client has disconnected'));
    request.on('data', (chunk: Buffer) => {
      bytes += chunk.length;
      if (bytes <= bytesMax) chunks.push(chunk);
      else resolve(undefined);
    });
    request.once('end', () => resolve(Buffer.concat(chunks)));
    request.once('error', reject);
  });
}
