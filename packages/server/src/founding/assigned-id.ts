import { Errors, type NodeId, sleep, TemporaryStartFailure, type Uuid } from '@moldau/core';
import { call, type messages, methods } from '@moldau/rpc';
import { nameSeeds, type RespondingSeed } from './founding-view.ts';
import type { CallPorts } from './seed-poller.ts';

const TIMEOUT_MS = 5000;
const RETRY_MS = 200;

/**
 * Requests a node id from the leader, which assigns one for each directory id. Resolves to undefined after a pause if the
 * request fails, because another node may lead by now.
 */
export async function requestNodeId(
  leader: RespondingSeed,
  directoryId: Uuid,
  ports: CallPorts,
): Promise<NodeId | undefined> {
  const { transport, clock, timers } = ports;
  const request = { clusterId: leader.state.clusterId, directoryId };
  const options = { timeoutMs: TIMEOUT_MS, clock, timers };
  const response = await new Promise<messages.peer.AssignNodeIdResponse | undefined>((resolve) =>
    call(transport, leader.address, methods.Controller.AssignNodeId, request, options, (_, result) => resolve(result)),
  );
  if (response?.error === Errors.NONE) return response.nodeId as NodeId;
  if (response?.message)
    throw new TemporaryStartFailure(
      `${nameSeeds([leader])} cannot assign a node id: ${response.message}`,
      'then start this node again, or set node.id',
    );
  await sleep(ports, RETRY_MS);
  return undefined;
}
