import type { NodeId, Offset } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { Leadership } from './leadership.ts';

/**
 * Where a consumer in that rack should read from `offset` on, if not here: the in-sync replica there that has most
 * (KIP-392). One that stands beside the leader reads from the leader.
 */
export function preferredReadReplica(
  image: ClusterImage,
  self: NodeId,
  { isr, replicas }: Leadership,
  rack: string,
  offset: Offset,
): NodeId | undefined {
  if (image.brokers.get(self)?.rack === rack) return undefined;
  const near = replicas.filter(({ id, logStartOffset, logEndOffset }) => {
    const broker = image.brokers.get(id);
    const isThere = id !== self && broker?.rack === rack && !broker.fenced && isr.isr.includes(id);
    return isThere && logStartOffset <= offset && offset <= logEndOffset;
  });
  return near.sort((a, b) => b.logEndOffset - a.logEndOffset)[0]?.id;
}
