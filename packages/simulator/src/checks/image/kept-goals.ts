import type { NodeId } from '@moldau/core';
import {
  type ClusterImage,
  effectiveMinInsyncReplicas,
  type ImageDelta,
  isBanned,
  isInMaintenance,
  mayReceiveReplicas,
} from '@moldau/metadata';
import type { ImageCheck } from './image-check.ts';

/**
 * O1, O3, O10: a cordoned broker gets no new replica. A decommission ends only when no partition names the node and it
 * no longer votes, and its directory never registers again. A grant leaves every partition and the quorum writable.
 */
export class KeptGoals implements ImageCheck {
  readonly name = 'O1 O3 O10 node goals are kept';
  compared = 0;
  /** The state before the delta. */
  #cordoned = new Set<NodeId>();
  #granted = new Set<NodeId>();
  #voters: ClusterImage['voters'];

  changed(image: ClusterImage, delta: ImageDelta): string | undefined {
    this.compared++;
    const wasCordoned = this.#cordoned;
    const wasGranted = this.#granted;
    // Only a recovery replaces all voters at once. Its next batch must lift a ban of the new one.
    const isRecovery = image.voters?.every(({ id }) => this.#voters?.every((voter) => voter.id !== id)) === true;
    this.#voters = image.voters;
    this.#cordoned = new Set([...image.brokers.keys()].filter((id) => !mayReceiveReplicas(image, id)));
    this.#granted = new Set([...image.nodeGoals.keys()].filter((id) => isInMaintenance(image, id)));
    return (
      replicaOnCordoned(delta, this.#cordoned.intersection(wasCordoned)) ??
      (isRecovery ? undefined : bannedInUse(image)) ??
      [...this.#granted.difference(wasGranted)].map((id) => unsafeGrant(image, id, this.#granted)).find(Boolean)
    );
  }
}

function replicaOnCordoned(delta: ImageDelta, cordoned: ReadonlySet<NodeId>): string | undefined {
  for (const { before, after } of delta.partitions()) {
    const added = after?.replicas.find((id) => cordoned.has(id) && !before?.replicas.includes(id));
    if (added !== undefined) return `the cordoned broker ${added} got a replica: ${JSON.stringify(after)}`;
  }
  return undefined;
}

function bannedInUse(image: ClusterImage): string | undefined {
  for (const { id, bannedDirectoryIds } of image.nodeGoals.values()) {
    if (bannedDirectoryIds.length === 0) continue;
    const broker = image.brokers.get(id);
    if (broker?.directoryIds.some((directoryId) => isBanned(image, id, directoryId)))
      return `broker ${id} is registered with a banned directory`;
    if (image.voters?.some((voter) => voter.id === id && isBanned(image, id, voter.directoryId)))
      return `node ${id} votes with a banned directory`;
    if (broker === undefined && image.loadOf(id).replicas > 0)
      return `the decommissioned node ${id} still has replicas`;
  }
  return undefined;
}

function unsafeGrant(image: ClusterImage, id: NodeId, granted: ReadonlySet<NodeId>): string | undefined {
  for (const partition of image.partitionsOn(id)) {
    const { topicId, isr, replicas, adding, removing } = partition;
    const minimum = effectiveMinInsyncReplicas(image, image.topics.get(topicId)!.name, partition);
    const canBeSafe = replicas.length - Math.max(adding.length, removing.length) > minimum;
    if (canBeSafe && isr.includes(id) && isr.filter((each) => !granted.has(each)).length < minimum)
      return `node ${id} may stop, with ${[...granted]} granted, although it is needed in ${JSON.stringify(partition)}`;
  }
  const voters = image.voters?.map((voter) => voter.id) ?? [];
  const isNeeded = voters.length >= 3 && voters.filter((each) => !granted.has(each)).length <= voters.length / 2;
  return voters.includes(id) && isNeeded ? `nodes ${[...granted]} may stop, of the voters ${voters}` : undefined;
}
