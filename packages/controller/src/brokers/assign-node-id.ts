import { Errors, INT32_MAX, maxOf, type NodeId, type Uuid, ZERO_UUID } from '@moldau/core';
import { type ClusterImage, usedNodeIdRecord } from '@moldau/metadata';
import { messages } from '@moldau/rpc';
import type { FeatureGate } from '../configuration/feature-gate.ts';
import { type Decision, respond } from '../decision.ts';

const Response = messages.peer.AssignNodeIdResponse;

interface AssigningCluster {
  readonly clusterId: Uuid;
  readonly image: ClusterImage;
  readonly gate: FeatureGate;
  /** The ids of the voters, which the image does not name while they are static. */
  readonly voters: readonly number[];
}

/** Assigns a joining node an id above all that were ever used. A directory that repeats the request gets the same id. */
export function assignNodeId(
  request: messages.peer.AssignNodeIdRequest,
  { clusterId, image, gate, voters }: AssigningCluster,
): Decision<messages.peer.AssignNodeIdResponse> {
  const directoryId = request.directoryId as Uuid;
  if (request.clusterId !== clusterId) return respond(Response.create({ error: Errors.INCONSISTENT_CLUSTER_ID }));
  if (!/^[\w-]{21}[AQgw]$/.test(directoryId) || directoryId === ZERO_UUID)
    return respond(Response.create({ error: Errors.INVALID_REQUEST, message: 'the directory id is invalid' }));
  for (const [nodeId, assignedTo] of image.usedNodeIds)
    if (assignedTo === directoryId) return respond(Response.create({ nodeId }));
  const message = gate.unsupportedReason();
  if (message !== undefined) return respond(Response.create({ error: Errors.UNSUPPORTED_VERSION, message }));
  const known = [image.brokers, image.controllers, image.nodeGoals, image.usedNodeIds].flatMap((ids) => [
    ...ids.keys(),
  ]);
  const nodeId = (maxOf([...known, ...voters], 0) + 1) as NodeId;
  if (nodeId > INT32_MAX)
    return respond(Response.create({ error: Errors.INVALID_REQUEST, message: `node id ${INT32_MAX} is in use` }));
  return respond(Response.create({ nodeId }), gate.outcome([usedNodeIdRecord(nodeId, directoryId)]));
}
