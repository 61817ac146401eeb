import { NO_LEADER, type NodeId } from '@moldau/core';
import type { ClusterImage, MoveReason, PartitionRegistration } from '@moldau/metadata';
import { type PlacedPartition, ReplicaPlacement, type Steps } from '@moldau/placement';
import { isReassigning, targetReplicas } from '../partitions/reassignment.ts';
import { validateRemainingReplicas } from '../partitions/reassignment-control.ts';
import type { WantedHandovers } from '../partitions/wanted-handovers.ts';
import type { Conditions } from './conditions.ts';
import type { CopyProgress } from './copy-progress.ts';
import { MoveGuards } from './move-guards.ts';
import type { Sizes } from './size-reports.ts';
import { WaitList } from './wait-list.ts';

/** A partition as one round found it, and the replicas that the round wants for it. */
export interface PlannedPartition extends PlacedPartition {
  readonly state: PartitionRegistration;
  /** Why `replicas` differ from the original ones, or `none`. */
  reason: MoveReason;
}

const reasonsOfMode: Readonly<Record<Conditions['settings']['mode'], readonly MoveReason[]>> = {
  off: ['decommission'],
  heal: ['decommission', 'lost', 'replication-factor', 'rack'],
  full: ['decommission', 'lost', 'replication-factor', 'rack', 'disk', 'replica-count'],
};

/** The working state of one round. Reassignments in progress and planned moves count as done (O5). */
export class Plan {
  readonly conditions: Conditions;
  readonly sizes: Sizes;
  readonly placement: ReplicaPlacement<PlannedPartition>;
  readonly guards: MoveGuards;
  readonly waits = new WaitList();
  readonly partitions: PlannedPartition[] = [];
  /** The partitions that the balancer was moving when the round began. */
  readonly moving: PlannedPartition[] = [];
  readonly withOfflineReplicas: PlannedPartition[] = [];
  /** The partitions for which this round has chosen replicas, most urgent first. */
  readonly planned: PlannedPartition[] = [];
  /** The bytes that each reporting broker will use when all reassignments in progress have completed. */
  readonly projectedBytes = new Map<number, number>();
  readonly handovers: Pick<WantedHandovers, 'isStuck'>;
  pinnedPartitions = 0;
  readonly #image: ClusterImage;
  /** The targets of the balancer's moves that cannot finish their copies. */
  readonly #failing = new Map<PartitionRegistration, NodeId[]>();

  constructor(
    image: ClusterImage,
    conditions: Conditions,
    sizes: Sizes,
    progress: CopyProgress,
    handovers: Plan['handovers'],
  ) {
    this.handovers = handovers;
    this.#image = image;
    this.conditions = conditions;
    this.sizes = sizes;
    this.guards = new MoveGuards(image, conditions, sizes, progress);
    const brokers = [...conditions.brokers.values()];
    this.placement = new ReplicaPlacement<PlannedPartition>(
      brokers.map(({ id, rack, isEligible }) => ({ id, rack, isEligible, elsewhere: 0 })),
      [],
      {
        canHost: (id, { state }) => this.guards.canHost(id, state),
        isLastResort: (id, { state }) => this.guards.isLastResort(id, state),
      },
    );
    for (const [id, { usedBytes, replicaBytes }] of sizes.brokers) {
      // A broker of unknown size can be chosen, but `guards.holdOf` keeps the move from starting.
      const freeBytes = sizes.freeBytes(id, conditions.settings.diskMaxPercent);
      if (freeBytes === undefined) continue;
      this.placement.freeBytes.set(id, freeBytes);
      this.placement.replicaBytesMax.set(id, sizes.nextMoveBytes(id, conditions.settings.diskMaxPercent));
      this.projectedBytes.set(id, usedBytes - replicaBytes);
    }
  }

