import type { Socket } from 'node:net';
import { type ConnectionInjector, Server, ServerCredentials } from '@grpc/grpc-js';
import type { Identity, Services, StreamAcceptor } from '@moldau/core';
import { CREDIT_BYTES } from '../stream-limits.ts';
import { channelOptions, type GrpcOptions } from './channel-options.ts';
import { GrpcServerStream } from './grpc-server-stream.ts';
import type { ServerCall } from './grpc-stream.ts';
import { passThrough } from './pass-through.ts';
import { socketAddress } from './socket-address.ts';

export interface GrpcServerOptions extends GrpcOptions {
  /** Open streams of one connection; more are refused. */
  readonly streamsMax?: number;
  /** A connection without a stream for so long is closed; below 0, or without it, never. */
  readonly idleMs?: number;
}

/** Serves streams to gRPC clients on connections that others accept. */
export class GrpcServer {
  readonly #server: Server;
  readonly #injector: ConnectionInjector;
  readonly #creditBytes: number;
  /** By what grpc-js calls the peer of a stream. */
  readonly #sockets = new Map<string, Socket>();
  readonly #identities = new WeakMap<Socket, Identity>();
  #closed = false;

  constructor(services: Services, options: GrpcServerOptions = {}) {
    this.#creditBytes = options.creditBytes ?? CREDIT_BYTES;
    const { idleMs = -1 } = options;
    this.#server = new Server({
      ...channelOptions(options),
      ...(idleMs >= 0 && { 'grpc.max_connection_idle_ms': idleMs }),
      'grpc.max_concurrent_streams': options.streamsMax ?? 1000,
    });
    for (const [path, acceptor] of services)
      this.#server.register(path, this.#handler(acceptor), passThrough, passThrough, 'bidi');
    this.#injector = this.#server.createConnectionInjector(ServerCredentials.createInsecure());
  }

  /** Takes over a connection: a new one, or one whose first bytes were read and put back with `unshift`. `identity` is its certificate's. */
  accept(socket: Socket, identity?: Identity): void {
    if (this.#closed) return void socket.destroy();
    if (identity !== undefined) this.#identities.set(socket, identity);
    const peer = `${socket.remoteAddress}:${socket.remotePort}`;
    this.#sockets.set(peer, socket);
    socket.once('close', () => this.#sockets.get(peer) === socket && this.#sockets.delete(peer));
    this.#injector.injectConnection(socket);
  }

  /** Lets streams finish for `graceMs`, then breaks them. Resolves when all connections are closed. */
  async close(graceMs: number): Promise<void> {
    this.#closed = true;
    const sockets = [...this.#sockets.values()];
    const closed = sockets.map((socket) => new Promise((resolve) => socket.once('close', resolve)));
    this.#server.tryShutdown(() => {});
    const timer = setTimeout(() => {
      for (const socket of sockets) socket.destroy();
    }, graceMs);
    await Promise.all(closed);
    clearTimeout(timer);
  }

  #handler(acceptor: StreamAcceptor) {
    return (call: ServerCall) => {
      const socket = this.#sockets.get(call.getPeer());
      const stream = new GrpcServerStream(call, this.#creditBytes, () => socket?.destroyed !== false);
      const peer = {
        address: socketAddress(socket?.remoteAddress, socket?.remotePort) ?? 'unknown',
        localAddress: socketAddress(socket?.localAddress, socket?.localPort),
        identity: socket && this.#identities.get(socket),
      };
      // Not at once: grpc-js swallows what a handler throws.
      process.nextTick(() => acceptor(stream, peer));
    };
  }
}
