import type { Instant, StreamAcceptor, Transport } from '@moldau/core';
import type { CallOptions } from './call.ts';
import type { Sendable } from './codec.ts';
import type { Method } from './method.ts';
import { openStream, serveStream } from './typed-stream.ts';

/** Takes an answer that comes in parts. */
export interface PartSink<Part> {
  part(part: Part): void;
  /** Comes once. Not whole: parts may be missing. */
  end(isWhole: boolean): void;
}

/** One request on a stream, for an answer that is too long to be written or read in one turn of the loop. */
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
  const timer = timers.at((clock.now() + timeoutMs) as Instant, () => {
    stream.cancel();
    end(false);
  });
  stream.send(request);
  stream.end();
}

/** The other side of `callInParts`. Parts do not wait for the reader, so `serve` has to bound its answer. */
export function serveInParts<Request, Part>(
  method: Method<Request, Part>,
  serve: (request: Request, sink: PartSink<Sendable<Part>>) => void,
): StreamAcceptor {
  return serveStream(method, (stream) => {
    let state: 'waiting' | 'asked' | 'over' = 'waiting';
    const sink: PartSink<Sendable<Part>> = {
      part(part) {
        if (state !== 'over') stream.send(part);
      },
      end(isWhole) {
        if (state === 'over') return;
        state = 'over';
        if (isWhole) stream.end();
        else stream.cancel();
      },
    };
    return {
      message(request) {
        if (state !== 'waiting') return sink.end(false); // there is one request
        state = 'asked';
        serve(request, sink);
      },
      ended() {
        if (state === 'waiting') sink.end(false);
      },
      closed() {
        state = 'over';
      },
    };
  });
}
