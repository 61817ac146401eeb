import { invalidCall } from '@moldau/core';
import type { Method, Sendable } from '@moldau/rpc';
import type { AnyBroker, BrokerCallOptions } from './any-broker.ts';

export interface BrokerCallResult<Response> {
  readonly response: Response;
  /** An earlier attempt was interrupted, and may have taken effect. */
  readonly repeated: boolean;
}

/**
 * `AnyBroker.call` as a promise. It rejects with a MoldauError, also when the client closes, or with the signal's
 * reason.
 */
export function callBroker<Request, Response>(
  brokers: AnyBroker,
  method: Method<Request, Response>,
  request: Sendable<Request>,
  { signal, ...options }: BrokerCallOptions<Response> & { readonly signal?: AbortSignal | undefined },
): Promise<BrokerCallResult<Response>> {
  return new Promise((resolve, reject) => {
    checkEncodable(method, request);
    const signals = signal === undefined ? [brokers.closing] : [brokers.closing, signal];
    for (const each of signals) each.throwIfAborted();
    const removeListeners = () => {
      for (const each of signals) each.removeEventListener('abort', abort);
    };
    const abort = () => {
      removeListeners();
      call.cancel();
      reject(signals.find(({ aborted }) => aborted)?.reason);
    };
    const call = brokers.call(method, request, options, (error, response, repeated) => {
      removeListeners();
      if (error === undefined) resolve({ response: response as Response, repeated });
      else reject(error);
    });
    for (const each of signals) each.addEventListener('abort', abort);
  });
}

/**
 * Throws if a number does not fit its field. This runs before a stream is opened, so nothing needs to be cleaned up.
 */
function checkEncodable<Request>({ path, request: codec }: Method<Request, unknown>, request: Sendable<Request>): void {
  try {
    codec.encode(request);
  } catch (cause) {
    throw invalidCall(`cannot send the request ${path.replace(/.*\//, '')} (${(cause as Error).message})`, { cause });
  }
}
