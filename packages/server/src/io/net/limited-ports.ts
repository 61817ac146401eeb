import type { Socket } from 'node:net';
import type { Configuration, Logger } from '@moldau/core';
import { ConnectionLimits } from '../../connection-limits.ts';
import { ConnectionRates } from '../../connection-rates.ts';
import type { MoldauNode } from '../../node.ts';
import { systemClock } from '../process/clock.ts';
import type { Port } from './port.ts';

type ServedPort = Pick<Port, 'serve' | 'close'>;

/** Wraps ports so that they delay or close connections over the limits, before any byte is read. */
export function limitedPorts(
  node: MoldauNode,
  configuration: Configuration,
  logger: Logger,
  descriptors: number,
): (listener: string, port: ServedPort) => ServedPort {
  const limits = new ConnectionLimits(configuration, node.loader.image, descriptors);
  const rates = new ConnectionRates(configuration, node.loader.image);
  const admit = (listener: string, socket: Socket, accept: (socket: Socket) => void) => {
    const address = (socket.remoteAddress ?? '').replace('::ffff:', '');
    const limit = limits.admit(address);
    if (limit !== undefined) {
      logger.warn(`client ${address} exceeds the connection limit ${limit}; connection closed`);
      return void socket.destroy();
    }
    socket.once('close', () => limits.release(address));
    const overQuotaMs = node.broker?.quotas.connected(address) ?? 0;
    if (overQuotaMs > 0) after(overQuotaMs, socket, () => socket.destroy());
    else after(rates.delayMs(listener, systemClock.now()), socket, () => accept(socket));
  };
  return (listener, port) => ({
    close: () => port.close(),
    serve: (accept) => port.serve((socket) => admit(listener, socket, accept)),
  });
}

/** Runs `work` after `ms`, unless the socket closes first. */
function after(ms: number, socket: Socket, work: () => void): void {
  if (ms === 0) return work();
  const timer = setTimeout(() => socket.destroyed || work(), ms);
  socket.once('close', () => clearTimeout(timer));
}
