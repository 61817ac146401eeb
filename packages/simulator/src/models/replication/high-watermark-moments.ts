import type { NodeId } from '@moldau/core';
import { ReplicationCluster } from './replication-cluster.ts';
import type { ReplicationState } from './replication-state.ts';
import { healthyState, nextTask, settle } from './replication-tasks.ts';

/** One for each reason that there is to look at the HighWatermark again. */
export type Moment = 'becoming leader' | 'change of the ISR' | 'local flush' | 'follower fetch' | 'fetch response';

const [ONE, TWO, THREE] = [1, 2, 3] as NodeId[] as [NodeId, NodeId, NodeId];

/** What happened when the HighWatermark of the broker concerned first rose; undefined: it never did. */
export function highWatermarkMoments(): Record<Moment, string | undefined> {
  const cluster = new ReplicationCluster({ durability: 'fsync', minInsyncReplicas: 1 });
  const appended = cluster.append(healthyState(cluster), ONE);
  const flushed = cluster.tell(appended, ONE, 'persist');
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
