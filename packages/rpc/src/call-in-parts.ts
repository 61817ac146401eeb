import { runAfter, type StreamAcceptor, type Transport } from '@moldau/core';
import type { CallOptions } from './call.ts';
import type { Sendable } from './codec.ts';
import type { Method } from './method.ts';
import { openStream, serveStream } from './typed-stream.ts';

/** Receives a response that is sent in parts. */
export interface PartSink<Part> {
  part(part: Part): void;
  /** Called once. If `isWhole` is false, parts may be missing. */
  end(isWhole: boolean): void;
}

/** Sends one request whose response is too large to write or read in one event-loop iteration. */
export function callInParts<Request, Part>(
  transport: Transport,
  address: string,
  method: Method<Request, Part>,
  request: Sendable<Request>,
  { timeoutMs, clock, timers, traffic = 'control' }: CallOptions,
  sink: PartSink<Part>,
): void {
  let isOver = false;
  const end = (isWhole: boolean) => {
    if (isOver) return;
    isOver = true;
    timer.cancel();
    sink.end(isWhole);
  };
  const stream = openStream(transport, address, method, traffic, {
    message: (part) => isOver || sink.part(part),
    closed: ({ kind }) => end(kind === 'ok'),
  });
  const timer = runAfter({ clock, timers }, timeoutMs, () => {
    stream.cancel();
    end(false);
  });
  stream.send(request);
  stream.end();
}

/** The server side of `callInParts`. There is no backpressure, so `serve` must bound its response. */
export function serveInParts<Request, Part>(
  method: Method<Request, Part>,
  serve: (request: Request, sink: PartSink<Sendable<Part>>) => void,
): StreamAcceptor {
  return serveStream(method, (stream) => {
    let state: 'waiting' | 'serving' | 'closed' = 'waiting';
    const sink: PartSink<Sendable<Part>> = {
      part(part) {
        if (state !== 'closed') stream.send(part);
      },
      end(isWhole) {
        if (state === 'closed') return;
        state = 'closed';
        if (isWhole) stream.end();
        else stream.cancel();
      },
    };
    return {
      message(request) {
        if (state !== 'waiting') return sink.end(false); // Only one request is allowed.
        state = 'serving';
        serve(request, sink);
      },
      ended() {
        if (state === 'waiting') sink.end(false);
      },
      closed() {
        state = 'closed';
      },
    };
  });
}
