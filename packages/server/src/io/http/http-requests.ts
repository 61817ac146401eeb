import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { getOrCreate } from '@moldau/core';
import type { ClientOrigin } from '@moldau/security';

export function originOf(socket: Socket): ClientOrigin {
  const host = (socket.remoteAddress ?? '').replace(/^::ffff:/, '').replace(/.*:.*/, '[$&]');
  return { address: `${host}:${socket.remotePort}`, isEncrypted: 'encrypted' in socket };
}

/** The callbacks of a connection's responses that wait behind an earlier one. Node.js reports no close to those. */
const pipelined = new WeakMap<Socket, Set<() => void>>();

/** Calls `closed` once, when the response is complete or its connection has closed. */
export function whenClosed({ socket }: IncomingMessage, response: ServerResponse, closed: () => void): void {
  if (response.socket !== null) return void response.once('close', closed);
  if (socket.destroyed) return closed();
  const waiting = getOrCreate(pipelined, socket, () => {
    const callbacks = new Set<() => void>();
    socket.once('close', () => {
      for (const callback of callbacks) callback();
    });
    return callbacks;
  });
  const close = () => void (waiting.delete(close) && closed());
  waiting.add(close);
  response.once('close', close);
}
