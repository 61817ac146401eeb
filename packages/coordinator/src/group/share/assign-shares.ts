import { hash } from 'node:crypto';
import type { TopicId } from '@moldau/core';
import type { ClusterImage, TopicImage } from '@moldau/metadata';
import type { ShareGroupMember } from './share-group.ts';

type Members = ReadonlyMap<string, Pick<ShareGroupMember, 'subscribedTopicNames' | 'readsAllPartitions'>>;
type Topics = Pick<ClusterImage, 'topicNamed'>;

export interface AssignedTopic {
  readonly topicId: TopicId;
  readonly topicName: string;
  readonly partitions: number[];
}

/**
 * Assigns partitions to the members of a share group. The result is not stored, because no member has to revoke
 * anything. Kafka's clients cover each topic among themselves, with equally many on each partition. An SDK member
 * gets all partitions, so that it is never idle beside a backlog.
 */
export function assignShares(members: Members, image: Topics): Map<string, AssignedTopic[]> {
  const assignment = new Map(Array.from(members.keys(), (id): [string, AssignedTopic[]] => [id, []]));
  /** Continues from topic to topic, so that the same members do not always get one partition more. */
  let slot = 0;
  for (const [{ id: topicId, name: topicName, partitions }, subscribers] of subscriptions(members, image)) {
    const sharing: number[][] = [];
    for (const memberId of subscribers) {
      const { readsAllPartitions } = members.get(memberId)!;
      const assigned = readsAllPartitions ? [...partitions.keys()] : [];
      assignment.get(memberId)!.push({ topicId, topicName, partitions: assigned });
      if (!readsAllPartitions) sharing.push(assigned);
    }
    const membersPerPartition = Math.ceil(sharing.length / partitions.length);
    for (const partition of partitions.keys())
      for (let i = 0; i < membersPerPartition; i++) sharing[slot++ % sharing.length]!.push(partition);
  }
  return assignment;
}

/** The subscribed topics that exist, each with its subscribers. Both are sorted. */
export function subscriptions(members: Members, image: Topics): [TopicImage, string[]][] {
  const subscribers = new Map<TopicImage, string[]>();
  for (const memberId of [...members.keys()].sort())
    for (const name of members.get(memberId)!.subscribedTopicNames) {
      const topic = image.topicNamed(name);
      if (topic === undefined) continue;
      if (!subscribers.has(topic)) subscribers.set(topic, []);
      subscribers.get(topic)!.push(memberId);
    }
  return [...subscribers].sort(([a], [b]) => (a.name < b.name ? -1 : 1));
}

/** Changes when one of the topics is created, deleted or enlarged. */
export function metadataHash(topics: readonly TopicImage[]): number {
  if (topics.length === 0) return 0;
  const text = topics.map(({ id, partitions }) => `${id}${partitions.length}`).join();
  return hash('sha256', text, 'buffer').readUIntBE(0, 6);
}
