import type { Socket } from 'node:net';
import {
  type ConnectionInjector,
  Server,
  ServerCredentials,
  type ServerInterceptingCallInterface,
} from '@grpc/grpc-js';
import { type Identity, Secret, type Services, type StreamAcceptor } from '@moldau/core';
import { Session } from '../methods.ts';
import type { ConnectionGuard, PortGuard } from '../session/connection-guard.ts';
import { CREDIT_BYTES, DECOMPRESSED_MESSAGE_BYTES_MAX } from '../stream-limits.ts';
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
  /** Of a port that wants a login. It decides about each stream before anything of that is read. */
  readonly guard?: PortGuard | undefined;
  /** Called with the connection of each call to one of the services. */
  readonly onCall?: (socket: Socket) => void;
}

/** Serves streams to gRPC clients on connections that others accept. */
export class GrpcServer {
  readonly #server: Server;
  readonly #injector: ConnectionInjector;
  readonly #creditBytes: number;
  /** By `endsOf`. */
  readonly #sockets = new Map<string, Socket>();
  readonly #identities = new WeakMap<Socket, Identity>();
  readonly #guard: PortGuard | undefined;
  readonly #guards = new WeakMap<Socket, ConnectionGuard>();
  readonly #onCall: GrpcServerOptions['onCall'];
  #closed = false;

  constructor(services: Services, options: GrpcServerOptions = {}) {
    this.#creditBytes = options.creditBytes ?? CREDIT_BYTES;
    this.#onCall = options.onCall;
    const { idleMs = -1 } = options;
    this.#server = new Server({
      ...channelOptions(options),
      ...(idleMs >= 0 && { 'grpc.max_connection_idle_ms': idleMs }),
      'grpc.max_concurrent_streams': options.streamsMax ?? 1000,
    });
    for (const [path, acceptor] of services)
      this.#server.register(path, this.#handler(acceptor), passThrough, passThrough, 'bidi');
    this.#guard = options.guard;
    if (this.#guard !== undefined)
      this.#server.register(
        Session.Authenticate.path,
        this.#loginHandler(this.#guard),
        passThrough,
        passThrough,
        'bidi',
      );
    this.#injector = this.#server.createConnectionInjector(ServerCredentials.createInsecure());
  }

  /** Takes over a connection: a new one, or one whose first bytes were read and put back with `unshift`. `identity` is its certificate's. */
  accept(socket: Socket, identity?: Identity): void {
    if (this.#closed) return void socket.destroy();
    if (identity !== undefined) this.#identities.set(socket, identity);
    const ends = endsOf(socket);
    this.#sockets.set(ends, socket);
    socket.once('close', () => this.#sockets.get(ends) === socket && this.#sockets.delete(ends));
    if (this.#guard !== undefined) this.#putUnder(this.#guard, socket);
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

  #socketOf(call: ServerCall): Socket | undefined {
    const inner = (call as unknown as { call: ServerInterceptingCallInterface }).call;
    return this.#sockets.get(endsOf(inner.getConnectionInfo()));
  }

  #putUnder(port: PortGuard, socket: Socket): void {
    const guard = port.connected({
      address: socketAddress(socket.remoteAddress, socket.remotePort) ?? 'unknown',
      isEncrypted: 'encrypted' in socket,
      close: () => socket.destroy(),
    });
    this.#guards.set(socket, guard);
    socket.once('close', () => guard.closed());
  }

  #loginHandler({ messageBytesMax }: PortGuard) {
    return (call: ServerCall) => {
      keepSmall(call, messageBytesMax);
      const socket = this.#socketOf(call);
      const stream = new GrpcServerStream(call, this.#creditBytes, () => socket?.destroyed !== false);
      const guard = socket && this.#guards.get(socket);
      process.nextTick(() => (guard === undefined ? stream.cancel() : guard.authenticate(stream)));
    };
  }

  #handler(acceptor: StreamAcceptor) {
    return (call: ServerCall) => {
      limitDecompression(call);
      const socket = this.#socketOf(call);
      if (socket !== undefined) this.#onCall?.(socket);
      const stream = new GrpcServerStream(call, this.#creditBytes, () => socket?.destroyed !== false);
      const peer = {
        address: socketAddress(socket?.remoteAddress, socket?.remotePort) ?? 'unknown',
        localAddress: socketAddress(socket?.localAddress, socket?.localPort),
        identity: socket && this.#identities.get(socket),
      };
      // Not at once: grpc-js swallows what a handler throws.
      if (this.#guard === undefined) return process.nextTick(() => acceptor(stream, peer));
      const guard = socket && this.#guards.get(socket);
      const [authorization] = call.metadata.get('authorization');
      const guarded = {
        stream,
        path: call.getPath(),
        authorization: authorization === undefined ? undefined : new Secret(String(authorization)),
        get isRequestComplete() {
          return call.readableEnded;
        },
        serve: (identity: Identity) => acceptor(stream, { ...peer, identity }),
        whenOver: (callback: () => void) => (call.cancelled ? callback() : void call.once('cancelled', callback)),
      };
      process.nextTick(() => (guard === undefined ? stream.cancel() : guard.admit(guarded)));
    };
  }
}

/**
 * The client's end alone does not tell connections apart: a system gives one port to several that go to different addresses of this
 * node, and each would act for the user of the last (W9).
 */
function endsOf(ends: ReturnType<ServerInterceptingCallInterface['getConnectionInfo']>): string {
  return `${ends.remoteAddress} ${ends.remotePort} ${ends.localAddress} ${ends.localPort}`;
}

/**
 * grpc-js has one limit for all methods, and unpacks what comes compressed. A stranger could make it hold a hundred megabytes for a
 * hundred kilobytes. It has no option for this, so a test watches these two fields.
 */
function keepSmall(call: ServerCall, bytesMax: number): void {
  const inner = (call as unknown as { call: { decoder: { maxReadMessageLength: number }; incomingEncoding: string } })
    .call;
  inner.decoder.maxReadMessageLength = bytesMax;
  inner.incomingEncoding = 'any, before a login';
}

/** grpc-js reads this field only while it decompresses a message. It has no option for that either, so a test watches the field. */
function limitDecompression(call: ServerCall): void {
  const inner = (call as unknown as { call: { maxReceiveMessageSize: number } }).call;
  inner.maxReceiveMessageSize = Math.min(inner.maxReceiveMessageSize, DECOMPRESSED_MESSAGE_BYTES_MAX);
}
