import { type Clock, runAfter, type StreamEnd, type Timers, type Traffic, type Transport } from '@moldau/core';
import type { Sendable } from './codec.ts';
import type { Method } from './method.ts';
import { openStream } from './typed-stream.ts';

export interface CallOptions {
  readonly timeoutMs: number;
  readonly clock: Clock;
  readonly timers: Timers;
  /** The default is `control`. */
  readonly traffic?: Traffic;
}

/**
 * Calls a unary method. `done` is called exactly once and asynchronously, with the response or an error. After an error
 * the peer may still process the request, unless it is `unreachable`. A timeout is reported as `unavailable`.
 */
export function call<Request, Response>(
  transport: Transport,
  address: string,
  method: Method<Request, Response>,
  request: Sendable<Request>,
  options: CallOptions,
  done: (error: StreamEnd | undefined, response?: Response) => void,
): { cancel(): void } {
  let response: Response | undefined;
  let finished = false;
  const finish = (error: StreamEnd | undefined) => {
    if (finished) return;
    finished = true;
    timer.cancel();
    if (error) done(error);
    else done(undefined, response);
  };
  const stream = openStream(transport, address, method, options.traffic ?? 'control', {
    message: (message) => {
      response = message;
    },
    closed: (end) => {
      if (end.kind !== 'ok') finish(end);
      else if (response === undefined) finish({ kind: 'failed', message: `${method.path} ended without a response` });
      else finish(undefined);
    },
  });
  const timer = runAfter(options, options.timeoutMs, () => {
    stream.cancel();
    finish({ kind: 'unavailable', message: `no response from ${address} within ${options.timeoutMs} ms` });
  });
  stream.send(request);
  stream.end();
  return { cancel: () => stream.cancel() };
}
