import type { NodeId } from '@moldau/core';
import { metadataRecord } from '@moldau/kafka-protocol';
import { type ClusterImage, changeGoals, hasDroppedBrokerRole, isDrained } from '@moldau/metadata';
import type { Outcome } from '../decision.ts';
import type { ClusterNodes } from './cluster-nodes.ts';

/** The nodes that run as controllers only, and are still registered as brokers without any replica. */
export function emptyFormerBrokers(image: ClusterImage): NodeId[] {
  return [...image.controllers.keys()].filter(
    (id) => hasDroppedBrokerRole(image, id) && image.loadOf(id).replicas === 0,
  );
}

/** Unregisters one of them as a broker (O1). It keeps its vote, and may take the role again. */
export function unregisterFormerBroker(nodes: ClusterNodes): Outcome | undefined {
  const { image } = nodes;
  const id = emptyFormerBrokers(image).find((id) => nodes.hasDroppedBrokerRole(id));
  if (id === undefined) return undefined;
  const undrained = isDrained(image, id) ? [changeGoals(image, id, { drained: false })] : [];
  const record = metadataRecord('UnregisterBrokerRecord', { brokerId: id, brokerEpoch: image.brokers.get(id)!.epoch });
  const message = 'broker unregistered: the node runs without the broker role, and has no replicas';
  return {
    records: [...undrained, record],
    reports: [{ type: 'report', level: 'info', message, fields: { node: id } }],
  };
}
