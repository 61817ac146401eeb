import type { NodeId, Uuid } from '@moldau/core';
import { listOf } from '@moldau/core';
import type { MetadataRecord } from '@moldau/kafka-protocol';
import type { ClusterImage } from './cluster-image.ts';
import { ResourceType } from './configuration-image.ts';
import { CORDONED_LOG_DIRS, isCordonedPath } from './cordoned-log-dirs.ts';
import { hasOperations } from './features.ts';
import { goalsToRecord, type NodeGoals, noGoals } from './node-goals.ts';

/** A node without a persistent disk has a new directory at each start, so the list needs a limit. */
const SUPERSEDED_MAX = 32;

export function goalsOf(image: ClusterImage, id: NodeId): NodeGoals {
  return image.nodeGoals.get(id) ?? noGoals(id);
}

/** The record that changes some goals of a node and keeps the others. A decision may hold only one for each node. */
export function changeGoals(image: ClusterImage, id: NodeId, change: Partial<Omit<NodeGoals, 'id'>>): MetadataRecord {
  return goalsToRecord({ ...goalsOf(image, id), ...change });
}

export function isDecommissioning(image: ClusterImage, id: NodeId): boolean {
  return image.nodeGoals.get(id)?.decommissioning ?? false;
}

/** Whether the node was decommissioned with this directory (O3). */
export function isBanned(image: ClusterImage, id: NodeId, directoryId: Uuid): boolean {
  return image.nodeGoals.get(id)?.bannedDirectoryIds.includes(directoryId) ?? false;
}

/** Whether another directory has taken this one's place as that node (R38). */
export function isSuperseded(image: ClusterImage, id: NodeId, directoryId: Uuid): boolean {
  // During an upgrade, a controller of version 0.1.0 registers a superseded directory and leaves its mark.
  if (image.brokers.get(id)?.directoryIds.includes(directoryId)) return false;
  return image.nodeGoals.get(id)?.supersededDirectoryIds.includes(directoryId) ?? false;
}

/** The record that supersedes these directories, if there are any. It belongs to the registration of their successor. */
export function supersede(image: ClusterImage, id: NodeId, directoryIds: readonly Uuid[]): MetadataRecord[] {
  if (directoryIds.length === 0) return [];
  const all = new Set([...goalsOf(image, id).supersededDirectoryIds, ...directoryIds]);
  return [changeGoals(image, id, { supersededDirectoryIds: [...all].slice(-SUPERSEDED_MAX) })];
}

/** The advice for an operator about a superseded directory. At the address of its successor, no other node runs. */
export function supersededAdvice(id: number, isAtSameAddress = false): string {
  const command = `moldau node recommission ${id} --superseded (with --as-node FILE if no broker serves clients)`;
  return isAtSameAddress
    ? `the node last ran with another directory, as after a start with an unmounted disk; to use this one again, run: ${command}`
    : `if its data is not needed, stop it; to go back to it, stop the other node ${id} and run: ${command}`;
}

/** Whether the node holds a grant, and so may stop at any moment. A request that still waits is no grant (O10). */
export function isInMaintenance(image: ClusterImage, id: NodeId): boolean {
  return image.nodeGoals.get(id)?.maintenance?.granted ?? false;
}

/** Whether the balancer must move nothing to the broker. New topics may still be placed on it (O7). */
export function isDrained(image: ClusterImage, id: NodeId): boolean {
  return image.nodeGoals.get(id)?.drained ?? false;
}

/** Whether the last copies on this node may be given up: it has been down ever since an operator consented (O2). */
export function isDataLossAccepted(image: ClusterImage, id: NodeId): boolean {
  return isDecommissioning(image, id) && goalsOf(image, id).dataLossAccepted;
}

/** Why the broker must get no new replicas, with the way to change that, or undefined if it may get them (O1). */
export function cordonReason(image: ClusterImage, id: NodeId): string | undefined {
  if (isDecommissioning(image, id))
    return `broker ${id} is being decommissioned; to keep it, run: moldau node recommission ${id}`;
  if (!hasOperations(image)) return undefined;
  const setting = image.configs.of(ResourceType.BROKER, String(id)).get(CORDONED_LOG_DIRS);
  if (setting === undefined ? !image.brokers.get(id)?.cordoned : setting === '') return undefined;
  // A broker with one log directory registers no paths, and any value cordons it.
  const { logDirs = [] } = image.brokers.get(id) ?? {};
  if (setting !== undefined && logDirs.some((path) => !isCordonedPath(listOf(setting), path))) return undefined;
  return `broker ${id} is cordoned; to give it new replicas, remove its setting ${CORDONED_LOG_DIRS}`;
}

/** False for a cordoned broker. Whether the broker is registered or fenced is a separate matter. */
export function mayReceiveReplicas(image: ClusterImage, id: NodeId): boolean {
  return cordonReason(image, id) === undefined;
}

/** Whether the node leads a partition, or the quorum, only if no other node can. */
export function avoidsLeadership(image: ClusterImage, id: NodeId): boolean {
  return isDecommissioning(image, id) || isInMaintenance(image, id);
}
