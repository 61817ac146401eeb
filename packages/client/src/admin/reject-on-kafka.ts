import type { Method, Sendable } from '@moldau/rpc';
import type { AdminParts } from './admin-parts.ts';
import { sendRequest } from './send-request.ts';

/**
 * Throws UNSUPPORTED_VERSION on a client of Kafka. It is for calls that would otherwise change something, or return a
 * partial result, before they reach a method that only Moldau serves. The transport rejects that method without a
 * request, and names the alternative.
 */
export async function rejectOnKafka<Request>(parts: AdminParts, method: Method<Request, unknown>): Promise<void> {
  await sendRequest(parts, method, method.request.decode(Buffer.alloc(0)) as Sendable<Request>, {});
}
