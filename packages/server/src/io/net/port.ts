import { createServer, type Server, type Socket } from 'node:net';
import { StartRefused, TemporaryStartFailure } from '@moldau/core';
import type { HostAndPort } from '../../listeners.ts';
import type { Libc } from '../native/libc.ts';
import { AcceptBatcher } from './accept-batcher.ts';

const HIGH_WATER_BYTES = 1024 * 1024;
const KEEP_ALIVE_MS = 15_000;

/**
 * A bound TCP port. Until `serve` is called it closes new connections at once, so that clients try another node instead
 * of waiting for one that is still recovering.
 */
export class Port {
  readonly port: number;
  readonly #server: Server;
  readonly #highWaterBytes: number;
  readonly #sockets = new Set<Socket>();
  #batcher: AcceptBatcher | undefined;
  #serve: ((socket: Socket) => void) | undefined;

  private constructor(server: Server, highWaterBytes: number) {
    this.#highWaterBytes = highWaterBytes;
    this.#server = server;
    this.port = (server.address() as { port: number }).port;
    server.on('connection', (socket) => {
      this.#take(socket);
      for (const more of this.#batcher?.acceptMore() ?? [])
        this.#take(more.setNoDelay().setKeepAlive(true, KEEP_ALIVE_MS));
    });
  }

  /**
   * Port 0 selects a free port. Throws if the port cannot be bound. `highWaterBytes` is what each socket buffers in either
   * direction before it applies backpressure.
   */
  static async bind(
    { host, port }: HostAndPort,
    setting: string,
    backlog: number,
    highWaterBytes = HIGH_WATER_BYTES,
  ): Promise<Port> {
    const server = createServer({
      noDelay: true,
      keepAlive: true, // TCP keepalive detects clients that have vanished
      keepAliveInitialDelay: KEEP_ALIVE_MS,
      highWaterMark: highWaterBytes,
      allowHalfOpen: false,
    });
    await new Promise<void>((resolve, reject) => {
      server.once('error', (error) => reject(unusable(error, { host, port }, setting)));
      server.listen({ port, backlog, ...(host === '' ? {} : { host }) }, resolve);
    });
    return new Port(server, highWaterBytes);
  }

  get connections(): number {
    return this.#sockets.size;
  }

  /** Without this call the port accepts one connection per event-loop iteration, as Node does. */
  acceptInBatches(libc: Libc): void {
    this.#batcher = new AcceptBatcher(libc, this.#server, this.#highWaterBytes);
  }

  serve(accept: (socket: Socket) => void): void {
    this.#serve = accept;
  }

  /** Stops accepting connections. */
  close(): void {
    this.#serve = undefined;
    this.#server.close();
  }

  /** Stops accepting connections, and destroys the open ones. */
  destroy(): void {
    this.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  #take(socket: Socket): void {
    this.#sockets.add(socket);
    socket.on('error', () => {}); // the close event handles the failure
    socket.once('close', () => this.#sockets.delete(socket));
    if (this.#serve === undefined) socket.destroy();
    else this.#serve(socket);
  }
}

function unusable(error: NodeJS.ErrnoException, { host, port }: HostAndPort, setting: string): StartRefused {
  const where = `${host || '*'}:${port}`;
  const why = error.code === 'EADDRINUSE' ? 'is in use by another process' : `cannot be listened on (${error.code})`;
  const hint = `stop what uses it, or set ${setting} to another port`;
  // An address may appear later, while the network of a booting machine comes up.
  const Failure = error.code === 'EACCES' ? StartRefused : TemporaryStartFailure;
  return new Failure(`port ${where} ${why}`, hint, error);
}
