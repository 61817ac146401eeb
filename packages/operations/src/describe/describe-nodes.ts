import type { Cluster, NodeDescription } from '@moldau/client';
import type { NodeRow, Nodes } from '../shapes/index.ts';

/** Lists all nodes with their goals. Throws a MoldauError. */
export async function describeNodes(cluster: Cluster): Promise<Nodes> {
  const { clusterId, nodes, voterChangeWaitsFor } = await cluster.admin.describeNodes({ details: true });
  return { clusterId, nodes: nodes.map(nodeRow), voterChangeWaitsFor: voterChangeWaitsFor || null };
}

/** The sentence about a change of the voters that cannot proceed, if there is one. */
export function voterNotes({ voterChangeWaitsFor }: Pick<Nodes, 'voterChangeWaitsFor'>): string[] {
  return voterChangeWaitsFor ? [`a change of the voters waits: ${voterChangeWaitsFor}`] : [];
}

/** The sentence about a node that has replicas but no longer the broker role. */
export function roleNotes({ id, hasDroppedBrokerRole }: NodeRow | NodeDescription): string[] {
  if (!hasDroppedBrokerRole) return [];
  return [
    `node ${id} runs without the broker role, so its broker counts as lost until its replicas have moved; see moldau balance, or add the role to process.roles again`,
  ];
}

function nodeRow(node: NodeDescription): NodeRow {
  const { id, roles, quorumRole, state, replicas, leaders, maintenance, restart } = node;
  const { diskTotalBytes: totalBytes, diskUsableBytes: usableBytes } = node;
  const usedPercent = Math.round(100 * (1 - usableBytes / totalBytes));
  return {
    id,
    address: node.peerAddress || null,
    rack: node.rack || null,
    roles,
    quorumRole,
    state,
    ...(node.hasDroppedBrokerRole && { hasDroppedBrokerRole: true }),
    goals: goalsOf(node),
    version: node.version || null,
    replicas,
    leaders,
    disk: totalBytes > 0 ? { totalBytes, usableBytes, usedPercent } : null,
    decommission: node.decommission ?? null,
    maintenance: maintenance
      ? { granted: maintenance.granted, isForRestart: maintenance.isForRestart, expiresAtMs: maintenance.expiresAtMs }
      : null,
    restart: { isSafe: restart.blockers.length === 0, ...restart },
  };
}

/** The sentences that explain a node's row: what its decommission waits for, and why a restart is not safe. */
export function nodeNotes(node: NodeRow): string[] {
  const { id, decommission, restart } = node;
  return [
    ...roleNotes(node),
    ...(decommission ? [`node ${id} is being decommissioned: ${decommission.waitsFor}`] : []),
    ...restart.blockers.map((blocker) => `node ${id} must not stop now: ${blocker}`),
    ...restart.warnings.map((warning) => `warning: ${warning}`),
  ];
}

function goalsOf({ decommission, maintenance, cordoned, drained }: NodeDescription): string[] {
  const goals: string[] = [];
  if (decommission !== undefined) goals.push('decommissioning');
  else if (cordoned) goals.push('cordoned');
  if (drained) goals.push('drained');
  if (maintenance?.isForRestart) goals.push(maintenance.granted ? 'restarting' : 'waiting to restart');
  else if (maintenance) goals.push(maintenance.granted ? 'in maintenance' : 'waiting for maintenance');
  return goals;
}
