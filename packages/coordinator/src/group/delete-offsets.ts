import { Errors } from '@moldau/core';
import { type GroupRecord, groupRecords } from '@moldau/kafka-protocol';
import type { ClusterImage } from '@moldau/metadata';
import type { Group } from './group.ts';
import type { GroupDecision, GroupInput } from './group-calls.ts';
import type { OffsetStore } from './offset-store.ts';
import { respond } from './respond.ts';

/** Handles OffsetDelete. An active group keeps the offsets of its subscribed topics, or all if those are unknown. */
export function deleteOffsets(
  { request, caller }: GroupInput<'offsetDelete'>,
  group: Group | undefined,
  offsets: OffsetStore,
  image: ClusterImage,
): GroupDecision {
  if (request.groupId === '') return respond(caller, { errorCode: Errors.INVALID_GROUP_ID, topics: [] });
  if (group === undefined) return respond(caller, { errorCode: Errors.GROUP_ID_NOT_FOUND, topics: [] });
  if (group.hasMembers && group.protocolType !== 'consumer')
    return respond(caller, { errorCode: Errors.NON_EMPTY_GROUP, topics: [] });
  const records = new Map<string, GroupRecord>();
  const topics = request.topics.map(({ name, partitions }) => {
    const known = image.topicNamed(name)?.partitions.length ?? 0;
    const inUse = group.subscribesTo(name);
    const deleted = partitions.map(({ partitionIndex: partition }) => {
      if (partition < 0 || partition >= known)
        return { partitionIndex: partition, errorCode: Errors.UNKNOWN_TOPIC_OR_PARTITION };
      if (inUse) return { partitionIndex: partition, errorCode: Errors.GROUP_SUBSCRIBED_TO_TOPIC };
      const key = { group: group.id, topic: name, partition };
      if (offsets.committed(key) !== undefined || offsets.isPending(key))
        records.set(`${name} ${partition}`, groupRecords.make('OffsetCommit', key));
      return { partitionIndex: partition, errorCode: Errors.NONE };
    });
    return { name, partitions: deleted };
  });
  return respond(caller, { errorCode: Errors.NONE, topics }, [], [...records.values()]);
}
