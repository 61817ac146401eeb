import { type Configuration, type ErrorCode, Errors, type TopicId, ZERO_UUID } from '@moldau/core';
import { type GroupRecord, groupRecords, type RequestOf } from '@moldau/kafka-protocol';
import type { ClusterImage, TopicImage } from '@moldau/metadata';
import { INT64_MAX } from '@moldau/records';
import type { Moment } from '../runtime/coordinator-shard.ts';
import { answer } from './answer.ts';
import type { Group } from './group.ts';
import type { GroupDecision, GroupInput } from './group-calls.ts';
import type { GroupPorts } from './group-ports.ts';

type Request = RequestOf<'offsetCommit'>;
type Topic = Request['topics'][number];
type Partition = Topic['partitions'][number];
export type Verdict = ReturnType<Group['checkCommit']>;

const IDS_SINCE = 10;
/** The first version whose clients know of consumer groups, and so of their errors. */
const CONSUMER_GROUPS_SINCE = 9;

export function commitOffsets(
  input: GroupInput<'offsetCommit'>,
  group: Group | undefined,
  ports: GroupPorts,
  at: Moment,
): GroupDecision {
  return commitEach(input, checkGroup(input.request, input.version, group), ports, at);
}

/** A request may succeed for some partitions and fail for others. `verdict`: of the group. */
export function commitEach(
  { request, version, caller }: Pick<GroupInput<'offsetCommit'>, 'request' | 'version' | 'caller'>,
  verdict: Verdict,
  { image, configuration }: GroupPorts,
  at: Moment,
): GroupDecision {
  // Each record repeats the group id, so a partition that the request names many times gets one.
  const records = new Map<string, GroupRecord>();
  const errors = new Set<ErrorCode>();
  const topics = request.topics.map((topic) => {
    const known = topicMeant(image, topic);
    const partitions = topic.partitions.map((partition) => {
      const errorCode = checkPartition(partition, known, version, verdict, configuration);
      if (errorCode === Errors.NONE)
        records.set(`${known!.id}${partition.partitionIndex}`, commitRecord(request, known!, partition, at));
      errors.add(errorCode);
      return { partitionIndex: partition.partitionIndex, errorCode };
    });
    return { name: topic.name, topicId: topic.topicId, partitions };
  });
  return answer(caller, { topics }, [...errors], [...records.values()]);
}

/** By id where there is one, else by name. */
export function topicMeant(
  image: ClusterImage,
  { name, topicId }: { readonly name: string; readonly topicId: TopicId },
): TopicImage | undefined {
  return topicId === ZERO_UUID ? image.topicNamed(name) : image.topics.get(topicId);
}

export function unknownTopicError(version: number): ErrorCode {
  return version >= IDS_SINCE ? Errors.UNKNOWN_TOPIC_ID : Errors.UNKNOWN_TOPIC_OR_PARTITION;
}

function checkGroup(request: Request, version: number, group: Group | undefined): Verdict {
  const { memberId, groupInstanceId: instanceId, generationIdOrMemberEpoch: epoch } = request;
  if (group !== undefined) return group.checkCommit({ memberId, instanceId, epoch, version });
  if (epoch < 0) return Errors.NONE;
  return version >= CONSUMER_GROUPS_SINCE ? Errors.GROUP_ID_NOT_FOUND : Errors.ILLEGAL_GENERATION;
}

function checkPartition(
  { partitionIndex, committedMetadata }: Partition,
  topic: TopicImage | undefined,
  version: number,
  verdict: Verdict,
  configuration: Configuration,
): ErrorCode {
  if (topic === undefined) return unknownTopicError(version);
  if (topic.partitions[partitionIndex] === undefined) return Errors.UNKNOWN_TOPIC_OR_PARTITION;
  if (typeof verdict === 'number' && verdict !== Errors.NONE) return verdict;
  if ((committedMetadata?.length ?? 0) > configuration['offset.metadata.max.bytes'])
    return Errors.OFFSET_METADATA_TOO_LARGE;
  return typeof verdict === 'number' ? verdict : verdict(topic.id, partitionIndex);
}

function commitRecord(
  { groupId, retentionTimeMs }: Request,
  topic: TopicImage,
  { partitionIndex, committedOffset, committedLeaderEpoch, committedMetadata }: Partition,
  { wall }: Moment,
): GroupRecord {
  return groupRecords.make(
    'OffsetCommit',
    { group: groupId, topic: topic.name, partition: partitionIndex },
    {
      offset: committedOffset,
      leaderEpoch: committedLeaderEpoch,
      metadata: committedMetadata ?? '',
      commitTimestamp: wall,
      // No version of the record has room for both.
      ...(retentionTimeMs === -1
        ? { topicId: topic.id }
        : { expireTimestamp: Math.min(wall + retentionTimeMs, INT64_MAX) }),
    },
  );
}
