import type { Socket } from 'node:net';
import { INT32_MAX } from '@moldau/core';
import { LANE_PREFACE } from '@moldau/rpc';
import { peekBuffered } from '@moldau/rpc/grpc';

const HTTP2_PREFACE = 'PRI ';

/**
 * Detects the protocol from the first four bytes, without consuming them. gRPC begins with the HTTP/2 preface, and a
 * lane (a dedicated connection for one stream of records) with its own. A Kafka client begins with the length of its
 * request, which would have to be 1.3 GB to look like a preface. A connection that sends fewer bytes within `idleMs` is
 * closed; -1 disables that timeout.
 */
export function detectProtocol(
  socket: Socket,
  accept: Record<'grpc' | 'lane' | 'kafka', (socket: Socket) => void>,
  idleMs: number,
): void {
  const check = () => {
    const first = peekBuffered(socket, HTTP2_PREFACE.length);
    if (first === null) return;
    clearTimeout(timer);
    socket.off('readable', check);
    const preface = first.toString('latin1');
    if (preface === HTTP2_PREFACE) accept.grpc(socket);
    else if (preface === LANE_PREFACE) accept.lane(socket);
    else accept.kafka(socket);
  };
  const timer = idleMs < 0 ? undefined : setTimeout(() => socket.destroy(), Math.min(idleMs, INT32_MAX));
  socket.once('close', () => clearTimeout(timer));
  socket.on('readable', check);
}
