import { type Configuration, type ErrorCode, Errors, NO_EPOCH, type TopicId, ZERO_UUID } from '@moldau/core';
import type { GroupRecord, RequestOf } from '@moldau/kafka-protocol';
import type { ClusterImage, TopicImage } from '@moldau/metadata';
import { INT64_MAX } from '@moldau/records';
import type { Moment } from '../runtime/coordinator-shard.ts';
import type { Group } from './group.ts';
import type { GroupClient, GroupDecision, GroupInput } from './group-calls.ts';
import type { GroupPorts } from './group-ports.ts';
import { respond } from './respond.ts';

type Request = RequestOf<'offsetCommit'>;
type Topic = Request['topics'][number];
type Partition = Topic['partitions'][number];
export type GroupCheck = ReturnType<Group['checkCommit']>;

const IDS_SINCE = 10;
/** The first OffsetCommit version whose clients understand the errors of consumer groups. */
const CONSUMER_GROUPS_SINCE = 9;

export function commitOffsets(
  input: GroupInput<'offsetCommit'>,
  group: Group | undefined,
  ports: GroupPorts,
  at: Moment,
): GroupDecision {
  return commitEach(input, checkGroup(input.request, input.version, group), ports, at);
}

/** Each partition succeeds or fails independently. `groupCheck` is the result of the group's membership check. */
export function commitEach(
  { request, version, client, caller }: Omit<GroupInput<'offsetCommit'>, 'type'>,
  groupCheck: GroupCheck,
  { image, configuration }: GroupPorts,
  at: Moment,
): GroupDecision {
  // Write one record per partition, however often the request names it. Each record repeats the group id, which can be
  // long, so duplicates could turn a small request into a huge write.
  const records = new Map<string, GroupRecord>();
  const errors = new Set<ErrorCode>();
  const topics = request.topics.map((topic) => {
    const known = findTopic(image, topic);
    const partitions = topic.partitions.map((partition) => {
      const errorCode = checkPartition(partition, known, version, groupCheck, configuration);
      if (errorCode === Errors.NONE)
        records.set(`${known!.id}${partition.partitionIndex}`, commitRecord(request, known!, partition, client, at));
      errors.add(errorCode);
      return { partitionIndex: partition.partitionIndex, errorCode };
    });
    return { name: topic.name, topicId: topic.topicId, partitions };
  });
  return respond(caller, { topics }, [...errors], [...records.values()]);
}

/** Finds the topic by id if the request has one, and otherwise by name. */
export function findTopic(
  image: ClusterImage,
  { name, topicId }: { readonly name: string; readonly topicId: TopicId },
): TopicImage | undefined {
  return topicId === ZERO_UUID ? image.topicNamed(name) : image.topics.get(topicId);
}

export function unknownTopicError(version: number): ErrorCode {
  return version >= IDS_SINCE ? Errors.UNKNOWN_TOPIC_ID : Errors.UNKNOWN_TOPIC_OR_PARTITION;
}

function checkGroup(request: Request, version: number, group: Group | undefined): GroupCheck {
  const { memberId, groupInstanceId: instanceId, generationIdOrMemberEpoch: epoch } = request;
  if (group !== undefined) return group.checkCommit({ memberId, instanceId, epoch, version });
  if (epoch < 0) return Errors.NONE;
  return version >= CONSUMER_GROUPS_SINCE ? Errors.GROUP_ID_NOT_FOUND : Errors.ILLEGAL_GENERATION;
}

function checkPartition(
  { partitionIndex, committedMetadata }: Partition,
  topic: TopicImage | undefined,
  version: number,
  groupCheck: GroupCheck,
  configuration: Configuration,
): ErrorCode {
  if (topic === undefined) return unknownTopicError(version);
  if (topic.partitions[partitionIndex] === undefined) return Errors.UNKNOWN_TOPIC_OR_PARTITION;
  if (typeof groupCheck === 'number' && groupCheck !== Errors.NONE) return groupCheck;
  if ((committedMetadata?.length ?? 0) > configuration['offset.metadata.max.bytes'])
    return Errors.OFFSET_METADATA_TOO_LARGE;
  return typeof groupCheck === 'number' ? groupCheck : groupCheck(topic.id, partitionIndex);
}

function commitRecord(
  { groupId, retentionTimeMs }: Request,
  topic: TopicImage,
  { partitionIndex, committedOffset, committedLeaderEpoch, committedMetadata }: Partition,
  { commitsExactEpochs = false }: GroupClient,
  { wall }: Moment,
): GroupRecord {
  const { mirror, leaderEpoch } = topic.partitions[partitionIndex]!;
  // No version of the OffsetCommit record has `expireTimestamp` together with `topicId` or one of the extensions.
  const expires = retentionTimeMs !== -1;
  // Naming every field is several times as fast as `groupRecords.make`, and consumers commit all the time.
  return {
    type: 'OffsetCommit',
    key: { group: groupId, topic: topic.name, partition: partitionIndex },
    value: {
      offset: committedOffset,
      leaderEpoch: committedLeaderEpoch,
      metadata: committedMetadata ?? '',
      commitTimestamp: wall,
      expireTimestamp: expires ? Math.min(wall + retentionTimeMs, INT64_MAX) : -1,
      topicId: expires ? ZERO_UUID : topic.id,
      isCopied: false,
      copiedInEpoch: NO_EPOCH,
      committedInEpoch: mirror && !expires ? leaderEpoch : NO_EPOCH,
      hasExactEpoch: !expires && commitsExactEpochs && committedLeaderEpoch >= 0,
    },
  };
}
