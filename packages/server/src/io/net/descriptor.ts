import type { Server, Socket } from 'node:net';

/**
 * Returns the file descriptor, or -1 if it is closed. Never cache the result: the number of a closed descriptor is
 * reused.
 */
export function descriptorOf(owner: Socket | Server): number {
  return (owner as { _handle?: { fd?: number } | null })._handle?.fd ?? -1;
}
