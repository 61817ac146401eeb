import type { NodeId } from '@moldau/core';
import type { Move } from '../explore.ts';
import type { BrokerEvent, BrokerOutput } from './broker-events.ts';
import type { ControllerEvent } from './controller-actor.ts';
import type { ReplicationCluster } from './replication-cluster.ts';
import type { Broker, BrokerState, ReplicationState } from './replication-state.ts';

/** Answers undefined where it would change nothing. */
type Task = (
  cluster: ReplicationCluster,
  state: ReplicationState,
  broker: Broker,
  actor: BrokerState,
) => ReplicationState | undefined;

/** What brokers do by themselves, the most urgent first. Disks come last, so that a crash finds much to undo. */
const tasks: Readonly<Record<string, Task>> = {
  'hears of a decision': (cluster, state, broker) => {
    const [next, ...pending] = broker.pending;
    if (next === undefined || broker.troubles.includes('deaf')) return undefined;
    return cluster.tell(cluster.with(state, { ...broker, pending }), broker.id, next);
  },

  'speaks to the controller': (cluster, state, { troubles }, actor) => {
    const { id, epoch } = actor.view;
    const isRegistered = state.controller.view.brokers.some((broker) => broker.id === id && broker.epoch === epoch);
    const beat = said(actor, 'beat') as ControllerEvent;
    if (troubles.includes('mute') || !isRegistered || state.controller.take(beat).after === state.controller)
      return undefined;
    return cluster.command(state, beat);
  },

  proposes: (cluster, state, { id, troubles }, actor) => {
    const proposal = said(actor, 'proposal') as ControllerEvent | undefined;
    if (proposal === undefined || troubles.includes('mute')) return undefined;
    const verdict = state.controller.take(proposal).outputs.find(({ type }) => type === 'decided') as BrokerEvent;
    const after = cluster.tell(cluster.command(state, proposal), id, verdict);
    return cluster.key(after) === cluster.key(state) ? undefined : after; // refused, and proposed again
  },

  'copies from its leader': (cluster, state, { id, troubles }, actor) => {
    const fetch = said(actor, 'fetch') as BrokerEvent | undefined;
    const leader = state.brokers.find((broker) => broker.id === actor.view.follows)?.actor;
    if (fetch === undefined || leader === undefined || troubles.includes('cut off')) return undefined;
    const { outputs, after } = leader.take(fetch);
    const answer = outputs.find(({ type }) => type === 'fetched') as BrokerEvent | undefined;
    if (after === leader && (answer === undefined || actor.take(answer).after === actor)) return undefined;
    const served = cluster.tell(state, leader.view.id, fetch);
    return answer === undefined ? served : cluster.tell(served, id, answer);
  },

  'has written': (cluster, state, { id, troubles }, { view }) =>
    view.isBusy && !troubles.includes('slow') ? cluster.tell(state, id, 'persist') : undefined,
};

/** What comes next when nothing goes wrong; undefined: all is settled. */
export function nextTask(cluster: ReplicationCluster, state: ReplicationState): Move<ReplicationState> | undefined {
  for (const [what, task] of Object.entries(tasks)) {
    // The leader of the beginning comes last: its own disk often decides what is committed.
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

function said(actor: BrokerState, wanted: BrokerOutput['type']): BrokerOutput | undefined {
  return actor.take('speak').outputs.find(({ type }) => type === wanted);
}
