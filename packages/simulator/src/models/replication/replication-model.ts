import { NO_LEADER, type NodeId } from '@moldau/core';
import type { Model, Move } from '../explore.ts';
import type { BrokerEvent } from './broker-events.ts';
import { ReplicationCluster } from './replication-cluster.ts';
import type { Broker, BrokerState, ReplicationState, Trouble } from './replication-state.ts';
import { healthyState, nextTask, settle } from './replication-tasks.ts';

const TROUBLES: readonly Trouble[] = ['deaf', 'mute', 'cut off', 'slow'];
const NO_ANSWER: BrokerEvent = { type: 'decided', verdict: undefined };

export interface ReplicationBounds {
  readonly durability: 'fsync' | 'page-cache';
  readonly appended: number;
  /** Disks that lose what they should have kept. */
  readonly losses: number;
}

/**
 * Replication of one partition: the shipped controller, and the shipped ReplicaManager three times. By itself all settles in
 * one order. What clients, operators and time do comes when it has settled; everything else is a fault.
 */
export class ReplicationModel implements Model<ReplicationState> {
  readonly starts: readonly ReplicationState[];
  readonly #bounds: ReplicationBounds;
  readonly #cluster: ReplicationCluster;

  constructor(bounds: ReplicationBounds) {
    this.#bounds = bounds;
    this.#cluster = new ReplicationCluster({ durability: bounds.durability, minInsyncReplicas: 2 });
    const well = healthyState(this.#cluster);
    const justEnough = this.#without(well, 3 as NodeId);
    this.starts = [well, justEnough, this.#without(justEnough, 2 as NodeId)];
  }

  key(state: ReplicationState): string {
    return this.#cluster.key(state);
  }

  problem({ broken }: ReplicationState): string | undefined {
    return broken;
  }

  *moves(state: ReplicationState): Iterable<Move<ReplicationState>> {
    const task = nextTask(this.#cluster, state);
    if (task === undefined) yield* this.#initiatives(state);
    else yield task;
    for (const late of state.late)
      yield { what: `the ${late.message.type} arrives late at ${late.to}`, to: this.#cluster.release(state, late) };
  }

  *faults(state: ReplicationState): Iterable<Move<ReplicationState>> {
    for (const broker of state.brokers) {
      if (broker.actor === undefined) continue;
      yield* this.#ends(state, broker, broker.actor);
      yield* this.#troubles(state, broker);
      yield* this.#delays(state, broker, broker.actor);
      if (broker.actor.view.leads !== undefined)
        yield {
          what: `${broker.id} stands still, and all seem to lag`,
          to: this.#cluster.tell(state, broker.id, 'lag'),
        };
    }
    yield { what: 'another controller takes over', to: this.#cluster.command(state, 'fail over') };
    if (nextTask(this.#cluster, state) !== undefined) yield* this.#initiatives(state);
  }

  *#initiatives(state: ReplicationState): Iterable<Move<ReplicationState>> {
    const cluster = this.#cluster;
    const { partition, brokers, hasWaited } = state.controller.view;
    for (const broker of state.brokers) {
      const { id, actor, troubles } = broker;
      const isFenced = brokers.find((one) => one.id === id)!.fenced;
      if (!isFenced && (actor === undefined || troubles.includes('mute')))
        yield { what: `the controller misses ${id}`, to: cluster.command(state, { type: 'silence', id }) };
      if (actor === undefined) yield { what: `${id} starts`, to: cluster.boot(state, broker) };
      for (const trouble of troubles) {
        const others = troubles.filter((other) => other !== trouble);
        yield { what: `${id} is no longer ${trouble}`, to: cluster.with(state, { ...broker, troubles: others }) };
      }
      if (actor?.view.leads !== undefined && state.appended < this.#bounds.appended)
        yield { what: `${id} appends`, to: cluster.append(state, id) };
    }
    if (partition?.leader === NO_LEADER && !hasWaited)
      yield { what: 'the controller has waited long enough', to: cluster.command(state, 'patience') };
  }

  /** The process dies; or the power goes, and with it what was not flushed; or the disk is damaged. */
  *#ends(state: ReplicationState, broker: Broker, { view }: BrokerState): Iterable<Move<ReplicationState>> {
    const { id } = broker;
    const { records, stored, written } = view;
    yield { what: `${id} crashes`, to: this.#cluster.kill(state, broker, records.slice(0, written)) };
    const losses = state.losses + 1;
    const damaged = { ...state, losses };
    // A topic that flushes must survive any loss of power. One that does not is promised to survive one at a time.
    const isPromised = this.#bounds.durability === 'fsync';
    if (isPromised || losses <= this.#bounds.losses)
      yield { what: `${id} loses power`, to: this.#cluster.kill(isPromised ? state : damaged, broker, stored) };
    if (losses <= this.#bounds.losses)
      yield { what: `${id} dies, its disk damaged`, to: this.#cluster.kill(damaged, broker, undefined) };
  }

  *#troubles(state: ReplicationState, broker: Broker): Iterable<Move<ReplicationState>> {
    const { id, troubles: present } = broker;
    for (const trouble of TROUBLES) {
      if (present.includes(trouble)) continue;
      const troubles = TROUBLES.filter((one) => one === trouble || present.includes(one));
      yield { what: `${id} is ${trouble}`, to: this.#cluster.with(state, { ...broker, troubles }) };
    }
  }

  /** A copy of what it says now will come again; or a proposal is held up, and its leader gets no answer. */
  *#delays(state: ReplicationState, { id }: Broker, actor: BrokerState): Iterable<Move<ReplicationState>> {
    for (const message of actor.take('speak').outputs) {
      const isProposal = message.type === 'proposal';
      const to = isProposal ? 'controller' : message.type === 'fetch' ? actor.view.follows : undefined;
      const held = to && this.#cluster.hold(state, to, message);
      if (held === undefined) continue;
      const what = `a ${message.type} of ${id} is held up`;
      yield { what, to: isProposal ? this.#cluster.tell(held, id, NO_ANSWER) : held };
    }
  }

  #settle(state: ReplicationState): ReplicationState {
    return settle(this.#cluster, state);
  }

  /** One more record is committed, then a broker dies and is missed. */
  #without(state: ReplicationState, id: NodeId): ReplicationState {
    const committed = this.#settle(this.#cluster.append(state, 1 as NodeId));
    const broker = committed.brokers[id - 1]!;
    const dead = this.#cluster.kill(committed, broker, broker.actor!.view.records);
    return this.#settle(this.#cluster.command(dead, { type: 'silence', id }));
  }
}
