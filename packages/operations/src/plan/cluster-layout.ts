import type { Cluster } from '@moldau/client';
import type { CurrentPartition, PlacementBroker } from '@moldau/placement';
import { HttpError } from '../http-error.ts';

/** Which broker holds what, as a plan starts from. */
export interface ClusterLayout {
  readonly brokers: readonly { readonly id: number; readonly rack: string; readonly state: string }[];
  /** Of all topics, the cluster's own too. */
  readonly partitions: readonly CurrentPartition[];
}

export async function readLayout(cluster: Cluster): Promise<ClusterLayout> {
  const { brokers, topics } = await cluster.admin.metadata({ internal: true });
  return {
    brokers: brokers.toSorted((one, other) => one.id - other.id),
    partitions: topics.flatMap(({ name: topic, partitions }) =>
      partitions.map((partition) => ({ topic, ...partition })).sort((one, other) => one.partition - other.partition),
    ),
  };
}

/** The brokers as places for replicas of the `planned` partitions. Only those that run and are wanted take any. */
export function placementBrokers(
  { brokers, partitions }: ClusterLayout,
  isWanted: (id: number) => boolean,
  isPlanned: (partition: CurrentPartition) => boolean = () => true,
): PlacementBroker[] {
  const others = partitions.filter((partition) => !isPlanned(partition));
  return brokers.map(({ id, rack, state }) => ({
    id,
    rack,
    takes: state === 'active' && isWanted(id),
    elsewhere: others.filter(({ replicas }) => replicas.includes(id)).length,
  }));
}

/** Throws an HttpError for a broker that the cluster does not have. */
export function checkBrokers(ids: readonly number[], { brokers }: Pick<ClusterLayout, 'brokers'>): void {
  const unknown = ids.find((wanted) => !brokers.some(({ id }) => id === wanted));
  if (unknown === undefined) return;
  const known = brokers.map(({ id }) => id).join(', ');
  throw new HttpError(404, 'BROKER_ID_NOT_REGISTERED', `there is no broker ${unknown}`, `the cluster has ${known}`);
}
