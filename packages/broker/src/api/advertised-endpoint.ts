import type { BrokerRegistration } from '@moldau/metadata';
import type { Requester } from '../requests/requester.ts';

export interface AdvertisedEndpoint {
  readonly host: string;
  readonly port: number;
}

/**
 * Returns a broker's endpoint on the client's listener. If it was registered without a host (unset or a wildcard), the
 * host by which the client reached this node is used.
 */
export function advertisedEndpoint(
  broker: BrokerRegistration,
  requester: Pick<Requester, 'listener' | 'localAddress'>,
): AdvertisedEndpoint | undefined {
  const endpoint = broker.endpoints.find(({ name }) => name === requester.listener);
  if (endpoint === undefined) return undefined;
  return { host: endpoint.host || hostOf(requester.localAddress), port: endpoint.port };
}

/** For example, returns `::1` for `[::1]:9092`. */
function hostOf(address: string): string {
  return address.slice(0, address.lastIndexOf(':')).replace(/^\[(.*)\]$/, '$1');
}
