import { type ErrorCode, Errors, type Instant, NO_LEADER } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import type { ClusterImage, PartitionRegistration } from '@moldau/metadata';
import { type Decision, joinAll, NO_OUTCOME, type Outcome, type Result, respond } from '../decision.ts';
import { keyOf } from './leaderless-partitions.ts';
import type { PartitionControl } from './partition-control.ts';
import { afterHandovers, notHandedOver } from './wanted-handovers.ts';

type NamedPartitions = NonNullable<RequestOf<'electLeaders'>['topicPartitions']>;
type Results = ResponseInputOf<'electLeaders'>['replicaElectionResults'];
type PartitionResult = Results[number]['partitionResult'][number];
type Elect = (partition: PartitionRegistration) => Result;

/** The values of `electionType` (KIP-460). */
const PREFERRED = 0;
const UNCLEAN = 1;

/**
 * Handles ElectLeaders. A null list means all partitions; the response then omits those that needed no election. If
 * leaders must hand over, the whole request waits for them, and is then decided again with `awaited`.
 */
export function electLeaders(
  request: RequestOf<'electLeaders'>,
  image: ClusterImage,
  control: PartitionControl,
  now: Instant,
  awaited: readonly PartitionRegistration[] | undefined,
): Decision<ResponseInputOf<'electLeaders'>> {
  const { electionType, topicPartitions } = request;
  if (electionType !== PREFERRED && electionType !== UNCLEAN) {
    const errorCode = Errors.INVALID_REQUEST;
    const replicaElectionResults = resultsOf(topicPartitions ?? [], () => resultOf(errorCode));
    return respond({ throttleTimeMs: 0, errorCode, replicaElectionResults }, NO_OUTCOME, { everywhere: true });
  }
  const outcomes: Outcome[] = [];
  const waiting: PartitionRegistration[] = [];
  const requested = new Set(awaited?.map(keyOf));
  const elect: Elect = (partition) => {
    const [errorCode, outcome] = electOne(partition, electionType === UNCLEAN, control, now);
    if (outcome === undefined) {
      // The preferred replica has joined the ISR during the wait, after this request had found it unavailable.
      if (awaited !== undefined && !requested.has(keyOf(partition))) return resultOf(errorCode);
      waiting.push(partition);
      return { errorCode: Errors.REQUEST_TIMED_OUT, errorMessage: notHandedOver(partition) };
    }
    if (outcome !== NO_OUTCOME) outcomes.push(outcome);
    const hasHandedOver =
      errorCode === Errors.ELECTION_NOT_NEEDED && requested.size > 0 && requested.has(keyOf(partition));
    return resultOf(hasHandedOver ? Errors.NONE : errorCode);
  };
  const replicaElectionResults =
    topicPartitions === null ? electAll(image, elect) : electNamed(topicPartitions, image, elect);
  if (waiting.length > 0 && awaited === undefined) return afterHandovers(waiting, request);
  for (const partition of waiting) control.handovers.dropIntent(partition);
  const response = { throttleTimeMs: 0, errorCode: Errors.NONE, replicaElectionResults };
  const { records, reports } = joinAll(outcomes);
  const everywhere = records.length > 0 || awaited !== undefined;
  return { records, whenCommitted: [...reports, { type: 'reply', response, everywhere }] };
}

function resultOf(errorCode: ErrorCode): Result {
  return { errorCode, errorMessage: null };
}

function electAll(image: ClusterImage, elect: Elect): Results {
  return Array.from(image.topics.values(), ({ name, partitions }) => {
    const partitionResult: PartitionResult[] = [];
    for (const partition of partitions) {
      const result = elect(partition);
      if (result.errorCode === Errors.ELECTION_NOT_NEEDED) continue;
      partitionResult.push({ partitionId: partition.partition, ...result });
    }
    return { topic: name, partitionResult };
  });
}

/** A partition that is named twice has only one election. */
function electNamed(named: NamedPartitions, image: ClusterImage, elect: Elect): Results {
  const seen = new Set<PartitionRegistration>();
  return resultsOf(named, (topic, partitionId) => {
    const partition = image.topicNamed(topic)?.partitions[partitionId];
    if (partition === undefined) return resultOf(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    if (seen.has(partition)) return resultOf(Errors.ELECTION_NOT_NEEDED);
    seen.add(partition);
    return elect(partition);
  });
}

function resultsOf(named: NamedPartitions, decide: (topic: string, partitionId: number) => Result): Results {
  return named.map(({ topic, partitions }) => ({
    topic,
    partitionResult: partitions.map((partitionId) => ({ partitionId, ...decide(topic, partitionId) })),
  }));
}

/** The outcome is undefined if the leader must hand over first. */
function electOne(
  partition: PartitionRegistration,
  unclean: boolean,
  control: PartitionControl,
  now: Instant,
): [ErrorCode, Outcome | undefined] {
  if (unclean) {
    if (partition.leader !== NO_LEADER) return [Errors.ELECTION_NOT_NEEDED, NO_OUTCOME];
    const outcome = control.forceLeader(partition);
    return [outcome === NO_OUTCOME ? Errors.ELIGIBLE_LEADERS_NOT_AVAILABLE : Errors.NONE, outcome];
  }
  const preferred = partition.replicas[0]!;
  if (partition.leader === preferred) return [Errors.ELECTION_NOT_NEEDED, NO_OUTCOME];
  if (!partition.isr.includes(preferred) || control.avoidsLeadership(preferred))
    return [Errors.PREFERRED_LEADER_NOT_AVAILABLE, NO_OUTCOME];
  const outcome = control.moveLeader(partition, preferred, now);
  return [outcome === undefined ? Errors.PREFERRED_LEADER_NOT_AVAILABLE : Errors.NONE, outcome];
}
