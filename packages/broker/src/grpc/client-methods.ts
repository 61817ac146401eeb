import type { Hold, MessageStream, Peer, StreamAcceptor } from '@moldau/core';
import { type Method, type Sendable, serveStream, serveUnary } from '@moldau/rpc';
import type { RequestGate } from '../requests/request-gate.ts';
import { newRequester } from '../requests/requester.ts';
import { GrpcClient } from './grpc-client.ts';

/** A method of a service by its path. */
export type ServedMethod = [path: string, acceptor: StreamAcceptor];

type Reply<Response> = (response: Sendable<Response>) => void;

export interface Conversation<Request> {
  message(request: Request, frame?: Hold): void;
  /** The client has gone. */
  closed(): void;
}

/** Methods for the clients of one listener. Each request takes its turn, and what `serve` throws ends its stream alone. */
export class ClientMethods {
  readonly #gate: RequestGate;
  readonly #listener: string;
  readonly #conversing: Set<GrpcClient>;

  /** `conversing` gets the clients whose streams are open. */
  constructor(gate: RequestGate, listener: string, conversing = new Set<GrpcClient>()) {
    this.#conversing = conversing;
    this.#gate = gate;
    this.#listener = listener;
  }

  /** One request, one answer. */
  unary<Request, Response>(
    method: Method<Request, Response>,
    serve: (request: Request, client: GrpcClient, reply: Reply<Response>) => void,
  ): ServedMethod {
    const accept: StreamAcceptor = (stream, peer) => {
      const client = this.#client(stream, peer);
      serveUnary(method, (request, _peer, reply) => client.take(() => serve(request, client, reply)))(stream, peer);
    };
    return [method.path, accept];
  }

  /** Any number of requests, which are answered in any order or, with an empty `reply`, not at all. */
  stream<Request, Response>(
    method: Method<Request, Response>,
    serve: (request: Request, client: GrpcClient, reply: (response?: Sendable<Response>) => void, frame?: Hold) => void,
  ): ServedMethod {
    return this.conversation(method, (client, send) => ({
      message: (request, frame) => serve(request, client, send, frame),
      closed() {},
    }));
  }

  /** Requests that belong together. `send` may also say what the client did not ask for. */
  conversation<Request, Response>(
    method: Method<Request, Response>,
    open: (client: GrpcClient, send: (response?: Sendable<Response>) => void) => Conversation<Request>,
  ): ServedMethod {
    const accept: StreamAcceptor = (stream, peer) => {
      const client = this.#client(stream, peer);
      this.#conversing.add(client);
      serveStream(method, (typed) => {
        const conversation = open(client, (response) =>
          client.answered(response === undefined || typed.send(response)),
        );
        return {
          message: (request, frame) => client.take(() => conversation.message(request, frame)),
          ended: () => client.ended(),
          drained: () => client.drained(),
          closed: () => {
            this.#conversing.delete(client);
            client.closed();
            conversation.closed();
          },
        };
      })(stream, peer);
    };
    return [method.path, accept];
  }

  #client(stream: MessageStream, peer: Peer): GrpcClient {
    return new GrpcClient(this.#gate, stream, newRequester('grpc', this.#listener, peer));
  }
}
