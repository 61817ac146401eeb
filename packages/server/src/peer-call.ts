import type { Ports, StreamEnd } from '@moldau/core';
import { call, type Method, type Sendable } from '@moldau/rpc';

export type CallPorts = Pick<Ports, 'transport' | 'clock' | 'timers'>;

/** Calls a unary method of another node. It resolves to the response or the error, and never rejects. */
export function callPeer<Request, Response>(
  { transport, clock, timers }: CallPorts,
  address: string,
  method: Method<Request, Response>,
  request: Sendable<Request>,
  timeoutMs: number,
): Promise<{ readonly error: StreamEnd | undefined; readonly response: Response | undefined }> {
  return new Promise((resolve) => {
    call(transport, address, method, request, { timeoutMs, clock, timers }, (error, response) =>
      resolve({ error, response }),
    );
  });
}
