import { type ErrorCode, Errors, type Instant, NO_LEADER } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import type { ClusterImage, PartitionRegistration } from '@moldau/metadata';
import { type Decision, joinAll, NO_OUTCOME, type Outcome, respond } from '../decision.ts';
import type { PartitionControl } from './partition-control.ts';

/** The values of `electionType` (KIP-460). */
const PREFERRED = 0;
const UNCLEAN = 1;

/** Handles ElectLeaders. A null list means all partitions; the response then omits those that needed no election. */
export function electLeaders(
  request: RequestOf<'electLeaders'>,
  image: ClusterImage,
  control: PartitionControl,
  now: Instant,
): Decision<ResponseInputOf<'electLeaders'>> {
  const outcomes: Outcome[] = [];
  const seen = new Set<PartitionRegistration>();
  const isKnown = request.electionType === PREFERRED || request.electionType === UNCLEAN;
  const elect = (partition: PartitionRegistration | undefined): ErrorCode => {
    if (!isKnown) return Errors.INVALID_REQUEST;
    if (partition === undefined) return Errors.UNKNOWN_TOPIC_OR_PARTITION;
    if (seen.has(partition)) return Errors.ELECTION_NOT_NEEDED;
    seen.add(partition);
    const [error, outcome] = electOne(partition, request.electionType === UNCLEAN, control, now);
    outcomes.push(outcome);
    return error;
  };
  const everything = [...image.topics.values()].map(({ name, partitions }) => ({
    topic: name,
    partitions: partitions.map(({ partition }) => partition),
  }));
  const replicaElectionResults = (request.topicPartitions ?? everything).map(({ topic, partitions }) => ({
    topic,
    partitionResult: partitions
      .map((partitionId) => ({
        partitionId,
        errorCode: elect(image.topicNamed(topic)?.partitions[partitionId]),
        errorMessage: null,
      }))
      .filter(({ errorCode }) => request.topicPartitions !== null || errorCode !== Errors.ELECTION_NOT_NEEDED),
  }));
  const errorCode = isKnown ? Errors.NONE : Errors.INVALID_REQUEST;
  return respond({ throttleTimeMs: 0, errorCode, replicaElectionResults }, joinAll(outcomes), { everywhere: true });
}

function electOne(
  partition: PartitionRegistration,
  unclean: boolean,
  control: PartitionControl,
  now: Instant,
): [ErrorCode, Outcome] {
  if (unclean) {
    if (partition.leader !== NO_LEADER) return [Errors.ELECTION_NOT_NEEDED, NO_OUTCOME];
    const outcome = control.forceLeader(partition);
    return [outcome === NO_OUTCOME ? Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE : Errors.NONE, outcome];
  }
  const preferred = partition.replicas[0]!;
  if (partition.leader === preferred) return [Errors.ELECTION_NOT_NEEDED, NO_OUTCOME];
  if (!partition.isr.includes(preferred) || control.avoidsLeadership(preferred))
    return [Errors.PREFERRED_LEADER_NOT_AVAILABLE, NO_OUTCOME];
  return [Errors.NONE, control.resolve(partition, { election: { kind: 'preferred' } }, control.available, now)];
}
