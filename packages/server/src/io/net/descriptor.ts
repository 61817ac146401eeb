import type { Server, Socket } from 'node:net';

/** -1 when it is closed. To be asked for each call: the number of a closed one goes to the next file or connection. */
export function descriptorOf(owner: Socket | Server): number {
  return (owner as { _handle?: { fd?: number } | null })._handle?.fd ?? -1;
}
