import { counted, NO_LEADER, type NodeId } from '@moldau/core';
import {
  type ClusterImage,
  goalsOf,
  isDataLossAccepted,
  isDecommissioning,
  isDrained,
  mayReceiveReplicas,
  type PartitionRegistration,
} from '@moldau/metadata';
import type { ClusterNodes } from './cluster-nodes.ts';
import { type BrokerStates, isRunning, losesRecords } from './last-copies.ts';
import { nodeList, partitionList } from './node-sentences.ts';

/** The nodes that are being decommissioned, and those of `ids`. */
export function leavingNodes(image: ClusterImage, ids: readonly NodeId[] = []): Set<NodeId> {
  return new Set([...ids, ...[...image.nodeGoals.keys()].filter((id) => isDecommissioning(image, id))]);
}

/** Why the remaining brokers cannot take over the replicas of `ids`, or undefined if they can. */
export function brokerShortage(
  nodes: ClusterNodes,
  ids: readonly NodeId[],
  leaving: ReadonlySet<NodeId>,
): string | undefined {
  const { image } = nodes;
  if (!ids.some((id) => image.brokers.has(id) || image.loadOf(id).replicas > 0)) return undefined;
  const remaining = [...image.brokers.keys()].filter((id) => !leaving.has(id));
  if (remaining.length === 0) return 'no broker would remain; add a broker first';
  const targets = remaining.filter(
    (id) => nodes.isActiveBroker(id) && mayReceiveReplicas(image, id) && !isDrained(image, id),
  );
  const factorOf = ({ replicas, removing }: PartitionRegistration) => replicas.length - removing.length;
  // A replica that is down does not count, because a move completes only when its whole target is in sync (P23).
  // A partition without a leader waits for such a replica anyway, which `leaderlessProblem` reports.
  const storeless = targets.filter((id) => !image.brokers.get(id)!.hasObjectStore);
  const unfitFor = ({ topicId }: PartitionRegistration) => (image.remote.topics.has(topicId) ? storeless : []);
  const hostsOf = (partition: PartitionRegistration) => {
    const { replicas, leader } = partition;
    const staying = replicas.filter((id) => !leaving.has(id) && (leader === NO_LEADER || nodes.isActiveBroker(id)));
    return new Set([...targets.filter((id) => !unfitFor(partition).includes(id)), ...staying]).size;
  };
  // An earlier decommission may rely on one of these nodes as its target, so its partitions count too.
  const partitions = new Set([...leaving].flatMap((id) => [...image.partitionsOn(id)]));
  const short = [...partitions].filter((partition) => factorOf(partition) > hostsOf(partition));
  if (short.length === 0) return undefined;
  const unusable = remaining.filter((id) => !targets.includes(id));
  const noteOn = (why: string, ids: readonly NodeId[]) => (ids.length === 0 ? '' : ` (${why}: ${nodeList(ids)})`);
  const note =
    noteOn('down, cordoned or drained', unusable) + noteOn('without remote.log.storage.url', unfitFor(short[0]!));
  return (
    `too few brokers would remain for ${partitionList(image, short)}: replication factor ${factorOf(short[0]!)} exceeds ` +
    `the ${counted(hostsOf(short[0]!), 'usable broker')}${note}; add a broker, or lower the factor with moldau reassign topic`
  );
}

/** Why the metadata quorum cannot spare `ids`, or undefined if it can. `size` is the number of voters wanted. */
export function voterShortage(
  nodes: ClusterNodes,
  ids: readonly NodeId[],
  leaving: ReadonlySet<NodeId>,
  size: number,
): string | undefined {
  const { image, voterIds } = nodes;
  // A standby counts too, because it may be the successor on which an earlier decommission relies.
  const affectsQuorum = voterIds.some((id) => leaving.has(id));
  if (!affectsQuorum || !ids.some((id) => nodes.isVoter(id) || image.controllers.has(id))) return undefined;
  const standbys = [...image.controllers.values()].filter(({ id, autoJoin }) => {
    const { voterGoal } = goalsOf(image, id);
    return nodes.isRunning(id) && (voterGoal === undefined ? autoJoin : voterGoal === 'voter');
  });
  const remaining = [...new Set([...voterIds, ...standbys.map(({ id }) => id)])].filter((id) => !leaving.has(id));
  if (remaining.length === 0)
    return 'no voter would remain in the metadata quorum; first start another controller with moldau server --join';
  if (remaining.length >= 3 || voterIds.length < 3 || size < 3) return undefined;
  return `only ${nodeList(remaining)} would remain for the metadata quorum, but controller.quorum.size is ${size}; first start another controller with moldau server --join, or set controller.quorum.size to 1`;
}

/** The partitions that may lose records if this node, and the other leaving nodes that are down, never return (O2). */
export function lastCopiesOn(nodes: ClusterNodes, id: NodeId, leaving: ReadonlySet<NodeId>): PartitionRegistration[] {
  const { image } = nodes;
  const brokers: BrokerStates = {
    isUp: (other) => nodes.isActiveBroker(other),
    isRegistered: (other) => image.brokers.has(other),
  };
  return [...image.partitionsOn(id)].filter(
    (state) => !isRunning(state, id, brokers) && losesRecords(state, (other) => leaving.has(other), brokers),
  );
}

/** Why replicas of the node cannot move although it may not have their last copy, or undefined. */
export function leaderlessProblem(nodes: ClusterNodes, id: NodeId): string | undefined {
  const { image } = nodes;
  const isAwaited = (other: NodeId) => !nodes.isRunning(other) && !isDataLossAccepted(image, other);
  const stuck = [...image.partitionsOn(id)].filter(
    ({ leader, replicas }) => leader === NO_LEADER && replicas.some(isAwaited),
  );
  if (stuck.length === 0) return undefined;
  const awaited = stuck.flatMap(({ replicas }) => replicas.filter(isAwaited));
  return `${partitionList(image, stuck)} cannot move without a leader; start ${nodeList(awaited)}`;
}

export function lastCopyProblem(image: ClusterImage, id: NodeId, partitions: readonly PartitionRegistration[]): string {
  return `node ${id} is down and may have the last complete copy of ${partitionList(image, partitions)}; start it again, or give up those records with --accept-data-loss`;
}
