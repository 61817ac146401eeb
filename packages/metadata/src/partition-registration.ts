import {
  type LeaderEpoch,
  NO_LEADER,
  type NodeId,
  type PartitionEpoch,
  type TopicId,
  type Uuid,
  ZERO_UUID,
} from '@moldau/core';
import type { MetadataRecordOf } from '@moldau/kafka-protocol';
import { internedNodes } from './interned-nodes.ts';
import { type MirrorPartition, mirrorPartitionFromRecord, mirrorPartitionToRecord } from './mirror-partition.ts';

type PartitionRecord = MetadataRecordOf<'PartitionRecord'>;
type PartitionChangeRecord = MetadataRecordOf<'PartitionChangeRecord'>;

/** The position of a reason is its code in the metadata log. */
const moveReasons = ['none', 'decommission', 'lost', 'replication-factor', 'rack', 'disk', 'replica-count'] as const;
export type MoveReason = (typeof moveReasons)[number];

/** A partition's state in the metadata log. It is immutable, so a listener may keep the previous one. */
export interface PartitionRegistration {
  readonly topicId: TopicId;
  readonly partition: number;
  /** In assignment order; the first is the preferred leader. */
  readonly replicas: readonly NodeId[];
  /** The in-sync replicas. Each belongs to the current incarnation of an unfenced broker. */
  readonly isr: readonly NodeId[];
  /**
   * Eligible leader replicas. They left an ISR that was below its minimum, so they have all committed records
   * (KIP-966).
   */
  readonly elr: readonly NodeId[];
  /**
   * Former ISR or ELR members that lost their data while the ISR was below its minimum. Only an unclean election can
   * choose one.
   */
  readonly lastKnownElr: readonly NodeId[];
  /** Members of `elr` whose broker restarted after an unclean shutdown. They may lack flushed records (P14). */
  readonly inDoubt: readonly NodeId[];
  /** Replicas whose log directory has failed. They are in no ISR, and no election chooses one (O11). */
  readonly offline: readonly NodeId[];
  /** NO_LEADER when there is none. */
  readonly leader: NodeId;
  /** `recovering` after an unclean election, until the leader reports that it has recovered (KIP-704). */
  readonly leaderRecoveryState: 'recovered' | 'recovering';
  readonly leaderEpoch: LeaderEpoch;
  /** Increases with every change, including a change of leader. */
  readonly partitionEpoch: PartitionEpoch;
  readonly adding: readonly NodeId[];
  readonly removing: readonly NodeId[];
  /** An operator chose the replicas, so the balancer replaces only lost and decommissioned ones (O7). */
  readonly pinned: boolean;
  /** Why the balancer started the reassignment in progress. It is `none` without one, and for an operator's. */
  readonly moveReason: MoveReason;
  /** Only a partition that is or was mirrored has it. */
  readonly mirror?: MirrorPartition;
}

/** The fields that a change may set. Setting the leader, even to the same one, starts a new leader epoch. */
export type PartitionChange = Partial<
  Omit<PartitionRegistration, 'topicId' | 'partition' | 'leaderEpoch' | 'partitionEpoch'>
>;

/** The value of `PartitionChangeRecord.leader` that leaves the leader unchanged. */
const NO_LEADER_CHANGE = -2;

export function changePartition(previous: PartitionRegistration, change: PartitionChange): PartitionRegistration {
  const startsEpoch = change.leader !== undefined;
  return {
    ...previous,
    ...change,
    leaderEpoch: (previous.leaderEpoch + (startsEpoch ? 1 : 0)) as LeaderEpoch,
    partitionEpoch: (previous.partitionEpoch + 1) as PartitionEpoch,
  };
}

/**
 * Whether the partition has no leader, although this broker was among the last that had all its records. Whatever keeps
 * such a replica from leading, the broker has not recovered. Any other replica can only wait for these.
 */
export function isLeaderlessOn({ leader, elr, lastKnownElr }: PartitionRegistration, id: NodeId): boolean {
  return leader === NO_LEADER && (elr.includes(id) || lastKnownElr.includes(id));
}

export function partitionFromRecord(record: PartitionRecord): PartitionRegistration {
  return {
    topicId: record.topicId as TopicId,
    partition: record.partitionId,
    replicas: internedNodes(record.replicas),
    isr: internedNodes(record.isr),
    elr: internedNodes(record.eligibleLeaderReplicas ?? []),
    lastKnownElr: internedNodes(record.lastKnownElr ?? []),
    inDoubt: internedNodes(record.inDoubt ?? []),
    offline: internedNodes(record.offline),
    leader: record.leader as NodeId,
    leaderRecoveryState: record.leaderRecoveryState === 1 ? 'recovering' : 'recovered',
    leaderEpoch: record.leaderEpoch as LeaderEpoch,
    partitionEpoch: record.partitionEpoch as PartitionEpoch,
    adding: internedNodes(record.addingReplicas),
    removing: internedNodes(record.removingReplicas),
    pinned: record.pinned,
    moveReason: moveReasons[record.moveReason] ?? 'none',
    ...(record.mirror && { mirror: mirrorPartitionFromRecord(record.mirror) }),
  };
}

