import { type LeaderEpoch, NO_LEADER, type NodeId, type PartitionEpoch, type Uuid } from '@moldau/core';
import { type MetadataRecord, metadataRecord } from '@moldau/kafka-protocol';
import {
  brokerToRecord,
  type ClusterImage,
  changeGoals,
  goalsOf,
  hasOperations,
  isBanned,
  isSuperseded,
  OPERATIONS_VERSION,
  type PartitionRegistration,
  partitionToRecord,
  recoveryRecord,
  remoteDeletionRecord,
} from '@moldau/metadata';
import { levelRecord } from '../configuration/feature-gate.ts';
import type { Outcome, Report } from '../decision.ts';
import { type SurvivingPartition, type SurvivorCopies, survivingPartitions } from './surviving-copies.ts';

/** What the chosen node stored at the commit point of a recovery. */
export interface RecoveryPlan {
  readonly quorumId: string;
  /** The wall-clock time of the commit point. */
  readonly time: number;
  readonly chosen: number;
  readonly lost: readonly number[];
  readonly survivors: readonly SurvivorCopies[];
  /** Set if the survivors are copies for a restore drill, beside which the original may still run. */
  readonly isDrill?: boolean;
}

const PRODUCER_IDS_SKIPPED = 1_000_000;
const EPOCHS_SKIPPED = 1_000;
/** 2025-01-01. The seconds since then are the lowest epoch after a recovery. */
const CLOCK_ORIGIN = 1_735_689_600_000;
/** Half the range of an epoch, or 34 years. A clock that is far ahead must not use up the rest. */
const CLOCK_SECONDS_MAX = 2 ** 30;
const PRODUCER_IDS_PER_SECOND = 1_000_000;

/**
 * The first decision after a recovery. The lost nodes may have committed records that no survivor has, and clients may
 * have seen them. So it moves epochs and producer ids far ahead (R33), fences all brokers, and lets only the longest
 * surviving log of each partition lead (R34). Returns undefined if there is no plan, or it has been carried out.
 */
export function recoveryOutcome(image: ClusterImage, plan: RecoveryPlan | undefined): Outcome | undefined {
  if (plan === undefined || image.recovery?.quorumId === plan.quorumId) return undefined;
  // A fixed skip alone would give the same numbers again if the same backups were restored twice.
  const seconds = Math.min(CLOCK_SECONDS_MAX, Math.floor((plan.time - CLOCK_ORIGIN) / 1000));
  const nextProducerId = Math.max(image.nextProducerId + PRODUCER_IDS_SKIPPED, seconds * PRODUCER_IDS_PER_SECOND);
  const partitions = [...survivingPartitions(image, plan.survivors)];
  const { suspect = [], unclean = [], withoutCopy = [] } = Object.groupBy(partitions, ({ fate }) => fate);
  const { quorumId, chosen, lost } = plan;
  // Clients order the histories by this time, so it rises even if the chosen node's clock is behind (R35).
  const time = Math.max(plan.time, (image.recovery?.time ?? 0) + 1);
  const counts = { suspect: suspect.length, unclean: unclean.length, withoutCopy: withoutCopy.length };
  const records = [
    ...(hasOperations(image) ? [] : [levelRecord(OPERATIONS_VERSION)]),
    ...admittedSurvivors(image, plan.survivors),
    ...fencedBrokers(image, plan),
    ...(plan.isDrill ? detachedFromOriginal(image) : []),
    ...partitions.map((partition) => partitionToRecord(recoveredPartition(partition, seconds))),
    metadataRecord('ProducerIdsRecord', { brokerId: -1, brokerEpoch: -1, nextProducerId }),
    recoveryRecord({ quorumId, time, chosen, lost, ...counts, firstProducerId: nextProducerId }),
  ];
  const reports = [
    warning(`the metadata quorum was recovered${plan.isDrill ? ' for a drill' : '; the lost nodes must stay off'}`, {
      quorumId,
      lost,
      ...counts,
    }),
    ...unclean.map((one) => ({
      ...warning('unclean leader election: acknowledged records may be lost', fieldsOf(one)),
      isUnclean: true,
    })),
    ...withoutCopy.map((one) => warning('no copy of the partition survived, so it has no leader', fieldsOf(one))),
  ];
  return { records, reports };
}

