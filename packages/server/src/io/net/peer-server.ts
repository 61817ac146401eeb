import type { Socket } from 'node:net';
import type { Services } from '@moldau/core';
import type { CappedPort } from './capped-port.ts';
import { detectProtocol } from './detect-protocol.ts';
import { RpcServer, type RpcServerOptions } from './rpc-server.ts';

export type PeerPort = Pick<CappedPort, 'serve' | 'close' | 'use'>;

/** A connection to the peer port is closed if it sends nothing for this long. */
const PEER_SILENCE_MS = 20_000;

/** Serves the peer port. An empty node serves only Discover at first, and all its services once it has a cluster. */
export class PeerServer {
  readonly #port: PeerPort;
  readonly #options: RpcServerOptions;
  readonly #graceMs: number;
  readonly #replaced: Promise<void>[] = [];
  #server: RpcServer | undefined;
  #closed: Promise<unknown> | undefined;

  /** Streams may finish for `graceMs` when their services are replaced or closed. */
  constructor(port: PeerPort, options: RpcServerOptions, graceMs: number) {
    this.#port = port;
    // A connection that has made a call belongs to a node, so it is marked as in use and never evicted at the limit.
    this.#options = { ...options, onCall: port.use };
    this.#graceMs = graceMs;
  }

  serve(services: Services): void {
    const previous = this.#server;
    this.#server = new RpcServer(services, this.#options);
    if (previous !== undefined) {
      this.#replaced.push(previous.close(this.#graceMs));
      return;
    }
    // Nodes use only gRPC and lanes, so any other connection to the peer port is closed.
    const protocols = {
      grpc: (socket: Socket) => this.#server!.grpc(socket),
      lane: (socket: Socket) => this.#server!.lane(socket),
      kafka: (socket: Socket) => socket.destroy(),
    };
    this.#port.serve((socket) => detectProtocol(socket, protocols, PEER_SILENCE_MS));
  }

  /** Idempotent. */
  async close(): Promise<void> {
    if (this.#closed === undefined) this.#port.close();
    this.#closed ??= Promise.all([this.#server?.close(this.#graceMs), ...this.#replaced]);
    await this.#closed;
  }
}
