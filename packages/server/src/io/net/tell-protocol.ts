import type { Socket } from 'node:net';
import { LANE_PREFACE } from '@moldau/rpc';
import { peekBuffered } from '@moldau/rpc/grpc';
import { LONGEST_MS } from '../process/timers.ts';

const HTTP2_PREFACE = 'PRI ';

/**
 * Tells by the first four bytes who calls: gRPC begins with HTTP/2's preface, a lane with its own, a Kafka client with the
 * length of its first request, which could only look like one by being 1.3 GB long. Nothing is consumed. Who says less for
 * `idleMs` has to go; -1: may stay.
 */
export function tellProtocol(
  socket: Socket,
  accept: Record<'grpc' | 'lane' | 'kafka', (socket: Socket) => void>,
  idleMs: number,
): void {
  const look = () => {
    const first = peekBuffered(socket, HTTP2_PREFACE.length);
    if (first === null) return;
    clearTimeout(timer);
    socket.off('readable', look);
    const preface = first.toString('latin1');
    if (preface === HTTP2_PREFACE) accept.grpc(socket);
    else if (preface === LANE_PREFACE) accept.lane(socket);
    else accept.kafka(socket);
  };
  const timer = idleMs < 0 ? undefined : setTimeout(() => socket.destroy(), Math.min(idleMs, LONGEST_MS));
  socket.once('close', () => clearTimeout(timer));
  socket.on('readable', look);
}
