import { type ClusterImage, effectiveMinInsyncReplicas } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import type { Agreed, NodeFrame } from '../shapes/glass.ts';

export function agreedOn(image: ClusterImage, topic: string, partition: number): Agreed | null {
  const registration = image.topicNamed(topic)?.partitions[partition];
  if (registration === undefined) return null;
  const { leader, leaderEpoch, replicas, isr } = registration;
  return { leader, leaderEpoch, replicas, isr, minInSync: effectiveMinInsyncReplicas(image, topic, registration) };
}

/** Returns the ids of the nodes to show for a partition: its replicas and the quorum's voters. */
export function nodesInFrame(agreed: Agreed | null, voters: readonly number[]): number[] {
  return [...new Set([...(agreed?.replicas ?? []), ...voters])].sort((a, b) => a - b);
}

/** Builds one node's part of a frame from its latest `Broker.Watch` response for the partition. */
export function nodeFrame(
  node: Pick<NodeFrame, 'id' | 'state' | 'votes'>,
  report: messages.peer.WatchResponse | undefined,
): NodeFrame {
  const [replica] = (report?.replicas ?? []).map(({ place: _, ...replica }) => replica);
  const [member] = (node.votes && report?.member ? [report.member] : []).map(({ isVoter: _, ...member }) => member);
  return { ...node, replica: replica ?? null, member: member ?? null };
}
