import type { ClusterLayout } from './cluster-layout.ts';
import type { PlanRequest } from './plan-request.ts';

type Layout = Pick<ClusterLayout, 'brokers' | 'hiddenUnknown'>;

const REMEDY = 'run it again as a user with Describe on all topics';

/** Returns one line for each broker that the plan is meant to empty, but does not. Any line makes the plan a failure. */
export function unfinishedDrains({ brokers, hiddenUnknown }: Layout, request: PlanRequest): string[] {
  const emptied = brokers.filter(({ id }) => {
    if (request.kind === 'drain') return request.brokers.includes(id);
    return request.kind === 'balance' && request.brokers?.includes(id) === false;
  });
  if (emptied.length > 0 && hiddenUnknown !== undefined)
    return [`the plan may leave replicas of topics that you may not describe, because ${hiddenUnknown}`];
  return emptied
    .filter(({ hiddenReplicas }) => hiddenReplicas)
    .map(
      ({ id, hiddenReplicas }) =>
        `the plan leaves ${hiddenReplicas} of the replicas on broker ${id}, because their topics are new or you may not describe them; ${REMEDY}`,
    );
}

/** Warns that a plan that balances the cluster has not counted some replicas. */
export function unevenBalance({ brokers }: Layout, { kind }: PlanRequest): string[] {
  const hidden = brokers.reduce((sum, { hiddenReplicas = 0 }) => sum + hiddenReplicas, 0);
  if (kind !== 'balance' || hidden === 0) return [];
  return [`the plan ignores ${hidden} of the replicas, because their topics are new or you may not describe them`];
}
