import { isLoopback, type NodeId, splitAddress } from '@moldau/core';
import type { BrokerRegistration, ClusterImage } from '@moldau/metadata';
import type { Requester } from '../requests/requester.ts';

export interface AdvertisedEndpoint {
  readonly host: string;
  readonly port: number;
}

/**
 * Returns a broker's endpoint on the client's listener. If it was registered without a host (unset or a wildcard), the
 * host by which the client reached this node is used. Another broker with the same port as this one must be on another
 * machine, so it gets the host that it advertises to other nodes.
 */
export function advertisedEndpoint(
  broker: BrokerRegistration,
  requester: Pick<Requester, 'listener' | 'localAddress'>,
  { image, nodeId }: { readonly image: Pick<ClusterImage, 'brokers'>; readonly nodeId: NodeId },
): AdvertisedEndpoint | undefined {
  const endpoint = endpointOf(broker, requester.listener);
  if (endpoint === undefined) return undefined;
  const { host, port } = endpoint;
  if (host !== '') return { host, port };
  const isElsewhere = broker.id !== nodeId && endpointOf(image.brokers.get(nodeId), requester.listener)?.port === port;
  const peerHost = isElsewhere ? endpointOf(broker, 'PEER')?.host : undefined;
  return { host: peerHost && !isLoopback(peerHost) ? peerHost : splitAddress(requester.localAddress).host, port };
}

function endpointOf(broker: BrokerRegistration | undefined, listener: string): AdvertisedEndpoint | undefined {
  return broker?.endpoints.find(({ name }) => name === listener);
}
