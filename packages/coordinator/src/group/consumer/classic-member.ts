import { type TopicId, unpooledCopy } from '@moldau/core';
import { readSubscription, writeAssignment } from '@moldau/kafka-protocol';
import type { ClusterImage } from '@moldau/metadata';
import type { Protocol } from '../classic/classic-member.ts';
import { subscribedTopics } from '../subscribed-topics.ts';
import type { MemberMetadata } from './group-state.ts';
import { listed, type Partitions, partitionsOf } from './partitions.ts';

/** The protocol type of consumers. The coordinator can parse their subscriptions and assignments. */
export const CONSUMER = 'consumer';

interface ClassicIdentity {
  readonly groupInstanceId: string | null;
  readonly clientId: string;
  readonly clientHost: string;
  readonly rebalanceTimeout: number;
  readonly sessionTimeout: number;
  readonly protocols: readonly Protocol[];
}

/** Converts a classic member to consumer group metadata. Returns undefined if its subscription cannot be parsed. */
export function metadataOfClassic(member: ClassicIdentity): MemberMetadata | undefined {
  const subscription = readSubscription(member.protocols[0]?.metadata ?? Buffer.alloc(0));
  if (subscription === undefined) return undefined;
  // Copy the bytes, because they may be a view of the request buffer.
  const protocols = member.protocols.map(({ name, metadata }) => ({ name, metadata: unpooledCopy(metadata) }));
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

/** The partitions that the member owned at its last join. Only cooperative rebalancing keeps any (KIP-429). */
export function ownedByClassic({ classicMemberMetadata }: MemberMetadata, image: ClusterImage): Partitions {
  const [protocol] = classicMemberMetadata?.supportedProtocols ?? [];
  return byId(readSubscription(protocol?.metadata ?? Buffer.alloc(0))?.ownedPartitions ?? [], image);
}

/** Resolves topic names to ids, omitting deleted topics. */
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

/** Encodes the assignment as the leader of a classic group would. */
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
