import type { Cluster } from '@moldau/client';
import { partitionName } from '@moldau/core';
import type { Reassignment } from '@moldau/placement';
import type { ClusterLayout } from './cluster-layout.ts';
import { hasBalancer } from './has-balancer.ts';
import type { PlanRequest } from './plan-request.ts';

/**
 * Pins the partitions of an explicit assignment that already have their replicas, so that the balancer leaves them there
 * like those that move (O7). It does nothing on a cluster without a balancer.
 */
export async function pinInPlace(
  cluster: Cluster,
  { partitions }: Pick<ClusterLayout, 'partitions'>,
  request: PlanRequest,
  moves: readonly Reassignment[],
): Promise<void> {
  if (request.kind !== 'topics' && request.kind !== 'assign') return;
  const named = request.kind === 'assign' ? request.assignments : partitions;
  const moving = new Set(moves.map(partitionName));
  const inPlace = named
    .filter(({ topic }) => request.kind === 'assign' || request.topics.includes(topic))
    .filter((each) => !moving.has(partitionName(each)))
    .map(({ topic, partition, replicas }) => ({ topic, partition, replicas }));
  if (inPlace.length === 0 || !(await hasBalancer(cluster))) return;
  const results = await cluster.admin.alterPartitionReassignments(inPlace, { pin: true });
  const failure = results.find(({ error }) => error !== undefined)?.error;
  if (failure !== undefined) throw failure;
}
