import { NO_LEADER, type NodeId, type PartitionEpoch, type TopicId } from '@moldau/core';
import type { ClusterImage, PartitionRegistration } from '@moldau/metadata';
import type { DirectorySet, MissingReplicas, OfflineReplica, ReplicaOrigin } from '@moldau/storage';
import type { ReplicaLogs } from './replica-log.ts';

/**
 * Follows the replicas whose log directory has failed through the metadata. The controller marks such a replica as
 * offline, and removes the mark when the broker may create it again (O11, O12).
 */
export class OfflineReplicas {
  /** The replicas that were lost at startup, and are not created again yet. They count as empty. */
  readonly missing: MissingReplicas | undefined;
  readonly #directories: DirectorySet | undefined;
  readonly #image: ClusterImage;
  readonly #nodeId: NodeId;
  /** The last partition epoch in which each replica had the mark. */
  readonly #markedAt = new WeakMap<OfflineReplica, PartitionEpoch>();
  /** The last state in which the balancer has let this broker create an offline replica again. */
  #released: PartitionRegistration | undefined;

  /** A broker with one log directory has no `directories`, and never has an offline replica. */
  constructor(logs: Pick<ReplicaLogs, 'directories' | 'missing'>, image: ClusterImage, nodeId: NodeId) {
    this.missing = logs.missing;
    this.#directories = logs.directories;
    this.#image = image;
    this.#nodeId = nodeId;
  }

  get all(): OfflineReplica[] {
    return [...(this.#directories?.offline ?? [])];
  }

  /** The offline replicas of this broker that the metadata does not show as offline. */
  get unmarked(): OfflineReplica[] {
    return this.all.filter(({ topicId, partition }) => {
      const state = this.#image.partition(topicId, partition);
      return state?.replicas.includes(this.#nodeId) && !state.offline.includes(this.#nodeId);
    });
  }

  /**
   * Whether the replica stays offline in this state of its partition. Otherwise the caller may create it. An empty
   * replica in the ISR or ELR could be elected, so this does not rely on the controller alone.
   */
  staysOffline(registration: PartitionRegistration): boolean {
    const { topicId, partition, partitionEpoch, offline, leader, isr, elr } = registration;
    if (this.missing?.has(topicId, partition)) {
      // Without a leader there is nothing to copy, and the old disk or the corrupt files may have the only copy.
      if (leader === NO_LEADER) {
        this.missing.reportLeaderless(topicId, partition);
        return true;
      }
      this.missing.discard(topicId, partition);
    }
    const replica = this.#directories?.offline.get(topicId, partition);
    if (replica === undefined) return false;
    const markedAt = this.#markedAt.get(replica);
    if (offline.includes(this.#nodeId)) {
      this.#markedAt.set(replica, Math.max(markedAt ?? 0, partitionEpoch) as PartitionEpoch);
      return true;
    }
    const isReleased = markedAt !== undefined && partitionEpoch > markedAt && leader !== NO_LEADER;
    if (!isReleased || isr.includes(this.#nodeId) || elr.includes(this.#nodeId)) return true;
    this.discard(topicId, partition);
    this.#released = registration;
    return false;
  }

  /** Why the caller creates the replica, after `staysOffline` has allowed that. */
  originOf(registration: PartitionRegistration): ReplicaOrigin {
    if (registration === this.#released) return 'balancer';
    if (!registration.adding.includes(this.#nodeId)) return 'new';
    return registration.moveReason === 'none' ? 'reassignment' : 'balancer';
  }

  discard(topicId: TopicId, partition: number): void {
    this.#directories?.discard(topicId, partition);
  }
}