  /** Reads all partitions. The image may change meanwhile, so a decision must check each `state` again (O9). */
  *readPartitions(): Steps {
    for (const { name, partitions } of this.#image.topics.values())
      for (const state of partitions) {
        this.#include(name, state);
        yield state.replicas.length;
      }
  }

  allows(reason: MoveReason): boolean {
    return reasonsOfMode[this.conditions.settings.mode].includes(reason);
  }

  add(partition: PlannedPartition, reason: MoveReason): void {
    partition.reason = reason;
    this.planned.push(partition);
  }

  /** Whether priorities 2 to 5 may change the partition: it has a leader, is not pinned, and does not move (O7). */
  isFree({ state, reason }: PlannedPartition): boolean {
    return reason === 'none' && !state.pinned && state.leader !== NO_LEADER && !isReassigning(state);
  }

  /** Whether a replica may be exchanged. With one out of sync, that could not complete (P23). */
  isMovable(partition: PlannedPartition): boolean {
    return this.isFree(partition) && partition.state.isr.length === partition.state.replicas.length;
  }

  /** Whether enough copies remain without these replicas, which a reassignment in progress has added (O2). */
  mayDrop(state: PartitionRegistration, added: readonly number[]): boolean {
    if (added.length === 0) return true;
    if (!this.#image.topics.has(state.topicId)) return false;
    // An ELR member is one of too few copies. Only a lost one goes, or the ISR could never reach its minimum again.
    const isSpare = (id: NodeId) => this.conditions.isLost(id) && state.isr.length > 1;
    if (state.elr.some((id) => added.includes(id) && !isSpare(id))) return false;
    const replicas = state.replicas.filter((id) => !added.includes(id));
    return validateRemainingReplicas(state, { ...state, replicas }, this.#image) === undefined;
  }

  /** The replicas of a partition whose planned move must wait. Only the copies that cannot finish end meanwhile. */
  heldReplicas(state: PartitionRegistration): NodeId[] {
    return this.#without(state, this.#failing.get(state) ?? []);
  }

  #include(topic: string, state: PartitionRegistration): void {
    const { partition: index, moveReason: reason } = state;
    const bytes = this.sizes.ofPartition(state);
    const failing = this.guards.failingCopies(state);
    if (failing.length > 0 && reason !== 'none') this.#failing.set(state, failing);
    const replicas = reason === 'none' ? targetReplicas(state) : this.#withoutUnfitTargets(state);
    const partition = { topic, partition: index, replicas, bytes, state, reason };
    this.partitions.push(partition);
    this.placement.include(partition);
    if (reason !== 'none') this.moving.push(partition);
    else if (failing.length > 0) this.#reportStalledReassignment(partition, failing);
    if (state.offline.length > 0) this.withOfflineReplicas.push(partition);
    if (state.pinned) this.pinnedPartitions++;
    const { freeBytes } = this.placement;
    for (const id of replicas) {
      const [free, present] = [freeBytes.get(id), this.sizes.ofReplica(id, state)];
      if (free === undefined) continue;
      const missing = Math.max(0, (bytes ?? 0) - present);
      freeBytes.set(id, free - missing);
      this.projectedBytes.set(id, this.projectedBytes.get(id)! + present + missing);
      if (missing > 0 && this.#wasCopying(id, state, present)) this.guards.expectBytes(id, missing);
    }
  }

  /** Whether the broker's last report lacks a part of a copy. Replicas that are in sync differ in size for other reasons. */
  #wasCopying(id: number, state: PartitionRegistration, reportedBytes: number): boolean {
    if (state.offline.includes(id as NodeId)) return false;
    return reportedBytes === 0 || this.sizes.diskOfCopy(id, state) !== undefined;
  }

  /** The balancer leaves an operator's reassignment alone, so a decommission that depends on it waits too. */
  #reportStalledReassignment(partition: PlannedPartition, awaited: readonly NodeId[]): void {
    const brokers = partition.state.removing.filter((id) => this.conditions.is(id, 'isDecommissioning'));
    if (brokers.length > 0)
      this.waits.add(partition, { reason: 'decommission', brokers, cause: 'reassignment', awaited });
  }

  /**
   * The target of a move, in which each replica that it can no longer add gives way to one that it was removing. The
   * priorities then choose again (O8).
   */
  #withoutUnfitTargets(state: PartitionRegistration): NodeId[] {
    const { conditions } = this;
    const isAllowed = this.allows(state.moveReason);
    const unfit = state.adding.filter(
      (id) => !isAllowed || conditions.isLost(id) || conditions.is(id, 'isUnfitTarget'),
    );
    const failing = this.#failing.get(state) ?? [];
    const dropped = [...new Set([...unfit, ...failing])];
    return this.#without(state, this.mayDrop(state, dropped) ? dropped : failing);
  }

  #without(state: PartitionRegistration, unfit: readonly NodeId[]): NodeId[] {
    // Without a leader, even an unfinished copy may be all that is left.
    if (state.leader === NO_LEADER || !this.mayDrop(state, unfit)) return targetReplicas(state);
    const removing = [...state.removing];
    return targetReplicas(state).flatMap((id) => (unfit.includes(id) ? removing.splice(0, 1) : id));
  }
}