/** A drill forgets the addresses of the original's controllers, and leaves the pending deletions of objects to it (R39). */
function detachedFromOriginal({ controllers, remote }: ClusterImage): MetadataRecord[] {
  return [
    ...Array.from(controllers.keys(), (controllerId) => metadataRecord('UnregisterControllerRecord', { controllerId })),
    ...Array.from(remote.deletions, (remoteId) => remoteDeletionRecord(remoteId, true)),
  ];
}

/**
 * An operator who recovers from a superseded directory consents to its return (R38). A decommissioned survivor may now be
 * the only voter or have the only copy of a partition, so its decommission starts again (O3).
 */
function admittedSurvivors(image: ClusterImage, survivors: readonly SurvivorCopies[]): MetadataRecord[] {
  return survivors.flatMap((survivor) => {
    const [id, directoryId] = [survivor.id as NodeId, survivor.directoryId as Uuid];
    if (isBanned(image, id, directoryId)) return [resumedDecommission(image, id, directoryId)];
    if (!isSuperseded(image, id, directoryId)) return [];
    const supersededDirectoryIds = goalsOf(image, id).supersededDirectoryIds.filter((other) => other !== directoryId);
    return [changeGoals(image, id, { supersededDirectoryIds })];
  });
}

/** Its end bans the directory again, also if the node has not registered meanwhile. */
function resumedDecommission(image: ClusterImage, id: NodeId, directoryId: Uuid): MetadataRecord {
  const { bannedDirectoryIds, formerDirectoryIds, supersededDirectoryIds } = goalsOf(image, id);
  return changeGoals(image, id, {
    decommissioning: true,
    bannedDirectoryIds: bannedDirectoryIds.filter((other) => other !== directoryId),
    supersededDirectoryIds: supersededDirectoryIds.filter((other) => other !== directoryId),
    formerDirectoryIds: [...formerDirectoryIds, directoryId],
  });
}

/** A restored survivor is registered with its new directory id. Its next registration then keeps it in the ELRs. */
function fencedBrokers(image: ClusterImage, { survivors, isDrill }: RecoveryPlan): MetadataRecord[] {
  return Array.from(image.brokers.values(), (broker) => {
    const survivor = survivors.find(({ id }) => id === broker.id);
    const directoryIds = survivor === undefined ? broker.directoryIds : [survivor.directoryId as Uuid];
    const endpoints = isDrill ? [] : broker.endpoints;
    return brokerToRecord({ ...broker, directoryIds, endpoints, fenced: true, shuttingDown: false });
  });
}

/** The longest copies become the ELR. They are in doubt, so one of them leads once they have registered (P14). */
function recoveredPartition(
  { partition, longest, highestEpoch }: SurvivingPartition,
  lowestEpoch: number,
): PartitionRegistration {
  const elr = longest.map(({ node }) => node);
  // A copy outside the assignment is kept as the source of a reassignment, which ends once the others have its records.
  const unassigned = elr.filter((id) => !partition.replicas.includes(id));
  return {
    ...partition,
    replicas: [...partition.replicas, ...unassigned],
    removing: [...partition.removing, ...unassigned],
    leader: NO_LEADER,
    isr: [],
    elr,
    inDoubt: elr,
    lastKnownElr: [],
    leaderEpoch: Math.max(highestEpoch + EPOCHS_SKIPPED, lowestEpoch) as LeaderEpoch,
    partitionEpoch: Math.max(partition.partitionEpoch + EPOCHS_SKIPPED, lowestEpoch) as PartitionEpoch,
  };
}

function fieldsOf({ topic, partition, longest }: SurvivingPartition): Report['fields'] {
  return { topic, partition: partition.partition, copies: longest.map(({ node }) => node) };
}

function warning(message: string, fields: Report['fields']): Report {
  return { type: 'report', level: 'warn', message, fields };
}
