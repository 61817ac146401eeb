import type { NodeId } from '@moldau/core';
import type { Move } from '../explore.ts';
import type { BrokerEvent, BrokerOutput } from './broker-events.ts';
import type { ControllerEvent } from './controller-actor.ts';
import type { ReplicationCluster } from './replication-cluster.ts';
import type { Broker, BrokerState, ReplicationState } from './replication-state.ts';

/** Returns undefined if the task would change nothing. */
type Task = (
  cluster: ReplicationCluster,
  state: ReplicationState,
  broker: Broker,
  actor: BrokerState,
) => ReplicationState | undefined;

/**
 * The steps that brokers take by themselves, in priority order. Disk work comes last, so that as much data as possible
 * is unflushed when a crash happens.
 */
const tasks: Readonly<Record<string, Task>> = {
  'applies metadata': (cluster, state, broker) => {
    const [next, ...pending] = broker.pending;
    if (next === undefined || broker.impairments.includes('missing metadata')) return undefined;
    return cluster.deliver(cluster.with(state, { ...broker, pending }), broker.id, next);
  },

  'sends a heartbeat': (cluster, state, { impairments }, actor) => {
    const { id, epoch } = actor.view;
    const isRegistered = state.controller.view.brokers.some((broker) => broker.id === id && broker.epoch === epoch);
    const heartbeat = outgoing(actor, 'heartbeat') as ControllerEvent;
    if (
      impairments.includes('missing heartbeats') ||
      !isRegistered ||
      state.controller.take(heartbeat).after === state.controller
    )
      return undefined;
    return cluster.command(state, heartbeat);
  },

  proposes: (cluster, state, { id, impairments }, actor) => {
    const proposal = outgoing(actor, 'proposal') as ControllerEvent | undefined;
    if (proposal === undefined || impairments.includes('missing heartbeats')) return undefined;
    const response = state.controller.take(proposal).outputs.find(({ type }) => type === 'decided') as BrokerEvent;
    const after = cluster.deliver(cluster.command(state, proposal), id, response);
    return cluster.key(after) === cluster.key(state) ? undefined : after; // a rejected proposal may change nothing
  },

  'fetches from its leader': (cluster, state, { id, impairments }, actor) => {
    const fetch = outgoing(actor, 'fetch') as BrokerEvent | undefined;
    const leader = state.brokers.find((broker) => broker.id === actor.view.follows)?.actor;
    if (fetch === undefined || leader === undefined || impairments.includes('cut off')) return undefined;
    const { outputs, after } = leader.take(fetch);
    const result = outputs.find(({ type }) => type === 'fetched') as BrokerEvent | undefined;
    if (after === leader && (result === undefined || actor.take(result).after === actor)) return undefined;
    const served = cluster.deliver(state, leader.view.id, fetch);
    return result === undefined ? served : cluster.deliver(served, id, result);
  },

  'has written': (cluster, state, { id, impairments }, { view }) =>
    view.isBusy && !impairments.includes('slow') ? cluster.deliver(state, id, 'persist') : undefined,
};

/** Returns the next fault-free step, or undefined if the cluster has settled. */
export function nextTask(cluster: ReplicationCluster, state: ReplicationState): Move<ReplicationState> | undefined {
  for (const [what, task] of Object.entries(tasks)) {
    // Broker 1, the initial leader, acts last, so that the paths in which its own flush is the slowest are covered.
    for (const broker of state.brokers.toReversed()) {
      const to = broker.actor && task(cluster, state, broker, broker.actor);
      if (to !== undefined) return { what: `${broker.id} ${what}`, to };
    }
  }
  return undefined;
}

export function settle(cluster: ReplicationCluster, state: ReplicationState): ReplicationState {
  const task = nextTask(cluster, state);
  return task === undefined ? state : settle(cluster, task.to);
}

/** Returns the state in which all three brokers run and have an empty replica. */
export function healthyState(cluster: ReplicationCluster): ReplicationState {
  let state = cluster.initialState([1, 2, 3] as NodeId[]);
  for (const { id } of state.brokers) state = settle(cluster, cluster.boot(state, state.brokers[id - 1]!));
  return settle(cluster, cluster.command(state, { type: 'create', ...cluster.topic }));
}

function outgoing(actor: BrokerState, wanted: BrokerOutput['type']): BrokerOutput | undefined {
  return actor.take('emit').outputs.find(({ type }) => type === wanted);
}
