import type {
  Hold,
  MessageStream,
  Peer,
  Reservation,
  StreamAcceptor,
  StreamEnd,
  Traffic,
  Transport,
} from '@moldau/core';
import { type Codec, MalformedMessage, type Sendable } from './codec.ts';
import type { Method } from './method.ts';

/** The path prefix of node-to-node methods. Their requests grow with the cluster, so the item limits do not apply. */
const PEER_METHODS = '/moldau.peer.';

/** A MessageStream that sends messages of one type. */
export interface TypedStream<Sent> {
  /** Whether `bytes` fields may contain file regions. */
  readonly takesRegions?: boolean;
  /** If it returns false, wait for `drained` before sending more. */
  send(message: Sendable<Sent>): boolean;
  end(): void;
  cancel(reason?: string): void;
  pause(): void;
  resume(): void;
}

/** A StreamHandler that receives messages of one type. */
export interface TypedHandler<Received> {
  /** `hold` keeps alive the frame that the message's `bytes` fields point into. */
  message(message: Received, hold?: Hold, reservation?: Reservation): void;
  ended?(): void;
  drained?(): void;
  closed(end: StreamEnd): void;
}

/** A transport that serves the methods in this process, so that their messages need no encoding. */
export interface TypedTransport extends Transport {
  openTyped<Request, Response>(
    address: string,
    method: Method<Request, Response>,
    handler: TypedHandler<Response>,
  ): TypedStream<Request>;
}

/** Opens a stream for a method. A malformed response ends it with `failed`. */
export function openStream<Request, Response>(
  transport: Transport,
  address: string,
  method: Method<Request, Response>,
  traffic: Traffic,
  handler: TypedHandler<Response>,
): TypedStream<Request> {
  if ('openTyped' in transport) return (transport as TypedTransport).openTyped(address, method, handler);
  const stream = transport.open(address, method.path, traffic);
  attach(stream, (bytes) => method.response.decode(bytes), handler);
  return typed(stream, method.request);
}

/**
 * Serves a streaming method. `accept` returns the request handler. A malformed request ends the stream with `failed`.
 */
export function serveStream<Request, Response>(
  method: Method<Request, Response>,
  accept: (stream: TypedStream<Response>, peer: Peer) => TypedHandler<Request>,
): StreamAcceptor {
  const { path, request } = method;
  const read = (bytes: Buffer) =>
    path.startsWith(PEER_METHODS) ? request.decode(bytes) : request.decodeRequest(bytes);
  return (stream, peer) => attach(stream, read, accept(typed(stream, method.response), peer));
}

function typed<Sent>(stream: MessageStream, codec: Codec<Sent>): TypedStream<Sent> {
  return {
    takesRegions: stream.takesRegions ?? false,
    send: (message) =>
      stream.sendParts ? stream.sendParts(codec.encodeParts(message)) : stream.send(codec.encode(message)),
    end: () => stream.end(),
    cancel: (reason) => stream.cancel(reason),
    pause: () => stream.pause(),
    resume: () => stream.resume(),
  };
}

function attach<Received>(
  stream: MessageStream,
  read: (bytes: Buffer) => Received,
  handler: TypedHandler<Received>,
): void {
  let failed: StreamEnd | undefined;
  const decode = (bytes: Buffer): Received | undefined => {
    try {
      return read(bytes);
    } catch (error) {
      if (!(error instanceof MalformedMessage)) throw error;
      failed = { kind: 'failed', message: error.message };
      stream.cancel(error.message);
      return undefined;
    }
  };
  stream.receive({
    message(bytes, hold, reservation) {
      const message = failed ? undefined : decode(bytes);
      if (message !== undefined) handler.message(message, hold, reservation);
    },
    ended: () => failed ?? handler.ended?.(),
    drained: () => handler.drained?.(),
    closed: (end) => handler.closed(failed ?? end),
  });
}
