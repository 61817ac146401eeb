import {
  type CurrentPartition,
  PlacementError,
  planReassignment,
  type Reassignment,
  reassignmentTo,
} from '@moldau/placement';
import { HttpError } from '../http-error.ts';
import { type ClusterLayout, checkBrokers, placementBrokers } from './cluster-layout.ts';
import type { Assignment } from './parse-assignments.ts';

/** What people ask for. Brokers that are left out are all that run. */
export type PlanRequest =
  | { readonly kind: 'drain'; readonly brokers: readonly number[] }
  | { readonly kind: 'balance'; readonly brokers: readonly number[] | undefined }
  | {
      readonly kind: 'topics';
      readonly topics: readonly string[];
      readonly brokers: readonly number[] | undefined;
      readonly replicationFactor: number | undefined;
    }
  | { readonly kind: 'assign'; readonly source: string; readonly assignments: readonly Assignment[] };

/** Throws an HttpError for a broker or a partition that there is not, and where too few brokers could take the replicas. */
export function planRequest(layout: ClusterLayout, wish: PlanRequest): Reassignment[] {
  try {
    return plan(layout, wish);
  } catch (error) {
    if (!(error instanceof PlacementError)) throw error;
    const remedy = 'start or name more brokers, or lower its replication factor';
    throw new HttpError(409, 'INVALID_REPLICA_ASSIGNMENT', error.message, '', remedy);
  }
}

function plan(layout: ClusterLayout, wish: PlanRequest): Reassignment[] {
  if (wish.kind === 'assign') return assigned(layout, wish);
  const { brokers } = wish;
  checkBrokers(brokers ?? [], layout);
  const isNamed = (id: number) => brokers?.includes(id) ?? true;
  switch (wish.kind) {
    case 'drain': {
      const places = placementBrokers(layout, (id) => !isNamed(id));
      const scope = ({ replicas }: CurrentPartition) => replicas.some(isNamed);
      return planReassignment(layout.partitions, places, { scope, leave: isNamed, even: false });
    }
    case 'balance': {
      const places = placementBrokers(layout, isNamed);
      const leave = (id: number) => !places.some((place) => place.id === id && place.takes);
      return planReassignment(layout.partitions, places, { scope: () => true, leave, even: true });
    }
    case 'topics': {
      const names = new Set(wish.topics);
      const isPlanned = ({ topic }: CurrentPartition) => names.has(topic);
      return planReassignment(layout.partitions.filter(isPlanned), placementBrokers(layout, isNamed, isPlanned), {
        scope: () => true,
        leave: (id) => !isNamed(id),
        replicationFactor: wish.replicationFactor,
        even: brokers !== undefined,
      });
    }
  }
}

function assigned(
  { partitions }: ClusterLayout,
  { source, assignments }: Extract<PlanRequest, { kind: 'assign' }>,
): Reassignment[] {
  const byName = new Map(partitions.map((held) => [`${held.topic}-${held.partition}`, held]));
  return assignments.flatMap(({ topic, partition, replicas }) => {
    const held = byName.get(`${topic}-${partition}`);
    if (held !== undefined) return reassignmentTo(replicas, held) ?? [];
    throw new HttpError(404, 'UNKNOWN_TOPIC_OR_PARTITION', `${source}: there is no partition ${topic}-${partition}`);
  });
}
