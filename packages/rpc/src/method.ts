import type { Codec } from './codec.ts';

/** One method of a service in `protos/`. A Transport carries a unary method as a stream with one message each way. */
export interface Method<Request, Response> {
  /** The full gRPC path, such as `/moldau.peer.v1.Quorum/Vote`. */
  readonly path: string;
  readonly kind: 'unary' | 'stream';
  readonly request: Codec<Request>;
  readonly response: Codec<Response>;
}

export function method<Request, Response>(
  path: string,
  kind: 'unary' | 'stream',
  request: Codec<Request>,
  response: Codec<Response>,
): Method<Request, Response> {
  return { path, kind, request, response };
}
