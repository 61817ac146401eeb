import { Errors, type NodeId } from '@moldau/core';
import { metadataRecord } from '@moldau/kafka-protocol';
import type { ClusterImage } from '@moldau/metadata';
import { messages } from '@moldau/rpc';
import { type Decision, respond } from './decision.ts';

const Response = messages.peer.AllocateProducerIdsResponse;
const BLOCK = 1_000;

/**
 * Allocates the next block of producer ids. The block is committed before use, so no id is issued twice (I6, KIP-98).
 */
export function allocateProducerIds(
  { brokerId, brokerEpoch }: messages.peer.AllocateProducerIdsRequest,
  image: ClusterImage,
): Decision<messages.peer.AllocateProducerIdsResponse> {
  if (image.brokers.get(brokerId as NodeId)?.epoch !== brokerEpoch)
    return respond(Response.create({ error: Errors.STALE_BROKER_EPOCH }));
  const first = image.nextProducerId;
  if (first + BLOCK > Number.MAX_SAFE_INTEGER) return respond(Response.create({ error: Errors.UNKNOWN_SERVER_ERROR }));
  const record = metadataRecord('ProducerIdsRecord', { brokerId, brokerEpoch, nextProducerId: first + BLOCK });
  return respond(Response.create({ first, count: BLOCK }), { records: [record], reports: [] });
}
