import type { TopicId } from '@moldau/core';
import { readSubscription, writeAssignment } from '@moldau/kafka-protocol';
import type { ClusterImage } from '@moldau/metadata';
import type { Protocol } from '../classic/classic-member.ts';
import { subscribedTopics } from '../subscribed-topics.ts';
import type { MemberMetadata } from './group-state.ts';
import { listed, type Partitions, partitionsOf } from './partitions.ts';

/** What consumers say and are told in bytes of their own, which here is read and written for them. */
export const CONSUMER = 'consumer';

interface ClassicIdentity {
  readonly groupInstanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly rebalanceTimeout: number;
  readonly sessionTimeout: number;
  readonly protocols: readonly Protocol[];
}

/** A member of the classic protocol as a consumer group knows it; undefined where its subscription cannot be read. */
export function metadataOfClassic(member: ClassicIdentity): MemberMetadata | undefined {
  const subscription = readSubscription(member.protocols[0]?.metadata ?? Buffer.alloc(0));
  if (subscription === undefined) return undefined;
  // The bytes may be a view on a request.
  const protocols = member.protocols.map(({ name, metadata }) => ({ name, metadata: Buffer.from(metadata) }));
  return {
    instanceId: member.groupInstanceId,
    rackId: subscription.rackId,
    clientId: member.clientId,
    clientHost: member.clientHost,
    subscribedTopicNames: [...subscribedTopics(subscription)].sort(),
    subscribedTopicRegex: null,
    rebalanceTimeoutMs: member.rebalanceTimeout,
    serverAssignor: null,
    classicMemberMetadata: { sessionTimeoutMs: member.sessionTimeout, supportedProtocols: protocols },
    reconnectsPromptly: false,
  };
}

/** What the member owned when it joined last: nothing, unless it gives up partitions one by one (KIP-429). */
export function ownedByClassic({ classicMemberMetadata }: MemberMetadata, image: ClusterImage): Partitions {
  const [protocol] = classicMemberMetadata?.supportedProtocols ?? [];
  return byId(readSubscription(protocol?.metadata ?? Buffer.alloc(0))?.ownedPartitions ?? [], image);
}

/** Topics that are gone are left out. */
export function byId(
  named: readonly { readonly topic: string; readonly partitions: readonly number[] }[],
  image: ClusterImage,
): ReadonlyMap<TopicId, ReadonlySet<number>> {
  return partitionsOf(
    named.flatMap(({ topic, partitions }) => {
      const topicId = image.topicNamed(topic)?.id;
      return topicId === undefined ? [] : { topicId, partitions };
    }),
  );
}

/** As the leader of a classic group would have written it for the member. */
export function assignmentBytes(
  assigned: Partitions,
  { classicMemberMetadata }: MemberMetadata,
  image: ClusterImage,
): Buffer {
  const [protocol] = classicMemberMetadata?.supportedProtocols ?? [];
  const version = readSubscription(protocol?.metadata ?? Buffer.alloc(0))?.version ?? 0;
  const assignedPartitions = listed(assigned).flatMap(({ topicId, partitions }) => {
    const topic = image.topics.get(topicId)?.name;
    return topic === undefined ? [] : { topic, partitions };
  });
  return writeAssignment({ assignedPartitions }, version);
}
