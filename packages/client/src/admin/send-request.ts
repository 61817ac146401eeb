import { uuidToBytes } from '@moldau/core';
import type { Method, messages, Sendable } from '@moldau/rpc';
import { type BrokerCallResult, callBroker } from '../cluster/call-broker.ts';
import type { AdminParts } from './admin-parts.ts';

interface RequestOptions {
  readonly timeoutMs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  /** The broker that must handle the request. By default any broker may. */
  readonly address?: string | undefined;
}

/** Sends an admin request, and retries it until the timeout while `isRetriable` returns true for the response. */
export function sendRequest<Request, Response>(
  parts: AdminParts,
  method: Method<Request, Response>,
  request: Sendable<Request>,
  { timeoutMs = parts.timeoutMs, signal, address }: RequestOptions,
  isRetriable: (response: Response) => boolean = () => false,
): Promise<BrokerCallResult<Response>> {
  return callBroker(parts.brokers, method, request, {
    timeoutMs,
    signal,
    again: isRetriable,
    ...(address && { address, retriesCancelled: true }),
  });
}

/** Adds a new request id to a change. The controller then makes it only once, whichever brokers receive its retries. */
export function withRequestId<Request extends object>(
  { ports }: AdminParts,
  request: Request,
): Request & { readonly requestId: messages.client.RequestId } {
  return { ...request, requestId: { id: uuidToBytes(ports.random.uuid()) } };
}
