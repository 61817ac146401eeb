import { type Configuration, Errors } from '@moldau/core';
import { type GroupRecord, groupRecords, type RequestOf } from '@moldau/kafka-protocol';
import { type ClusterImage, shareGroupSettings } from '@moldau/metadata';
import { type HeartbeatError, heartbeatError, JOIN_EPOCH, LEAVE_EPOCH } from '../consumer/check-heartbeat.ts';
import type { GroupClient } from '../group-calls.ts';
import type { GroupPorts } from '../group-ports.ts';
import { metadataHash, subscriptions } from './assign-shares.ts';
import type { ShareGroup, ShareGroupMember } from './share-group.ts';

type Request = RequestOf<'shareGroupHeartbeat'>;

/** The length of a UUID in its usual text form. */
export const SHARE_MEMBER_ID_MAX = 36;

/** Checks what does not depend on the group's state. */
export function checkShareHeartbeat(
  request: Request,
  { image, configuration }: GroupPorts,
): HeartbeatError | undefined {
  const { groupId, memberId, memberEpoch, rackId, subscribedTopicNames: topics } = request;
  const invalid = (message: string) => heartbeatError(Errors.INVALID_REQUEST, message);
  if (groupId.trim() === '') return invalid('The group id is empty.');
  if (memberId === '' || memberId.length > SHARE_MEMBER_ID_MAX)
    return invalid(`The member id must have 1 to ${SHARE_MEMBER_ID_MAX} characters.`);
  if (rackId?.trim() === '') return invalid('The rack id is empty; omit it instead.');
  if (memberEpoch < LEAVE_EPOCH) return invalid(`The member epoch ${memberEpoch} is below ${LEAVE_EPOCH}.`);
  if (memberEpoch === JOIN_EPOCH && !topics?.length) return invalid('A joining member must subscribe to a topic.');
  if (topics === null || memberEpoch === LEAVE_EPOCH) return undefined;
  const { deadLetterTopic } = shareGroupSettings(image, configuration, groupId);
  if (deadLetterTopic === '' || !topics.includes(deadLetterTopic)) return undefined;
  return invalid(
    `Group '${groupId}' cannot read its own dead-letter topic '${deadLetterTopic}'; read it with another group.`,
  );
}

/** An older epoch is accepted, because a member that has missed an assignment holds nothing that others wait for. */
export function checkShareMember(
  { id, members, epoch }: ShareGroup,
  { memberId, memberEpoch }: Request,
  configuration: Configuration,
): HeartbeatError | undefined {
  if (!members.has(memberId)) {
    if (memberEpoch !== JOIN_EPOCH)
      return heartbeatError(Errors.UNKNOWN_MEMBER_ID, `Member ${memberId} is not in group '${id}'.`);
    if (members.size >= configuration['group.share.max.size'])
      return heartbeatError(
        Errors.GROUP_MAX_SIZE_REACHED,
        `Group '${id}' is full, with ${members.size} members (group.share.max.size).`,
      );
  }
  if (memberEpoch <= epoch) return undefined;
  return heartbeatError(
    Errors.FENCED_MEMBER_EPOCH,
    `The member epoch ${memberEpoch} is above the group epoch ${epoch}; the member must join again.`,
  );
}

/** The member after its heartbeat, or `previous` itself if nothing has changed. A null field is unchanged. */
export function memberAfter(
  previous: ShareGroupMember | undefined,
  { rackId, subscribedTopicNames: topics }: Request,
  { clientId, host: clientHost, readsAllPartitions = false }: GroupClient,
): ShareGroupMember {
  const member = {
    rackId: rackId ?? previous?.rackId ?? null,
    clientId,
    clientHost,
    subscribedTopicNames: topics === null ? previous!.subscribedTopicNames : [...new Set(topics)].sort(),
    readsAllPartitions,
  };
  const isSame =
    previous?.rackId === member.rackId &&
    previous.clientId === clientId &&
    previous.clientHost === clientHost &&
    isAssignedAlike(previous, member);
  return isSame ? previous : member;
}

export function isAssignedAlike(a: ShareGroupMember | undefined, b: ShareGroupMember): boolean {
  const [ours, theirs] = [a?.subscribedTopicNames, b.subscribedTopicNames];
  if (a?.readsAllPartitions !== b.readsAllPartitions) return false;
  return ours === theirs || (ours!.length === theirs.length && ours!.every((name, i) => name === theirs[i]));
}

/**
 * The records that begin the next group epoch with these members, and add the topics that the group does not know yet.
 * If such a topic `isNewTopic`, created after the subscription, all of its partitions are read from their start.
 */
export function nextEpoch(
  group: ShareGroup,
  members: ReadonlyMap<string, ShareGroupMember>,
  image: ClusterImage,
  isNewTopic: (name: string) => boolean,
): GroupRecord[] {
  const topics = subscriptions(members, image).map(([topic]) => topic);
  const value = { epoch: group.epoch + 1, metadataHash: metadataHash(topics) };
  const added = topics
    .filter(({ id }) => !group.topics.has(id))
    .map(({ id, name, partitions }) => ({
      topicId: id,
      topicName: name,
      partitions: isNewTopic(name) ? [] : [...partitions.keys()],
    }));
  return [
    ...(added.length === 0 ? [] : [group.topicsRecord([...group.topics.values(), ...added])]),
    groupRecords.make('ShareGroupMetadata', { groupId: group.id }, value),
  ];
}
