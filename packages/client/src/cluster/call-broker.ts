import { invalidCall } from '@moldau/core';
import type { Method, Sendable } from '@moldau/rpc';
import type { AnyBroker, BrokerCallOptions } from './any-broker.ts';

export interface BrokerCallResult<Response> {
  readonly response: Response;
  /** An earlier attempt broke off, and may have done what was asked. */
  readonly repeated: boolean;
}

/** A call of any broker as a promise; rejects with a MoldauError, also when the client is closed, or as the signal says. */
export function callBroker<Request, Response>(
  brokers: AnyBroker,
  method: Method<Request, Response>,
  request: Sendable<Request>,
  { signal, ...options }: BrokerCallOptions<Response> & { readonly signal?: AbortSignal | undefined },
): Promise<BrokerCallResult<Response>> {
  return new Promise((resolve, reject) => {
    refuseUnsendable(method, request);
    const signals = signal === undefined ? [brokers.closing] : [brokers.closing, signal];
    for (const one of signals) one.throwIfAborted();
    const deafen = () => {
      for (const one of signals) one.removeEventListener('abort', abort);
    };
    const abort = () => {
      deafen();
      call.cancel();
      reject(signals.find(({ aborted }) => aborted)?.reason);
    };
    const call = brokers.call(method, request, options, (error, response, repeated) => {
      deafen();
      if (error === undefined) resolve({ response: response as Response, repeated });
      else reject(error);
    });
    for (const one of signals) one.addEventListener('abort', abort);
  });
}

/** Throws for a number too wide for its field, before anything is opened that would have to be closed again. */
function refuseUnsendable<Request>(
  { path, request: codec }: Method<Request, unknown>,
  request: Sendable<Request>,
): void {
  try {
    codec.encode(request);
  } catch (cause) {
    throw invalidCall(`${path.replace(/.*\//, '')} (${(cause as Error).message})`, { cause });
  }
}
