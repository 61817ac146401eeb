import { type ErrorCode, Errors, type Instant, NO_LEADER } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import type { ClusterImage, PartitionRegistration } from '@moldau/metadata';
import { type Decision, joinAll, NO_OUTCOME, type Outcome, respond } from '../decision.ts';
import type { PartitionControl } from './partition-control.ts';

type NamedPartitions = NonNullable<RequestOf<'electLeaders'>['topicPartitions']>;
type Results = ResponseInputOf<'electLeaders'>['replicaElectionResults'];
type PartitionResult = Results[number]['partitionResult'][number];
type Elect = (partition: PartitionRegistration) => ErrorCode;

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
  const { electionType, topicPartitions } = request;
  if (electionType !== PREFERRED && electionType !== UNCLEAN) {
    const errorCode = Errors.INVALID_REQUEST;
    const replicaElectionResults = resultsOf(topicPartitions ?? [], () => errorCode);
    return respond({ throttleTimeMs: 0, errorCode, replicaElectionResults }, NO_OUTCOME, { everywhere: true });
  }
  const outcomes: Outcome[] = [];
  const elect = (partition: PartitionRegistration): ErrorCode => {
    const [errorCode, outcome] = electOne(partition, electionType === UNCLEAN, control, now);
    if (outcome !== NO_OUTCOME) outcomes.push(outcome);
    return errorCode;
  };
  const replicaElectionResults =
    topicPartitions === null ? electAll(image, elect) : electNamed(topicPartitions, image, elect);
  const response = { throttleTimeMs: 0, errorCode: Errors.NONE, replicaElectionResults };
  return respond(response, joinAll(outcomes), { everywhere: true });
}

function electAll(image: ClusterImage, elect: Elect): Results {
  return Array.from(image.topics.values(), ({ name, partitions }) => {
    const partitionResult: PartitionResult[] = [];
    for (const partition of partitions) {
      const errorCode = elect(partition);
      if (errorCode === Errors.ELECTION_NOT_NEEDED) continue;
      partitionResult.push({ partitionId: partition.partition, errorCode, errorMessage: null });
    }
    return { topic: name, partitionResult };
  });
}

/** A partition that is named twice has only one election. */
function electNamed(named: NamedPartitions, image: ClusterImage, elect: Elect): Results {
  const seen = new Set<PartitionRegistration>();
  return resultsOf(named, (topic, partitionId) => {
    const partition = image.topicNamed(topic)?.partitions[partitionId];
    if (partition === undefined) return Errors.UNKNOWN_TOPIC_OR_PARTITION;
    if (seen.has(partition)) return Errors.ELECTION_NOT_NEEDED;
    seen.add(partition);
    return elect(partition);
  });
}

function resultsOf(named: NamedPartitions, errorOf: (topic: string, partitionId: number) => ErrorCode): Results {
  return named.map(({ topic, partitions }) => ({
    topic,
    partitionResult: partitions.map((partitionId) => ({
      partitionId,
      errorCode: errorOf(topic, partitionId),
      errorMessage: null,
    })),
  }));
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
