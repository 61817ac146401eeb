import { Errors, type NodeId, OWN_PRODUCER_IDS_FROM, type Uuid } from '@moldau/core';
import { metadataRecord } from '@moldau/kafka-protocol';
import type { ClusterImage } from '@moldau/metadata';
import { crc32c } from '@moldau/records';
import { messages } from '@moldau/rpc';
import { type Decision, respond } from './decision.ts';

const Response = messages.peer.AllocateProducerIdsResponse;
const BLOCK = 1_000;
/** Spreads the first ids of clusters over 2^44, which stays below the ids that follow a recovery (R33). */
const IDS_PER_CHECKSUM = 2 ** 12;

/**
 * Allocates the next block of producer ids. The block is committed before use, so no id is issued twice (I6, KIP-98).
 * The cluster id determines the first one. A producer keeps its id when its bootstrap name moves to this cluster, and if
 * another producer had the same id, the batches of one would pass for duplicates of the other's.
 */
export function allocateProducerIds(
  { brokerId, brokerEpoch }: messages.peer.AllocateProducerIdsRequest,
  image: ClusterImage,
  clusterId: Uuid,
): Decision<messages.peer.AllocateProducerIdsResponse> {
  if (image.brokers.get(brokerId as NodeId)?.epoch !== brokerEpoch)
    return respond(Response.create({ error: Errors.STALE_BROKER_EPOCH }));
  const lowest = OWN_PRODUCER_IDS_FROM + (crc32c(Buffer.from(clusterId)) >>> 0) * IDS_PER_CHECKSUM;
  const first = Math.max(image.nextProducerId, lowest);
  if (first + BLOCK > Number.MAX_SAFE_INTEGER) return respond(Response.create({ error: Errors.UNKNOWN_SERVER_ERROR }));
  const record = metadataRecord('ProducerIdsRecord', { brokerId, brokerEpoch, nextProducerId: first + BLOCK });
  return respond(Response.create({ first, count: BLOCK }), { records: [record], reports: [] });
}
