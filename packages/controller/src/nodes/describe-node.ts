import type { NodeId } from '@moldau/core';
import { goalsOf, isLeaderlessOn, isSuperseded, mayReceiveReplicas } from '@moldau/metadata';
import { messages } from '@moldau/rpc';
import type { ClusterNodes } from './cluster-nodes.ts';

/** The state of a node, without its decommission and restart safety, and without what only the node itself knows. */
export function describeNode(nodes: ClusterNodes, id: NodeId): messages.client.NodeState {
  const { image } = nodes;
  const [broker, controller] = [nodes.brokerOf(id), image.controllers.get(id)];
  const { maintenance, drained, supersededDirectoryIds } = goalsOf(image, id);
  return messages.client.NodeState.create({
    id,
    peerAddress: nodes.peerAddressOf(id) ?? '',
    rack: broker?.rack ?? controller?.rack ?? '',
    roles: [...(broker ? ['broker'] : []), ...(controller || nodes.isVoter(id) ? ['controller'] : [])],
    quorumRole: quorumRoleOf(nodes, id),
    state: stateOf(nodes, id),
    hasDroppedBrokerRole: nodes.hasDroppedBrokerRole(id),
    hasSupersededDirectory: supersededDirectoryIds.some((directoryId) => isSuperseded(image, id, directoryId)),
    incarnationId: nodes.incarnationOf(id) ?? '',
    replicas: image.loadOf(id).replicas,
    leaders: [...image.partitionsOn(id)].filter(({ leader }) => leader === id).length,
    offlineReplicas: [...image.partitionsOn(id)].filter(({ offline }) => offline.includes(id)).length,
    leaderlessPartitions: [...image.partitionsOn(id)].filter((partition) => isLeaderlessOn(partition, id)).length,
    cordoned: !mayReceiveReplicas(image, id),
    drained,
    maintenance: maintenance && {
      granted: maintenance.granted,
      isForRestart: maintenance.restartOf !== undefined,
      hasHandedOver: nodes.hasHandedOver(id),
      expiresAtMs: maintenance.expiresAt,
    },
    uptimeMs: -1,
    diskTotalBytes: -1,
    diskUsableBytes: -1,
  });
}

function quorumRoleOf(nodes: ClusterNodes, id: NodeId): string {
  if (nodes.quorum.leader === id) return 'leader';
  if (nodes.isVoter(id)) return 'voter';
  return nodes.image.controllers.has(id) ? 'standby' : 'observer';
}

function stateOf(nodes: ClusterNodes, id: NodeId): string {
  const broker = nodes.brokerOf(id);
  if (!nodes.isMember(id) && goalsOf(nodes.image, id).bannedDirectoryIds.length > 0) return 'decommissioned';
  if (!nodes.isRunning(id)) return 'down';
  if (broker?.shuttingDown) return 'shutting-down';
  return nodes.hasCaughtUp(id) ? 'active' : 'catching-up';
}
