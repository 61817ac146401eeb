import { randomUUID } from 'node:crypto';
import { Errors, type TopicId } from '@moldau/core';
import type { Peer } from '../kit/protocol/peer.ts';
import { until } from '../kit/until.ts';

/**
 * The state of a share group whose partitions begin at offset 0. A `share member` has its assignment. In a `share
 * session`, the member also holds offsets 0 to 4 of partition 0, and offset 5 is still new.
 */
export type ShareKind = 'empty share' | 'share member' | 'share session';

export interface ShareFixture {
  readonly groupId: string;
  readonly memberId: string;
  /** The member epoch, or in a `share session` the epoch of its next request. */
  readonly epoch: number;
}

interface Topic {
  readonly topic: string;
  readonly topicId: TopicId;
}

const PARTITIONS = [0, 1, 2];

export async function createShareGroup(
  peer: Peer,
  kind: ShareKind,
  groupId: string,
  topic: Topic,
): Promise<ShareFixture> {
  const partitions = PARTITIONS.map((partitionIndex) => ({ partitionIndex, startOffset: 0 }));
  // Kafka's first attempts fail while it creates the topic of its share coordinator.
  await until(`${peer.name} has created ${groupId}`, async () => {
    const topics = [{ topicName: topic.topic, partitions }];
    const { errorCode, responses } = await peer.request('alterShareGroupOffsets', { groupId, topics });
    return errorCode === Errors.NONE && responses[0]!.partitions.every((each) => each.errorCode === Errors.NONE);
  });
  const member = { groupId, memberId: randomUUID() };
  if (kind === 'empty share') return { ...member, epoch: 0 };
  let epoch = 0;
  await until(`the member of ${groupId} in ${peer.name} has its partitions`, async () => {
    const request = { ...member, memberEpoch: epoch, subscribedTopicNames: [topic.topic] };
    const { memberEpoch, assignment } = await peer.request('shareGroupHeartbeat', request);
    epoch = memberEpoch;
    return assignment?.topicPartitions[0]?.partitions.length === PARTITIONS.length;
  });
  return { ...member, epoch: kind === 'share member' ? epoch : await acquire(peer, member, topic) };
}

/** Opens a session and acquires the first two batches. Resolves to the next epoch of the session. */
async function acquire(peer: Peer, member: Omit<ShareFixture, 'epoch'>, { topicId }: Topic): Promise<number> {
  let epoch = 0;
  await until(`the member of ${member.groupId} in ${peer.name} holds records`, async () => {
    const { responses } = await peer.request('shareFetch', {
      ...member,
      shareSessionEpoch: epoch++,
      maxWaitMs: 500,
      minBytes: 1,
      maxRecords: 5,
      batchSize: 5,
      topics: [{ topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches: [] }] }],
      forgottenTopicsData: [],
    });
    return responses[0]?.partitions[0]?.acquiredRecords.at(-1)?.lastOffset === 4;
  });
  return epoch;
}

/** Removes the members of these groups, if they are share groups. */
export async function emptyShareGroups(peer: Peer, groupIds: readonly string[]): Promise<void> {
  const { groups } = await peer.request('shareGroupDescribe', { groupIds, includeAuthorizedOperations: false });
  for (const { groupId, members } of groups)
    for (const { memberId } of members)
      await peer.request('shareGroupHeartbeat', { groupId, memberId, memberEpoch: -1 });
}
