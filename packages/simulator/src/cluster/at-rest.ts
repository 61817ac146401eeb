import { NO_LEADER } from '@moldau/core';
import type { PartitionRegistration } from '@moldau/metadata';
import type { MoldauNode } from '@moldau/server';
import { CHECKED_TOPIC } from '../client/checked-topic.ts';
import type { ClusterMember } from './cluster-member.ts';

/** Describes a node or replica that is down or behind. Undefined if the whole cluster has caught up. */
export function notAtRest(members: readonly ClusterMember[]): string | undefined {
  const nodes = new Map<number, MoldauNode>();
  for (const { id, running } of members) {
    if (!running?.incarnation.alive) return `node ${id} is not running`;
    const { broker } = running.node;
    if (broker !== undefined && broker.state !== 'active') return `node ${id} is ${broker.state}`;
    nodes.set(id, running.node);
  }
  const loaders = [...nodes.values()].map(({ loader }) => loader);
  const applied = loaders.map(({ loadedOffset }) => loadedOffset);
  if (new Set(applied).size > 1) return `nodes have applied metadata up to ${applied}`;
  for (const { name, partitions } of loaders[0]!.image.topics.values())
    for (const partition of partitions) {
      const { leader, isr, elr } = partition;
      // Skip a partition whose only replica was lost with a replaced disk. That must never happen to CHECKED_TOPIC.
      if (name !== CHECKED_TOPIC && leader === NO_LEADER && isr.length + elr.length === 0) continue;
      const reason = partitionNotAtRest(partition, nodes);
      if (reason !== undefined) return `${name} ${reason}: ${JSON.stringify(partition)}`;
    }
  return undefined;
}

function partitionNotAtRest(
  { topicId, partition, leader, isr, replicas, adding, removing }: PartitionRegistration,
  nodes: ReadonlyMap<number, MoldauNode>,
): string | undefined {
  if (leader === NO_LEADER) return 'has no leader';
  if (adding.length + removing.length > 0) return `is being reassigned (adding ${adding}, removing ${removing})`;
  if (isr.length < replicas.length) return `has only ${isr} of ${replicas} in sync`;
  const ends = replicas.flatMap((id) => {
    const replica = nodes.get(id)?.broker?.replicas.partition(topicId, partition);
    return replica && [replica.log.endOffset, replica.log[replica.commitPosition], replica.highWatermark];
  });
  return new Set(ends).size > 1 ? `has replicas at ${ends}` : undefined;
}
