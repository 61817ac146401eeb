import type { NodeId } from '@moldau/core';
import { ActorStates } from '../actor-states.ts';
import { Interner } from '../interner.ts';
import { BrokerActor } from './broker-actor.ts';
import type { BrokerEvent, BrokerOutput, BrokerStart } from './broker-events.ts';
import { ControllerActor, type ControllerEvent, type ControllerOutput } from './controller-actor.ts';
import { brokenByBroker, brokenByController } from './replication-rules.ts';
import type { Broker, Late, ReplicationState } from './replication-state.ts';
import type { ReplicaRecord } from './tiny-log.ts';

/** The settings of the only topic. */
export interface ReplicatedTopic {
  readonly durability: 'fsync' | 'page-cache';
  readonly minInsyncReplicas: number;
}

/** Applies one step of a broker or of the controller to the state of the whole cluster. */
export class ReplicationCluster {
  readonly topic: ReplicatedTopic;
  readonly #brokerOutputs = new Interner<BrokerOutput>();
  readonly #decided = new Interner<ControllerOutput>();
  readonly #brokers = new ActorStates((start: BrokerStart) => new BrokerActor(start), this.#brokerOutputs);
  readonly #controllers = new ActorStates((_: null) => new ControllerActor(), this.#decided);
  readonly #appends = new Interner<BrokerEvent & object>();
  readonly #orders = new Interner<ControllerEvent & object>();
  readonly #records = new Interner<readonly ReplicaRecord[]>();

  constructor(topic: ReplicatedTopic) {
    this.topic = topic;
  }

  key({ controller, brokers, late, committed, appended, losses, broken = '' }: ReplicationState): string {
    let key = `${controller.id}`;
    for (const { actor, disk, pending, impairments } of brokers) {
      key += actor === undefined ? `|-${disk && this.#records.numberOf(disk)}` : `|${actor.id}`;
      for (const metadata of pending) key += `,${this.#decided.numberOf(metadata)}`;
      for (const impairment of impairments) key += impairment;
    }
    const held = late.map((one) => this.#nameOf(one));
    return `${key}|${held}|${this.#records.numberOf(committed)}|${appended}|${losses}${broken}`;
  }

  with(state: ReplicationState, broker: Broker): ReplicationState {
    return { ...state, brokers: state.brokers.with(broker.id - 1, broker) };
  }

  /** Delivers an event to a running broker. */
  deliver(state: ReplicationState, id: NodeId, event: BrokerEvent): ReplicationState {
    const broker = state.brokers[id - 1]!;
    const { after, outputs } = broker.actor!.take(event);
    const { highWatermark, records } = after.view;
    const shown =
      highWatermark > state.committed.length ? this.#records.one(records.slice(0, highWatermark)) : undefined;
    const next = { ...this.with(state, { ...broker, actor: after }), committed: shown ?? state.committed };
    const acknowledged = outputs.flatMap((output) => (output.type === 'acknowledged' ? [output.value] : []));
    return { ...next, broken: state.broken ?? brokenByBroker(state, next, after, acknowledged) };
  }

  command(state: ReplicationState, event: ControllerEvent): ReplicationState {
    const order = typeof event === 'string' ? event : this.#orders.one(event);
    const { after, outputs } = state.controller.take(order);
    const decisions = outputs.filter((output) => output.type === 'metadata');
    const brokers = state.brokers.map((broker) =>
      broker.actor === undefined || decisions.length === 0
        ? broker
        : { ...broker, pending: [...broker.pending, ...decisions] },
    );
    const broken = state.broken ?? brokenByController(state.controller, after);
    return { ...state, controller: after, brokers, broken };
  }

  /** Starts a broker from the contents of its disk and registers it. */
  boot(state: ReplicationState, broker: Broker): ReplicationState {
    const { id, disk } = broker;
    const order = this.#orders.one({ type: 'register', id, lost: disk === undefined });
    const { epoch, metadata } = state.controller.take(order).outputs.find((output) => output.type === 'registered')!;
    const actor = this.#brokers.begin({ id, epoch, metadata, records: disk }).after;
    return this.command(this.with(state, { ...broker, actor, disk: undefined }), order);
  }

  /** Stops a broker. `disk` is what it finds when it restarts, or undefined if its replica is corrupt. */
  kill(state: ReplicationState, broker: Broker, disk: readonly ReplicaRecord[] | undefined): ReplicationState {
    const kept = disk && this.#records.one(disk);
    return this.with(state, { ...broker, actor: undefined, disk: kept, pending: [], impairments: [] });
  }

  append(state: ReplicationState, id: NodeId): ReplicationState {
    const appended = state.appended + 1;
    return this.deliver({ ...state, appended }, id, this.#appends.one({ type: 'append', value: appended }));
  }

  /** Keeps a copy of the message for late delivery. Returns undefined if one is already held. */
  hold(state: ReplicationState, to: Late['to'], message: BrokerOutput): ReplicationState | undefined {
    if (state.late.some((one) => one.to === to && one.message === message)) return undefined;
    const late = [...state.late, { to, message }].sort((a, b) => (this.#nameOf(a) < this.#nameOf(b) ? -1 : 1));
    return { ...state, late };
  }

  #nameOf({ to, message }: Late): string {
    return `${to}:${this.#brokerOutputs.numberOf(message)}`;
  }

  /** Delivers a held message. Its response is dropped. */
  release(state: ReplicationState, one: Late): ReplicationState {
    const rest = { ...state, late: state.late.filter((other) => other !== one) };
    if (one.to === 'controller') return this.command(rest, one.message as ControllerEvent);
    const isUp = state.brokers[one.to - 1]!.actor !== undefined;
    return isUp ? this.deliver(rest, one.to, one.message as BrokerEvent) : rest;
  }

  /** Returns the state before any broker has started. */
  initialState(ids: readonly NodeId[]): ReplicationState {
    const disk = this.#records.one([]);
    const brokers = ids.map((id) => ({ id, actor: undefined, disk, pending: [], impairments: [] }));
    const controller = this.#controllers.begin(null).after;
    return { controller, brokers, late: [], committed: disk, appended: 0, losses: 0, broken: undefined };
  }
}
