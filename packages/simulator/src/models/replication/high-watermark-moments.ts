import type { NodeId } from '@moldau/core';
import { ReplicationCluster } from './replication-cluster.ts';
import type { ReplicationState } from './replication-state.ts';
import { healthyState, nextTask, settle } from './replication-tasks.ts';

/** The events that must trigger an update of the high watermark. */
export type Moment = 'becoming leader' | 'change of the ISR' | 'local flush' | 'follower fetch' | 'fetch response';

const [ONE, TWO, THREE] = [1, 2, 3] as NodeId[] as [NodeId, NodeId, NodeId];

/**
 * Returns, for each scenario, the step at which the broker's high watermark first increased, or undefined if it never
 * did.
 */
export function highWatermarkMoments(): Record<Moment, string | undefined> {
  const cluster = new ReplicationCluster({ durability: 'fsync', minInsyncReplicas: 1 });
  const appended = cluster.append(healthyState(cluster), ONE);
  const flushed = cluster.deliver(appended, ONE, 'persist');
  const kill = (state: ReplicationState, id: NodeId) => cluster.kill(state, state.brokers[id - 1]!, []);
  const miss = (state: ReplicationState, id: NodeId) => cluster.command(state, { type: 'silence', id });
  const withoutThree = miss(settle(cluster, kill(appended, THREE)), THREE);
  return {
    'local flush': firstRise(cluster, appended, ONE),
    'follower fetch': firstRise(cluster, flushed, ONE),
    'fetch response': firstRise(cluster, appended, TWO),
    'change of the ISR': firstRise(cluster, withoutThree, ONE),
    'becoming leader': firstRise(cluster, miss(kill(withoutThree, ONE), ONE), TWO),
  };
}

function firstRise(cluster: ReplicationCluster, state: ReplicationState, id: NodeId): string | undefined {
  const highWatermark = (of: ReplicationState) => of.brokers[id - 1]!.actor!.view.highWatermark;
  const task = nextTask(cluster, state);
  if (task === undefined || highWatermark(task.to) > highWatermark(state)) return task?.what;
  return firstRise(cluster, task.to, id);
}
