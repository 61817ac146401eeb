import type { ClientConfiguration } from '@moldau/core';
import type { messages } from '@moldau/rpc';

/** The client id for requests that quotas apply to. Undefined if `client.id` is empty. */
export function clientName({ 'client.id': id }: ClientConfiguration): messages.client.ClientName | undefined {
  return id ? { id } : undefined;
}
