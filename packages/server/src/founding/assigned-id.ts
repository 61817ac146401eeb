import { Errors, type NodeId, type Ports, sleep, TemporaryStartFailure, type Uuid } from '@moldau/core';
import { call, type messages, methods } from '@moldau/rpc';
import { nameSeeds, type RespondingSeed } from './founding-view.ts';
import type { CallPorts } from './seed-poller.ts';

const TIMEOUT_MS = 5000;
const RETRY_MS = 200;
/** The controller learns of a node's upgrade only when that node registers again, or fetches as a voter. */
const UPGRADE_WAIT_MS = 15_000;

/**
 * Requests a node id from the leader, which assigns one for each directory id. Resolves to undefined after a pause if the
 * request fails, because another node may lead by now.
 */
export async function requestNodeId(
  leader: RespondingSeed,
  directoryId: Uuid,
  ports: CallPorts & Pick<Ports, 'logger'>,
): Promise<NodeId | undefined> {
  const { transport, clock, timers, logger } = ports;
  const request = { clusterId: leader.state.clusterId, directoryId };
  const options = { timeoutMs: TIMEOUT_MS, clock, timers };
  const deadline = clock.now() + UPGRADE_WAIT_MS;
  for (let attempt = 1; ; attempt++) {
    const response = await new Promise<messages.peer.AssignNodeIdResponse | undefined>((resolve) =>
      call(transport, leader.address, methods.Controller.AssignNodeId, request, options, (_, result) =>
        resolve(result),
      ),
    );
    if (response?.error === Errors.NONE) return response.nodeId as NodeId;
    if (!response?.message) break;
    const reason = `${nameSeeds([leader])} cannot assign a node id: ${response.message}`;
    if (response.error !== Errors.UNSUPPORTED_VERSION || clock.now() >= deadline)
      throw new TemporaryStartFailure(reason, 'then start this node again, or set node.id');
    if (attempt === 1) logger.warn(`${reason}; this node retries for ${UPGRADE_WAIT_MS / 1000} s`);
    await sleep(ports, RETRY_MS);
  }
  await sleep(ports, RETRY_MS);
  return undefined;
}
