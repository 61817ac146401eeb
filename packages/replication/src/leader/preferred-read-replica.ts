import type { NodeId, Offset } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { Leadership } from './leadership.ts';

/**
 * The in-sync follower in the consumer's rack that has `offset` and the longest log (KIP-392). Returns undefined if
 * there is none, or if the leader is in that rack.
 */
export function preferredReadReplica(
  image: ClusterImage,
  self: NodeId,
  { isr, replicas }: Leadership,
  rack: string,
  offset: Offset,
): NodeId | undefined {
  if (image.brokers.get(self)?.rack === rack) return undefined;
  const candidates = replicas.filter(({ id, logStartOffset, logEndOffset }) => {
    const broker = image.brokers.get(id);
    const isCandidate = id !== self && broker?.rack === rack && !broker.fenced && isr.isr.includes(id);
    return isCandidate && logStartOffset <= offset && offset <= logEndOffset;
  });
  return candidates.sort((a, b) => b.logEndOffset - a.logEndOffset)[0]?.id;
}
