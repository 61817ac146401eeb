import { NO_LEADER, type NodeId } from '@moldau/core';
import type { Model, Move } from '../explore.ts';
import type { BrokerEvent } from './broker-events.ts';
import { ReplicationCluster } from './replication-cluster.ts';
import type { Broker, BrokerState, Impairment, ReplicationState } from './replication-state.ts';
import { healthyState, nextTask, settle } from './replication-tasks.ts';

const IMPAIRMENTS: readonly Impairment[] = ['missing metadata', 'missing heartbeats', 'cut off', 'slow'];
const NO_RESPONSE: BrokerEvent = { type: 'decided', response: undefined };

export interface ReplicationBounds {
  readonly durability: 'fsync' | 'page-cache';
  readonly appended: number;
  /** The maximum number of data losses: corrupt disks and, with `page-cache`, power losses. */
  readonly losses: number;
}

/**
 * Replication of one partition with the production controller and three production ReplicaManagers. Without faults,
 * brokers take their steps in a fixed order until none is left, and only then do appends, restarts and timeouts happen.
 * Any other order counts as a fault.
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
    if (task === undefined) yield* this.#spontaneousMoves(state);
    else yield task;
    for (const late of state.late)
      yield { what: `the ${late.message.type} arrives late at ${late.to}`, to: this.#cluster.release(state, late) };
  }

  *faults(state: ReplicationState): Iterable<Move<ReplicationState>> {
    for (const broker of state.brokers) {
      if (broker.actor === undefined) continue;
      yield* this.#crashes(state, broker, broker.actor);
      yield* this.#impairments(state, broker);
      yield* this.#delays(state, broker, broker.actor);
      if (broker.actor.view.leads !== undefined)
        yield {
          what: `${broker.id} is paused, so all followers appear to lag`,
          to: this.#cluster.deliver(state, broker.id, 'lag'),
        };
    }
    yield { what: 'another controller takes over', to: this.#cluster.command(state, 'fail over') };
    if (nextTask(this.#cluster, state) !== undefined) yield* this.#spontaneousMoves(state);
  }

  *#spontaneousMoves(state: ReplicationState): Iterable<Move<ReplicationState>> {
    const cluster = this.#cluster;
    const { partition, brokers, hasWaited } = state.controller.view;
    for (const broker of state.brokers) {
      const { id, actor, impairments } = broker;
      const isFenced = brokers.find((one) => one.id === id)!.fenced;
      if (!isFenced && (actor === undefined || impairments.includes('missing heartbeats')))
        yield { what: `the heartbeats of ${id} time out`, to: cluster.command(state, { type: 'silence', id }) };
      if (actor === undefined) yield { what: `${id} starts`, to: cluster.boot(state, broker) };
      for (const impairment of impairments) {
        const others = impairments.filter((other) => other !== impairment);
        yield { what: `${id} is no longer ${impairment}`, to: cluster.with(state, { ...broker, impairments: others }) };
      }
      if (actor?.view.leads !== undefined && state.appended < this.#bounds.appended)
        yield { what: `${id} appends`, to: cluster.append(state, id) };
    }
    if (partition?.leader === NO_LEADER && !hasWaited)
      yield { what: 'the recovery timeout elapses', to: cluster.command(state, 'recovery timeout') };
  }

  /** The process crashes, or the machine loses power and its unflushed data, or the disk is corrupted. */
  *#crashes(state: ReplicationState, broker: Broker, { view }: BrokerState): Iterable<Move<ReplicationState>> {
    const { id } = broker;
    const { records, stored, written } = view;
    yield { what: `${id} crashes`, to: this.#cluster.kill(state, broker, records.slice(0, written)) };
    const losses = state.losses + 1;
    const damaged = { ...state, losses };
    // A topic with `fsync` must survive any number of power losses. With `page-cache` it must survive only one.
    const isPromised = this.#bounds.durability === 'fsync';
    if (isPromised || losses <= this.#bounds.losses)
      yield { what: `${id} loses power`, to: this.#cluster.kill(isPromised ? state : damaged, broker, stored) };
    if (losses <= this.#bounds.losses)
      yield { what: `${id} crashes with a corrupt disk`, to: this.#cluster.kill(damaged, broker, undefined) };
  }

  *#impairments(state: ReplicationState, broker: Broker): Iterable<Move<ReplicationState>> {
    const { id, impairments: present } = broker;
    for (const impairment of IMPAIRMENTS) {
      if (present.includes(impairment)) continue;
      const impairments = IMPAIRMENTS.filter((one) => one === impairment || present.includes(one));
      yield { what: `${id} is ${impairment}`, to: this.#cluster.with(state, { ...broker, impairments }) };
    }
  }

  /** Duplicates a fetch for late delivery, or delays an ISR proposal so that the leader gets no response. */
  *#delays(state: ReplicationState, { id }: Broker, actor: BrokerState): Iterable<Move<ReplicationState>> {
    for (const message of actor.take('emit').outputs) {
      const isProposal = message.type === 'proposal';
      const to = isProposal ? 'controller' : message.type === 'fetch' ? actor.view.follows : undefined;
      const held = to && this.#cluster.hold(state, to, message);
      if (held === undefined) continue;
      const what = `a ${message.type} of ${id} is delayed`;
      yield { what, to: isProposal ? this.#cluster.deliver(held, id, NO_RESPONSE) : held };
    }
  }

  #settle(state: ReplicationState): ReplicationState {
    return settle(this.#cluster, state);
  }

  /** Commits one more record, then kills a broker and lets the controller fence it. */
  #without(state: ReplicationState, id: NodeId): ReplicationState {
    const committed = this.#settle(this.#cluster.append(state, 1 as NodeId));
    const broker = committed.brokers[id - 1]!;
    const dead = this.#cluster.kill(committed, broker, broker.actor!.view.records);
    return this.#settle(this.#cluster.command(dead, { type: 'silence', id }));
  }
}
