import { randomBytes } from 'node:crypto';
import type { Socket } from 'node:net';
import type { Services } from '@moldau/core';
import { LaneServer, type LaneServerOptions } from '@moldau/rpc';
import { GrpcServer, type GrpcServerOptions } from '@moldau/rpc/grpc';
import { identityOf } from './socket-identity.ts';
import type { PortResources } from './socket-outlet.ts';
import { byteStreamOf } from './socket-stream.ts';

export type RpcServerOptions = GrpcServerOptions & Omit<LaneServerOptions, 'secret'> & PortResources;

/** Serves the services of one port over gRPC and over lanes (dedicated TCP connections for streams of records). */
export class RpcServer {
  readonly #lanes: LaneServer;
  readonly #grpc: GrpcServer;
  readonly #options: RpcServerOptions;

  constructor(services: Services, options: RpcServerOptions) {
    this.#options = options;
    this.#lanes = new LaneServer(services, { ...options, secret: randomBytes });
    this.#grpc = new GrpcServer(this.#lanes.services, options);
  }

  readonly grpc = (socket: Socket): void => this.#grpc.accept(socket, identityOf(socket));

  readonly lane = (socket: Socket): void =>
    this.#lanes.accept(byteStreamOf(socket, this.#options), () => this.#options.onCall?.(socket));

  /** Lets streams finish for `graceMs`, then aborts them. A lane closes with the gRPC call that opened it. */
  close(graceMs: number): Promise<void> {
    return this.#grpc.close(graceMs);
  }
}
