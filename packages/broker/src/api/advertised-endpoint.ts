import type { BrokerRegistration } from '@moldau/metadata';
import type { Requester } from '../requests/requester.ts';

export interface AdvertisedEndpoint {
  readonly host: string;
  readonly port: number;
}

/**
 * Where a client reaches a broker: its endpoint of the same listener. One registered without a
 * host (nothing was set, or a wildcard) is told under the host by which the client reached us.
 */
export function advertisedEndpoint(
  broker: BrokerRegistration,
  requester: Pick<Requester, 'listener' | 'localAddress'>,
): AdvertisedEndpoint | undefined {
  const endpoint = broker.endpoints.find(({ name }) => name === requester.listener);
  if (endpoint === undefined) return undefined;
  return { host: endpoint.host || hostOf(requester.localAddress), port: endpoint.port };
}

/** `::1` of `[::1]:9092` */
function hostOf(address: string): string {
  return address.slice(0, address.lastIndexOf(':')).replace(/^\[(.*)\]$/, '$1');
}
