import type { Socket } from 'node:net';
import type { Logger } from '@moldau/core';
import type { Port } from './port.ts';

type ServedPort = Pick<Port, 'serve' | 'close'>;

export interface CappedPortOptions {
  readonly connectionsMax: number;
  /** The name of the limit, for the log. */
  readonly setting: string;
  /** Whether connections in use may be closed too, so that a new one is always accepted. */
  readonly evictsUsed: boolean;
  readonly logger: Logger;
}

/** With `evictsUsed`, this share of the connections is kept for new ones, so that each has time to send its request. */
const UNUSED_SHARE = 1 / 4;
const WARNING_INTERVAL_MS = 60_000;

/**
 * Limits the connections of a port. At the limit a new connection replaces the one that has been unused the longest.
 * Rejecting it instead would let idle clients lock out other nodes and health checks.
 */
export class CappedPort {
  readonly #port: ServedPort;
  readonly #options: CappedPortOptions;
  /** The connections that are not in use, oldest first. */
  readonly #unused = new Set<Socket>();
  /** The connections in use, oldest first, each with its number of active uses. */
  readonly #used = new Map<Socket, number>();
  #warnedAt = Number.NEGATIVE_INFINITY;

  constructor(port: ServedPort, options: CappedPortOptions) {
    this.#port = port;
    this.#options = options;
  }

  serve(accept: (socket: Socket) => void): void {
    this.#port.serve((socket) => {
      if (this.#unused.size + this.#used.size >= this.#options.connectionsMax && !this.#evict())
        return void socket.destroy();
      this.#unused.add(socket);
      socket.once('close', () => this.#forget(socket));
      accept(socket);
    });
  }

  close(): void {
    this.#port.close();
  }

  /** Marks the connection, or the one under a TLS socket, as in use. Returns the function that ends this use. */
  readonly use = (served: Socket): (() => void) => {
    const socket = (served as Socket & { _parent?: Socket | null })._parent ?? served;
    if (this.#unused.delete(socket) || this.#used.has(socket))
      this.#used.set(socket, (this.#used.get(socket) ?? 0) + 1);
    return () => {
      const uses = this.#used.get(socket) ?? 0;
      if (uses > 1) this.#used.set(socket, uses - 1);
      else if (this.#used.delete(socket)) this.#unused.add(socket);
    };
  };

  /** Closes one connection to make room. Returns false if none may be closed. */
  #evict(): boolean {
    const { connectionsMax, evictsUsed } = this.#options;
    const [victim] = evictsUsed && this.#unused.size < connectionsMax * UNUSED_SHARE ? this.#used.keys() : this.#unused;
    this.#warn(victim === undefined ? 'new connections are closed' : 'the oldest connections are closed');
    if (victim === undefined) return false;
    this.#forget(victim);
    victim.destroy();
    return true;
  }

  #forget(socket: Socket): void {
    this.#unused.delete(socket);
    this.#used.delete(socket);
  }

  #warn(consequence: string): void {
    const { setting, connectionsMax, logger } = this.#options;
    if (performance.now() - this.#warnedAt < WARNING_INTERVAL_MS) return;
    this.#warnedAt = performance.now();
    logger.warn(`the port has reached ${setting}=${connectionsMax}; ${consequence}`);
  }
}
