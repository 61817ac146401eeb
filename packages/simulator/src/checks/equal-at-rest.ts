import { maxOf, type TopicId } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import { batchBytes, nextOffset } from '@moldau/records';
import type { ClusterMember } from '../cluster/cluster-member.ts';
import { currentMembers } from '../cluster/membership.ts';
import { imageDifference } from './image/image-difference.ts';
import { storedBatches } from './stored-batches.ts';
import type { Violation } from './violation.ts';

/**
 * P25, I3, R15: once writes have stopped and all nodes have caught up, replicas are equal byte for byte on disk and
 * have the same producer state, and every node's metadata image equals the committed one, `agreed`.
 */
export function unequalAtRest(
  members: readonly ClusterMember[],
  agreed: ClusterImage,
  topicId: TopicId,
): Violation | undefined {
  for (const { id, running } of currentMembers(members, agreed)) {
    const difference = imageDifference(running!.node.loader.image, agreed);
    if (difference !== undefined) return { check: 'R15 all images are equal', what: `node ${id} ${difference}` };
  }
  const { name, partitions } = agreed.topics.get(topicId)!;
  for (const { partition, replicas } of partitions) {
    const [first, ...others] = replicas.map((id) => producersOf(members[id - 1]!, topicId, partition));
    if (others.some((producers) => producers !== first))
      return { check: 'I3 replicas know the same of producers', what: `partition ${partition}: ${[first, ...others]}` };
  }
  for (const { partition, replicas } of partitions) {
    const stored = replicas.map((id) => storedBatches(members[id - 1]!.machine, `${name}-${partition}`));
    // The replicas of a tiered partition each keep another part of what the store has too.
    const remoteEnd = agreed.remote.pointer(topicId, partition)?.endOffset;
    const starts = replicas.map((id) => members[id - 1]!.running!.node.logs.get(topicId, partition)!.startOffset);
    const sharedFrom = Math.min(remoteEnd ?? 0, maxOf(starts));
    const [first, ...others] = stored.map((batches) => batchesFrom(batches, sharedFrom));
    const other = others.findIndex((stored) => !stored.equals(first!));
    if (other < 0) continue;
    const what = `partition ${partition} differs between node ${replicas[other + 1]} and node ${replicas[0]}`;
    return { check: 'P25 replicas are equal byte for byte', what };
  }
  return undefined;
}

function batchesFrom(batches: Buffer, offset: number): Buffer {
  let at = 0;
  while (at < batches.length && nextOffset(batches, at) <= offset) at += batchBytes(batches, at);
  return batches.subarray(at);
}

/** Serializes the last batch of each producer in the replica. */
function producersOf({ running }: ClusterMember, topicId: TopicId, partition: number): string {
  const log = running!.node.logs.get(topicId, partition)!;
  const producers = [...log.producers.lastBatches(log.endOffset)];
  return JSON.stringify(producers.sort(([a], [b]) => a - b));
}
