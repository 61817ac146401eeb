import type { Hold, MessageStream, Peer, StreamAcceptor } from '@moldau/core';
import { type Method, type Sendable, serveStream, serveUnary } from '@moldau/rpc';
import type { RequestPipeline } from '../requests/request-pipeline.ts';
import { newRequester } from '../requests/requester.ts';
import { GrpcClient } from './grpc-client.ts';

/** A method of a service by its path. */
export type ServedMethod = [path: string, acceptor: StreamAcceptor];

type Reply<Response> = (response: Sendable<Response>) => void;

export interface StreamSession<Request> {
  message(request: Request, frame?: Hold): void;
  /** The client has gone. */
  closed(): void;
}

/** Methods for the clients of one listener. Each request takes its turn, and what `serve` throws ends its stream alone. */
export class ClientMethods {
  readonly #pipeline: RequestPipeline;
  readonly #listener: string;
  readonly #grpcClients: Set<GrpcClient>;

  /** `conversing` gets the clients whose streams are open. */
  constructor(pipeline: RequestPipeline, listener: string, openClients = new Set<GrpcClient>()) {
    this.#grpcClients = openClients;
    this.#pipeline = pipeline;
    this.#listener = listener;
  }

  /** One request, one answer. */
  unary<Request, Response>(
    method: Method<Request, Response>,
    serve: (request: Request, client: GrpcClient, reply: Reply<Response>) => void,
  ): ServedMethod {
    const accept: StreamAcceptor = (stream, peer) => {
      const client = this.#client(stream, peer);
      serveUnary(method, (request, _peer, reply) => client.enqueue(() => serve(request, client, reply)))(stream, peer);
    };
    return [method.path, accept];
  }

  /** Any number of requests, which are answered in any order or, with an empty `reply`, not at all. */
  stream<Request, Response>(
    method: Method<Request, Response>,
    serve: (request: Request, client: GrpcClient, reply: (response?: Sendable<Response>) => void, frame?: Hold) => void,
  ): ServedMethod {
    return this.session(method, (client, send) => ({
      message: (request, frame) => serve(request, client, send, frame),
      closed() {},
    }));
  }

  /** Requests that belong together. `send` may also say what the client did not ask for. */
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
          message: (request, frame) => client.enqueue(() => session.message(request, frame)),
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
