import type { Hold, MessageStream, Peer, Reservation, StreamAcceptor } from '@moldau/core';
import { type Method, type messages, type Sendable, serveStream, serveUnary } from '@moldau/rpc';
import type { RequestPipeline } from '../requests/request-pipeline.ts';
import { newRequester } from '../requests/requester.ts';
import { GrpcClient } from './grpc-client.ts';

/** The path of a gRPC method, and its handler. */
export type ServedMethod = [path: string, acceptor: StreamAcceptor];

type Reply<Response> = (response: Sendable<Response>) => void;

export interface StreamSession<Request> {
  message(request: Request, frame?: Hold, reservation?: Reservation): void;
  /** Called when the stream has closed. */
  closed(): void;
}

/**
 * Builds the gRPC methods of one client listener. Requests are queued per stream, and an exception from `serve` aborts
 * only that stream.
 */
export class ClientMethods {
  readonly #pipeline: RequestPipeline;
  readonly #listener: string;
  readonly #grpcClients: Set<GrpcClient>;

  /** `openClients` is kept up to date with the clients whose streaming calls are open. */
  constructor(pipeline: RequestPipeline, listener: string, openClients = new Set<GrpcClient>()) {
    this.#grpcClients = openClients;
    this.#pipeline = pipeline;
    this.#listener = listener;
  }

  /** A method with one request and one response. */
  unary<Request, Response>(
    method: Method<Request, Response>,
    serve: (request: Request, client: GrpcClient, reply: Reply<Response>) => void,
  ): ServedMethod {
    const accept: StreamAcceptor = (stream, peer) => {
      const client = this.#client(stream, peer);
      serveUnary(method, (request, _peer, reply) => {
        client.setRequestId((request as { requestId?: messages.client.RequestId }).requestId);
        client.enqueue(() => serve(request, client, reply));
      })(stream, peer);
    };
    return [method.path, accept];
  }

  /** A stream of independent requests. Responses may be sent in any order; `reply` without an argument sends none. */
  stream<Request, Response>(
    method: Method<Request, Response>,
    serve: (
      request: Request,
      client: GrpcClient,
      reply: (response?: Sendable<Response>) => void,
      frame?: Hold,
      reservation?: Reservation,
    ) => void,
  ): ServedMethod {
    return this.session(method, (client, send) => ({
      message: (request, frame, reservation) => serve(request, client, send, frame, reservation),
      closed() {},
    }));
  }

  /** A stream whose requests share state. `send` may also push messages that the client did not request. */
  session<Request, Response>(
    method: Method<Request, Response>,
    open: (client: GrpcClient, send: (response?: Sendable<Response>) => void) => StreamSession<Request>,
  ): ServedMethod {
    const accept: StreamAcceptor = (stream, peer) => {
      const client = this.#client(stream, peer);
      this.#grpcClients.add(client);
      serveStream(method, (typed) => {
        const session = open(client, (response) => client.responseSent(response === undefined || typed.send(response)));
        return {
          message: (request, frame, reservation) => client.enqueue(() => session.message(request, frame, reservation)),
          ended: () => client.ended(),
          drained: () => client.drained(),
          closed: () => {
            this.#grpcClients.delete(client);
            client.closed();
            session.closed();
          },
        };
      })(stream, peer);
    };
    return [method.path, accept];
  }

  #client(stream: MessageStream, peer: Peer): GrpcClient {
    return new GrpcClient(this.#pipeline, stream, newRequester('grpc', this.#listener, peer));
  }
}
