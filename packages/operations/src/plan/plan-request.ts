import { partitionName } from '@moldau/core';
import {
  type CurrentPartition,
  PlacementError,
  planReassignment,
  type Reassignment,
  reassignmentTo,
} from '@moldau/placement';
import { HttpError } from '../http-error.ts';
import { type ClusterLayout, checkBrokers, lacksStore, placementBrokers } from './cluster-layout.ts';
import type { Assignment } from './parse-assignments.ts';

/** What the operator wants a reassignment plan to achieve. Undefined `brokers` means all active brokers. */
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

/**
 * Plans the reassignments. Throws an HttpError for an unknown broker or partition, or if too few brokers are eligible.
 */
export function planRequest(layout: ClusterLayout, request: PlanRequest): Reassignment[] {
  try {
    return plan(layout, request);
  } catch (error) {
    if (!(error instanceof PlacementError)) throw error;
    const remedy = 'start or name more brokers, or lower its replication factor';
    throw new HttpError(409, 'INVALID_REPLICA_ASSIGNMENT', error.message, '', remedy);
  }
}

function plan(layout: ClusterLayout, request: PlanRequest): Reassignment[] {
  if (request.kind === 'assign') return assigned(layout, request);
  const { brokers } = request;
  checkBrokers(brokers ?? [], layout);
  const isNamed = (id: number) => brokers?.includes(id) ?? true;
  const rules = { lacksStore: (id: number, topic: string) => lacksStore(layout.tiering, id, topic) };
  switch (request.kind) {
    case 'drain': {
      const places = placementBrokers(layout, (id) => !isNamed(id));
      const scope = ({ replicas }: CurrentPartition) => replicas.some(isNamed);
      return planReassignment(layout.partitions, places, { ...rules, scope, leave: isNamed, even: false });
    }
    case 'balance': {
      const places = placementBrokers(layout, isNamed);
      const leave = (id: number) =>
        !isNamed(id) || !layout.brokers.some((broker) => broker.id === id && broker.state === 'active');
      return planReassignment(layout.partitions, places, { ...rules, scope: () => true, leave, even: true });
    }
    case 'topics': {
      const names = new Set(request.topics);
      const isPlanned = ({ topic }: CurrentPartition) => names.has(topic);
      return planReassignment(layout.partitions.filter(isPlanned), placementBrokers(layout, isNamed, isPlanned), {
        ...rules,
        scope: () => true,
        leave: (id) => !isNamed(id),
        replicationFactor: request.replicationFactor,
        even: brokers !== undefined,
      });
    }
  }
}

function assigned(
  { partitions }: ClusterLayout,
  { source, assignments }: Extract<PlanRequest, { kind: 'assign' }>,
): Reassignment[] {
  const byName = new Map(partitions.map((current) => [partitionName(current), current]));
  return assignments.flatMap(({ topic, partition, replicas }) => {
    const current = byName.get(`${topic}-${partition}`);
    if (current !== undefined) return reassignmentTo(replicas, current) ?? [];
    throw new HttpError(404, 'UNKNOWN_TOPIC_OR_PARTITION', `${source}: there is no partition ${topic}-${partition}`);
  });
}
