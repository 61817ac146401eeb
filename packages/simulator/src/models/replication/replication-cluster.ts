import type { NodeId } from '@moldau/core';
import { ActorStates } from '../actor-states.ts';
import { Interner } from '../interner.ts';
import { BrokerActor } from './broker-actor.ts';
import type { BrokerEvent, BrokerOutput, BrokerStart } from './broker-events.ts';
import { ControllerActor, type ControllerEvent, type ControllerOutput } from './controller-actor.ts';
import { brokenByBroker, brokenByController } from './replication-rules.ts';
import type { Broker, Late, ReplicationState } from './replication-state.ts';
import type { ReplicaRecord } from './tiny-log.ts';

/** Settings of the only topic. */
export interface ReplicatedTopic {
  readonly durability: 'fsync' | 'page-cache';
  readonly minInsyncReplicas: number;
}

/** One step of the shipped parts, and what becomes of the whole by it. */
export class ReplicationCluster {
  readonly topic: ReplicatedTopic;
  readonly #said = new Interner<BrokerOutput>();
  readonly #decided = new Interner<ControllerOutput>();
  readonly #brokers = new ActorStates((start: BrokerStart) => new BrokerActor(start), this.#said);
  readonly #controllers = new ActorStates((_: null) => new ControllerActor(), this.#decided);
  readonly #appends = new Interner<BrokerEvent & object>();
  readonly #orders = new Interner<ControllerEvent & object>();
  readonly #records = new Interner<readonly ReplicaRecord[]>();

  constructor(topic: ReplicatedTopic) {
    this.topic = topic;
  }

  key({ controller, brokers, late, committed, appended, losses, broken = '' }: ReplicationState): string {
    let key = `${controller.id}`;
    for (const { actor, disk, pending, troubles } of brokers) {
      key += actor === undefined ? `|-${disk && this.#records.numberOf(disk)}` : `|${actor.id}`;
      for (const metadata of pending) key += `,${this.#decided.numberOf(metadata)}`;
      for (const trouble of troubles) key += trouble;
    }
    const held = late.map((one) => this.#nameOf(one));
    return `${key}|${held}|${this.#records.numberOf(committed)}|${appended}|${losses}${broken}`;
  }

  with(state: ReplicationState, broker: Broker): ReplicationState {
    return { ...state, brokers: state.brokers.with(broker.id - 1, broker) };
  }

  /** A running broker is told something. */
  tell(state: ReplicationState, id: NodeId, event: BrokerEvent): ReplicationState {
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

  /** A broker starts on what its disk has kept, and registers. */
  boot(state: ReplicationState, broker: Broker): ReplicationState {
    const { id, disk } = broker;
    const order = this.#orders.one({ type: 'register', id, lost: disk === undefined });
    const { epoch, metadata } = state.controller.take(order).outputs.find((output) => output.type === 'registered')!;
    const actor = this.#brokers.begin({ id, epoch, metadata, records: disk }).after;
    return this.command(this.with(state, { ...broker, actor, disk: undefined }), order);
  }

  /** `disk`: what it will find there; undefined when it is damaged. */
  kill(state: ReplicationState, broker: Broker, disk: readonly ReplicaRecord[] | undefined): ReplicationState {
    const kept = disk && this.#records.one(disk);
    return this.with(state, { ...broker, actor: undefined, disk: kept, pending: [], troubles: [] });
  }

  append(state: ReplicationState, id: NodeId): ReplicationState {
    const appended = state.appended + 1;
    return this.tell({ ...state, appended }, id, this.#appends.one({ type: 'append', value: appended }));
  }

  /** The message will come too; undefined when it is held up already. */
  hold(state: ReplicationState, to: Late['to'], message: BrokerOutput): ReplicationState | undefined {
    if (state.late.some((one) => one.to === to && one.message === message)) return undefined;
    const late = [...state.late, { to, message }].sort((a, b) => (this.#nameOf(a) < this.#nameOf(b) ? -1 : 1));
    return { ...state, late };
  }

  #nameOf({ to, message }: Late): string {
    return `${to}:${this.#said.numberOf(message)}`;
  }

  /** It comes now, and nobody waits for the answer any more. */
  release(state: ReplicationState, one: Late): ReplicationState {
    const rest = { ...state, late: state.late.filter((other) => other !== one) };
    if (one.to === 'controller') return this.command(rest, one.message as ControllerEvent);
    const isUp = state.brokers[one.to - 1]!.actor !== undefined;
    return isUp ? this.tell(rest, one.to, one.message as BrokerEvent) : rest;
  }

  /** The brokers have never been up. */
  initialState(ids: readonly NodeId[]): ReplicationState {
    const disk = this.#records.one([]);
    const brokers = ids.map((id) => ({ id, actor: undefined, disk, pending: [], troubles: [] }));
    const controller = this.#controllers.begin(null).after;
    return { controller, brokers, late: [], committed: disk, appended: 0, losses: 0, broken: undefined };
  }
}
