import { counted, type NodeId } from '@moldau/core';
import { effectiveMinInsyncReplicas, type PartitionRegistration } from '@moldau/metadata';
import { isReassigning, targetReplicas } from '../partitions/reassignment.ts';
import type { ClusterNodes } from './cluster-nodes.ts';
import { nodeList, partitionList } from './node-sentences.ts';

export interface RestartSafety {
  /** Why the node must not stop now. Stopping is safe if there are none. */
  readonly blockers: string[];
  /** What every restart of the node interrupts, so that waiting would not help. */
  readonly warnings: string[];
}

/** Whether a node holds a grant. Such a node counts as down, although it may still be running. */
export type IsGranted = (id: NodeId) => boolean;

/** Checks that the quorum keeps a majority and every partition its minimum ISR if this node stops too (O10). */
export function restartSafety(nodes: ClusterNodes, id: NodeId, isGranted: IsGranted): RestartSafety {
  const safety: RestartSafety = { blockers: [], warnings: [] };
  checkQuorum(nodes, id, isGranted, safety);
  checkPartitions(nodes, id, isGranted, safety);
  return safety;
}

function checkQuorum(nodes: ClusterNodes, id: NodeId, isGranted: IsGranted, safety: RestartSafety): void {
  if (!nodes.isVoter(id)) return;
  const { voters } = nodes.quorum;
  const others = voters.filter((voter) => voter.id !== id);
  const missing = others.filter((voter) => isGranted(voter.id) || !nodes.isCaughtUpVoter(voter)).map(({ id }) => id);
  const majority = Math.floor(voters.length / 2) + 1;
  if (others.length - missing.length >= majority) return;
  if (missing.length > 0)
    safety.blockers.push(`the metadata quorum would lose its majority: ${causes(nodes, missing, isGranted)}`);
  else
    safety.warnings.push(
      `the metadata quorum has only ${counted(voters.length, 'voter')}, so it stops while node ${id} is down`,
    );
}

function checkPartitions(nodes: ClusterNodes, id: NodeId, isGranted: IsGranted, safety: RestartSafety): void {
  const { image } = nodes;
  const blocked: PartitionRegistration[] = [];
  const neverSafe: PartitionRegistration[] = [];
  const awaited = new Set<NodeId>();
  for (const partition of image.partitionsOn(id)) {
    const { replicas, isr, adding, topicId } = partition;
    const rivals = rivalsAfterMove(nodes, partition, id, isGranted);
    if (rivals.length > 0) blocked.push(partition);
    for (const other of rivals) awaited.add(other);
    if (rivals.length > 0 || !isr.includes(id)) continue;
    const stays = (other: NodeId) => other !== id && isr.includes(other) && !isGranted(other);
    const minimum = effectiveMinInsyncReplicas(image, image.topics.get(topicId)!.name, partition);
    if (isr.filter(stays).length >= minimum) continue;
    const missing = replicas.filter((other) => other !== id && !adding.includes(other) && !stays(other));
    (missing.length === 0 ? neverSafe : blocked).push(partition);
    for (const other of missing) awaited.add(other);
  }
  if (blocked.length > 0)
    safety.blockers.push(
      `${partitionList(image, blocked)} would fall below min.insync.replicas: ${causes(nodes, [...awaited], isGranted)}`,
    );
  if (neverSafe.length > 0)
    safety.warnings.push(
      `writes to ${partitionList(image, neverSafe)} stop while node ${id} is down: the replication factor does not exceed min.insync.replicas`,
    );
}

/**
 * The granted nodes without which the target of a reassignment cannot spare this one. The reassignment may complete
 * while they all still run, and then drops replicas that the present ISR has.
 */
function rivalsAfterMove(
  nodes: ClusterNodes,
  partition: PartitionRegistration,
  id: NodeId,
  isGranted: IsGranted,
): NodeId[] {
  if (!isReassigning(partition) || !nodes.isActiveBroker(id)) return [];
  const { image } = nodes;
  const replicas = targetReplicas(partition);
  if (!replicas.includes(id)) return [];
  const granted = replicas.filter((other) => other !== id && isGranted(other) && nodes.isActiveBroker(other));
  const topic = image.topics.get(partition.topicId)!.name;
  const minimum = effectiveMinInsyncReplicas(image, topic, { replicas, adding: [] });
  return replicas.length - 1 - granted.length < minimum ? granted : [];
}

function causes(nodes: ClusterNodes, ids: readonly NodeId[], isGranted: IsGranted): string {
  const causeOf = (id: NodeId) => {
    if (isGranted(id)) return 'in maintenance or restarting';
    return nodes.isRunning(id) ? 'not in sync' : 'down';
  };
  return [...Map.groupBy(ids, causeOf)]
    .map(([cause, group]) => `${nodeList(group)} ${group.length === 1 ? 'is' : 'are'} ${cause}`)
    .join(', and ');
}
