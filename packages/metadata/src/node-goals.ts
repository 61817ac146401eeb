import { type NodeId, type Offset, type Timestamp, type TopicId, type Uuid, ZERO_UUID } from '@moldau/core';
import { type MetadataRecordOf, metadataRecord } from '@moldau/kafka-protocol';

type GoalsEntry = MetadataRecordOf<'NoOpRecord'>['nodeGoals'][number];

/** A request for maintenance, which becomes a grant when stopping the node is safe (O10). */
export interface Maintenance {
  readonly granted: boolean;
  /** The end of the metadata log when the request was made. The controller grants requests in this order. */
  readonly requestedAt: Offset;
  /** How long the request waits, and then how long the grant lasts. */
  readonly durationMs: number;
  /** By the wall clock of the controller that wrote it. */
  readonly expiresAt: Timestamp;
  /** If set, the grant is for a restart of this incarnation, and ends when a later one has caught up. */
  readonly restartOf: Uuid | undefined;
}

const voterGoals = [undefined, 'voter', 'not-a-voter'] as const;

/** What operators want of the node with this id. It is immutable. */
export interface NodeGoals {
  readonly id: NodeId;
  /** A decommission is under way. It binds the id, whatever directory the node has (O3). */
  readonly decommissioning: boolean;
  /**
   * An operator accepted the loss of the records that only this node has. The consent is given for a node that is down,
   * and the image withdraws it when that node registers or is unfenced (O2).
   */
  readonly dataLossAccepted: boolean;
  /** The partitions that the operator was shown, by topic. The consent covers no others (O2). */
  readonly acceptedLosses: ReadonlyMap<TopicId, readonly number[]>;
  /** The directories with which this id was decommissioned. They can neither register nor vote (O3). */
  readonly bannedDirectoryIds: readonly Uuid[];
  /** The directories that lost their registration during the decommission. Its end bans them too (O3). */
  readonly formerDirectoryIds: readonly Uuid[];
  /** The directories whose place another one has taken, oldest first. They return only with an operator's consent (R38). */
  readonly supersededDirectoryIds: readonly Uuid[];
  readonly maintenance: Maintenance | undefined;
  /** `reassign drain` emptied the broker, so the balancer moves nothing to it (O7). */
  readonly drained: boolean;
  /** The goal that AddRaftVoter or RemoveRaftVoter wrote. Without one, the controller decides whether the node votes. */
  readonly voterGoal: (typeof voterGoals)[number];
}

export function noGoals(id: NodeId): NodeGoals {
  return {
    id,
    decommissioning: false,
    dataLossAccepted: false,
    acceptedLosses: new Map(),
    bannedDirectoryIds: [],
    formerDirectoryIds: [],
    supersededDirectoryIds: [],
    maintenance: undefined,
    drained: false,
    voterGoal: undefined,
  };
}

/** False for goals that equal `noGoals`, which the image does not store. */
export function hasAnyGoal(goals: NodeGoals): boolean {
  const { decommissioning, bannedDirectoryIds, supersededDirectoryIds, maintenance, drained, voterGoal } = goals;
  const excludesDirectories = bannedDirectoryIds.length + supersededDirectoryIds.length > 0;
  return decommissioning || drained || excludesDirectories || (maintenance ?? voterGoal) !== undefined;
}

/** The record that replaces all goals of one node. All but the superseded directories need `operations.version` 1. */
export function goalsToRecord(goals: NodeGoals): MetadataRecordOf<'NoOpRecord'> {
  const { id, maintenance, voterGoal, ...others } = goals;
  const entry = {
    nodeId: id,
    ...others,
    acceptedLosses: Array.from(goals.acceptedLosses, ([topicId, partitions]) => ({ topicId, partitions })),
    maintenance: maintenance === undefined ? [] : [{ ...maintenance, restartOf: maintenance.restartOf ?? ZERO_UUID }],
    voterGoal: voterGoals.indexOf(voterGoal),
  };
  return metadataRecord('NoOpRecord', { nodeGoals: [entry] });
}

export function goalsFromRecord(entry: GoalsEntry): NodeGoals {
  const [maintenance] = entry.maintenance;
  return {
    id: entry.nodeId as NodeId,
    decommissioning: entry.decommissioning,
    dataLossAccepted: entry.dataLossAccepted,
    acceptedLosses: new Map(entry.acceptedLosses.map(({ topicId, partitions }) => [topicId as TopicId, partitions])),
    bannedDirectoryIds: entry.bannedDirectoryIds,
    formerDirectoryIds: entry.formerDirectoryIds,
    supersededDirectoryIds: entry.supersededDirectoryIds,
    maintenance: maintenance && {
      granted: maintenance.granted,
      requestedAt: maintenance.requestedAt as Offset,
      durationMs: maintenance.durationMs,
      expiresAt: maintenance.expiresAt as Timestamp,
      restartOf: maintenance.restartOf === ZERO_UUID ? undefined : maintenance.restartOf,
    },
    drained: entry.drained,
    voterGoal: voterGoals[entry.voterGoal],
  };
}