/** The record reuses the registration's arrays to save memory: one request may create ten thousand partitions. */
export function partitionToRecord(partition: PartitionRegistration): PartitionRecord {
  const unlessEmpty = (nodes: readonly NodeId[]) => (nodes.length === 0 ? null : nodes);
  return {
    type: 'PartitionRecord',
    topicId: partition.topicId,
    partitionId: partition.partition,
    replicas: partition.replicas,
    isr: partition.isr,
    eligibleLeaderReplicas: unlessEmpty(partition.elr),
    lastKnownElr: unlessEmpty(partition.lastKnownElr),
    inDoubt: partition.inDoubt,
    offline: partition.offline,
    leader: partition.leader,
    leaderRecoveryState: partition.leaderRecoveryState === 'recovering' ? 1 : 0,
    leaderEpoch: partition.leaderEpoch,
    partitionEpoch: partition.partitionEpoch,
    addingReplicas: partition.adding,
    removingReplicas: partition.removing,
    pinned: partition.pinned,
    moveReason: moveReasons.indexOf(partition.moveReason),
    mirror: mirrorPartitionToRecord(partition.mirror),
    directories: unassigned(partition.replicas),
  };
}

/** Kafka's "unassigned" directory id for each replica, since only its broker knows where it is. The lists are cached. */
function unassigned({ length }: readonly NodeId[]): readonly Uuid[] {
  UNASSIGNED[length] ??= new Array(length).fill(ZERO_UUID);
  return UNASSIGNED[length];
}
const UNASSIGNED: Uuid[][] = [];

export function changeFromRecord(record: PartitionChangeRecord): PartitionChange {
  return {
    ...(record.replicas && { replicas: internedNodes(record.replicas) }),
    ...(record.isr && { isr: internedNodes(record.isr) }),
    ...(record.eligibleLeaderReplicas && { elr: internedNodes(record.eligibleLeaderReplicas) }),
    ...(record.lastKnownElr && { lastKnownElr: internedNodes(record.lastKnownElr) }),
    ...(record.inDoubt && { inDoubt: internedNodes(record.inDoubt) }),
    ...(record.offline && { offline: internedNodes(record.offline) }),
    ...(record.leader !== NO_LEADER_CHANGE && { leader: record.leader as NodeId }),
    ...(record.leaderRecoveryState === 0 && { leaderRecoveryState: 'recovered' }),
    ...(record.leaderRecoveryState === 1 && { leaderRecoveryState: 'recovering' }),
    ...(record.addingReplicas && { adding: internedNodes(record.addingReplicas) }),
    ...(record.removingReplicas && { removing: internedNodes(record.removingReplicas) }),
    ...(record.pinned >= 0 && { pinned: record.pinned === 1 }),
    ...(record.moveReason >= 0 && { moveReason: moveReasons[record.moveReason] ?? 'none' }),
    ...(record.mirror && { mirror: mirrorPartitionFromRecord(record.mirror) }),
  };
}

export function changeToRecord(
  { topicId, partition }: Pick<PartitionRegistration, 'topicId' | 'partition'>,
  change: PartitionChange,
): PartitionChangeRecord {
  const list = (nodes: readonly NodeId[] | undefined) => (nodes === undefined ? null : [...nodes]);
  return {
    type: 'PartitionChangeRecord',
    topicId,
    partitionId: partition,
    replicas: list(change.replicas),
    isr: list(change.isr),
    eligibleLeaderReplicas: list(change.elr),
    lastKnownElr: list(change.lastKnownElr),
    inDoubt: list(change.inDoubt),
    offline: list(change.offline),
    leader: change.leader ?? NO_LEADER_CHANGE,
    leaderRecoveryState:
      change.leaderRecoveryState === undefined ? -1 : change.leaderRecoveryState === 'recovering' ? 1 : 0,
    addingReplicas: list(change.adding),
    removingReplicas: list(change.removing),
    pinned: change.pinned === undefined ? -1 : Number(change.pinned),
    moveReason: change.moveReason === undefined ? -1 : moveReasons.indexOf(change.moveReason),
    mirror: mirrorPartitionToRecord(change.mirror),
    directories: change.replicas === undefined ? null : unassigned(change.replicas),
  };
}
