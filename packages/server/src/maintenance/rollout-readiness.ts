import { NO_LEADER, type NodeId, type Uuid } from '@moldau/core';
import { type ClusterImage, hasDroppedBrokerRole, isLeaderlessOn } from '@moldau/metadata';

/**
 * Decides when a rollout may continue with the next node. The result never reverts, because a probe that followed the
 * health of the cluster would take every node out of service when one fails.
 */
export class RolloutReadiness {
  readonly #image: ClusterImage;
  readonly #key: { readonly nodeId: NodeId; readonly directoryId: Uuid };
  /** The size of the quorum when it last had this node's id with another directory. */
  #votersBeforeReplacement = 0;
  #hasCaughtUp = false;

  constructor(image: ClusterImage, key: { readonly nodeId: NodeId; readonly directoryId: Uuid }) {
    this.#image = image;
    this.#key = key;
  }

  /** Call it after each change of the image, because the old key is removed before the new one is added. */
  observe(): void {
    if (this.#hasStaleKey()) this.#votersBeforeReplacement = this.#image.voters!.length;
  }

  /** What this node still lacks, or undefined. `isCurrent` says that it is ready and its image is up to date. */
  obstacle(isCurrent: boolean): string | undefined {
    if (this.#hasCaughtUp) return undefined;
    if (!isCurrent) return 'the node is starting';
    const obstacle = this.#missingReplicas() ?? this.#missingLeaders() ?? this.#missingVote();
    this.#hasCaughtUp = obstacle === undefined;
    return obstacle;
  }

  #missingReplicas(): string | undefined {
    const { nodeId } = this.#key;
    if (hasDroppedBrokerRole(this.#image, nodeId)) return undefined;
    const partitions = [...this.#image.partitionsOn(nodeId)];
    // A rollout that went on could take the same directory from every node, and with it all copies of a partition.
    const offline = partitions.filter((partition) => partition.offline.includes(nodeId));
    if (offline.length > 0)
      return `${offline.length} of the node's partitions are in an offline log directory; see moldau logdirs`;
    // The target of a move does not count, because the partition does not rely on it yet.
    const behind = partitions.filter(
      ({ leader, isr, adding }) => leader !== NO_LEADER && ![...isr, ...adding].includes(nodeId),
    );
    return behind.length === 0 ? undefined : `the node is not yet in the ISR of ${behind.length} of its partitions`;
  }

  /** An earlier start may have caused it. That counts too, or a second restart would let the rollout continue. */
  #missingLeaders(): string | undefined {
    const { nodeId } = this.#key;
    const { length } = [...this.#image.partitionsOn(nodeId)].filter((partition) => isLeaderlessOn(partition, nodeId));
    return length === 0 ? undefined : `${length} of the node's partitions have no leader; see moldau doctor`;
  }

  #missingVote(): string | undefined {
    const { voters = [], controllers } = this.#image;
    const isShort = voters.length < this.#votersBeforeReplacement && !voters.some(({ id }) => id === this.#key.nodeId);
    const willBeAdded = isShort && controllers.get(this.#key.nodeId)?.autoJoin;
    return this.#hasStaleKey() || willBeAdded ? 'the node does not yet vote with its new directory' : undefined;
  }

  #hasStaleKey(): boolean {
    const { nodeId, directoryId } = this.#key;
    return this.#image.voters?.some((voter) => voter.id === nodeId && voter.directoryId !== directoryId) ?? false;
  }
}
