import type { ClientConfiguration } from '@moldau/core';
import type { messages } from '@moldau/rpc';

/** For the requests that quotas count. A client without an id says nothing. */
export function clientName({ 'client.id': id }: ClientConfiguration): messages.client.ClientName | undefined {
  return id ? { id } : undefined;
}
