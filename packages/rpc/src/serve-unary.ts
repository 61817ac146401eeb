import type { Peer, StreamAcceptor } from '@moldau/core';
import type { Sendable } from './codec.ts';
import type { Method } from './method.ts';
import { serveStream } from './typed-stream.ts';

/** Serves a unary method. `serve` calls `reply` once, at any time. The response is dropped if the stream has broken. */
export function serveUnary<Request, Response>(
  method: Method<Request, Response>,
  serve: (request: Request, peer: Peer, reply: (response: Sendable<Response>) => void) => void,
): StreamAcceptor {
  return serveStream(method, (stream, peer) => {
    let state: 'waiting' | 'serving' | 'closed' = 'waiting';
    return {
      message(request) {
        if (state !== 'waiting') return stream.cancel(); // a unary call has one message
        state = 'serving';
        serve(request, peer, (response) => {
          if (state === 'closed') return;
          state = 'closed';
          stream.send(response);
          stream.end();
        });
      },
      ended() {
        if (state === 'waiting') stream.cancel();
      },
      closed() {
        state = 'closed';
      },
    };
  });
}
