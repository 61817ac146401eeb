import type { NodeId } from '@moldau/core';
import type { VoterChange } from '@moldau/raft';
import { ActorStates } from '../actor-states.ts';
import type { Model, Move } from '../explore.ts';
import { Interner } from '../interner.ts';
import { FairRun, failureOf } from './fair-run.ts';
import { RaftActor } from './raft-actor.ts';
import { brokenRaftRule } from './raft-rules.ts';
import { type RaftScenario, type RaftStart, replacedDisk } from './raft-scenarios.ts';
import type { Due, RaftNodeState, RaftState } from './raft-state.ts';
import { diskOf, type RaftDisk, type RaftMessage, type RaftView, timeoutsOf } from './raft-view.ts';
import { StuckQuorum } from './stuck-quorum.ts';
import { type RaftRecord, recordedVoters } from './tiny-raft-log.ts';

type Step = ReturnType<RaftNodeState['take']>;

/**
 * Raft elections, commits and voter changes with production RaftNodes. Without faults everything happens in order. A
 * fault is a lost, late or duplicated message, a slow flush, an early timeout or a crash. Where voters change, it is
 * also a network partition, a lost disk, or a change that the operator did not plan.
 */
export class RaftModel implements Model<RaftState> {
  readonly starts: readonly RaftState[];
  readonly #messages = new Interner<RaftMessage>();
  readonly nodes = new ActorStates((disk: RaftDisk) => new RaftActor(disk), this.#messages);
  readonly #committed = new Interner<readonly RaftRecord[]>();
  readonly #changes = new Interner<VoterChange>();
  readonly #restarts = new Map<RaftNodeState, Step>();
  readonly #stuck = new StuckQuorum(this.#messages, (node) => this.#restart(node).after);
  readonly #scenario: RaftScenario;

  constructor(scenario: RaftScenario) {
    this.#scenario = scenario;
    this.starts = scenario.starts.map((start) => this.#start(start));
  }

  #start({ disks, leader, plan, cutOff = 0 }: RaftStart): RaftState {
    const first = disks.map((disk) => this.nodes.begin(disk));
    const nothing = { late: [], leaders: [], appended: 0, committedIn: 0, cutOff, changes: 0 };
    const state: RaftState = {
      ...nothing,
      nodes: first.map(({ after }) => after),
      due: first.flatMap(({ outputs }) => outputs),
      committed: this.#committed.one([]),
      plan: plan.map((change) => this.#changes.one(change)),
      wiped: undefined,
      broken: undefined,
    };
    if (leader === undefined) return state;
    const fair = new FairRun(this.#messages, state.nodes);
    fair.timeOut(leader);
    for (const { view } of state.nodes) if (!isServed(fair.nodes, fair.nodes[view.id]!)) fair.timeOut(view.id);
    const { view } = fair.nodes[leader]!;
    const committed = this.#committed.one(view.records);
    return { ...state, nodes: fair.nodes, due: [], committed, committedIn: view.epoch, leaders: withLeader([], view) };
  }

  key(state: RaftState): string {
    const { nodes, due, late, committed, committedIn, leaders, appended, broken = '' } = state;
    const ids = nodes.map(({ id }) => id);
    const next = due.map((one) => (typeof one === 'number' ? -one - 1 : this.#messages.numberOf(one)));
    const held = late.map((message) => this.#messages.numberOf(message));
    const plan = state.plan.map((change) => this.#changes.numberOf(change));
    const history = [this.#committed.numberOf(committed), committedIn, appended, state.changes, state.wiped?.id];
    return [ids, next, held, history, leaders, plan, state.cutOff, broken].join(';');
  }

  *moves(state: RaftState): Iterable<Move<RaftState>> {
    const [first, ...due] = state.due;
    if (first === undefined) {
      yield* this.#spontaneousMoves(state);
      yield* this.#voterChanges(state, state.plan.slice(0, 1));
    } else if (typeof first === 'number')
      yield {
        what: `${first} has flushed`,
        to: this.#after({ ...state, due }, first, state.nodes[first]!.take('flush')),
      };
    else if (isCut(state, first.from, first.to))
      yield { what: `lost: ${describe(first)}`, to: this.#lose({ ...state, due }, first) };
    else yield { what: describe(first), to: this.#deliver({ ...state, due }, first) };
    for (const message of state.late) {
      const late = state.late.filter((other) => other !== message);
      yield { what: `late: ${describe(message)}`, to: this.#deliver({ ...state, late }, message) };
    }
  }

  *faults(state: RaftState): Iterable<Move<RaftState>> {
    if (this.#scenario.changes > 0) yield* this.#operationFaults(state);
    if (this.#scenario.hasOnlyOperationFaults) return;
    const [first, ...due] = state.due;
    if (typeof first === 'number') yield { what: `${first} flushes later`, to: { ...state, due } };
    else if (first !== undefined) {
      const late = this.#sorted([...state.late, first]);
      yield { what: `delayed: ${describe(first)}`, to: { ...state, due, late } };
      yield {
        what: `${describe(first)}, and a duplicate is delayed`,
        to: this.#deliver({ ...state, due, late }, first),
      };
    }
    yield* this.#spontaneousMoves(state, first === undefined);
    for (const node of state.nodes)
      yield { what: `${node.view.id} crashes`, to: this.#replace(state, node.view.id, this.#restart(node)) };
  }

  problem(state: RaftState): string | undefined {
    return state.broken ?? (this.#scenario.changes > 0 ? this.#stuck.problem(state) : undefined);
  }

  *#operationFaults(state: RaftState): Iterable<Move<RaftState>> {
    const views = state.nodes.map(({ view }) => view);
    // The last node is always on the other side, so that each partition has one mask.
    for (let cutOff = 0; cutOff < 2 ** (views.length - 1); cutOff++) {
      const side = views.map(({ id }) => id).filter((id) => cutOff & (1 << id));
      const what = cutOff === 0 ? 'the network heals' : `the nodes [${side}] are cut off from the others`;
      if (cutOff !== state.cutOff) yield { what, to: { ...state, cutOff } };
    }
    const keys = views.map(({ identity: { id, directoryId } }) => ({ id, directoryId }));
    if (state.wiped !== undefined)
      keys.push({ id: state.wiped.view.id, directoryId: state.wiped.view.identity.directoryId });
    const changes = keys.flatMap((key) => (['add', 'remove'] as const).map((type) => this.#changes.one({ type, key })));
    yield* this.#voterChanges(state, changes);
    if (!canLoseDisk(state)) return;
    for (const wiped of state.nodes) {
      const { id, identity } = wiped.view;
      const step = this.nodes.begin(replacedDisk(identity));
      yield { what: `${id} loses its disk`, to: this.#replace({ ...state, wiped }, id, step) };
    }
  }

  *#voterChanges(state: RaftState, changes: readonly VoterChange[]): Iterable<Move<RaftState>> {
    if (state.changes >= this.#scenario.changes) return;
    for (const node of state.nodes) {
      const { id, leads } = node.view;
      for (const change of leads === undefined ? [] : changes) {
        const step = node.take(change);
        if (step.after === node) continue;
        const next = { ...state, changes: state.changes + 1, plan: state.plan.slice(1) };
        const what = `${id} changes the voters: ${change.type} ${'key' in change ? change.key.directoryId : 'their keys'}`;
        yield { what, to: this.#after(next, id, step) };
      }
    }
  }

  /**
   * Yields client appends and timeouts. `isSpurious` selects timeouts on nodes that have a working leader or are one.
   */
  *#spontaneousMoves(state: RaftState, isSpurious = false): Iterable<Move<RaftState>> {
    for (const node of state.nodes) {
      const { id, leads, epoch } = node.view;
      const isTimely = state.due.length > 0 || isSpurious === isServed(state.nodes, node, state);
      for (const timeout of epoch < this.#scenario.epochs && isTimely ? timeoutsOf(node.view) : [])
        yield { what: `${id} times out`, to: this.#after(state, id, node.take(timeout)) };
      if (leads !== undefined && !isSpurious && state.appended < this.#scenario.appended) {
        const appended = state.appended + 1;
        yield { what: `${id} appends`, to: this.#after({ ...state, appended }, id, node.take(appended)) };
      }
    }
  }

  #deliver(state: RaftState, message: RaftMessage): RaftState {
    return this.#after(state, message.to, state.nodes[message.to]!.take(message));
  }

  /** Drops a message at a partition. The node that sent the request sees it fail. */
  #lose(state: RaftState, message: RaftMessage): RaftState {
    return this.#deliver(state, failureOf(this.#messages, message));
  }

  #restart(node: RaftNodeState): Step {
    const step = this.#restarts.get(node) ?? this.nodes.begin(diskOf(node.view));
    this.#restarts.set(node, step);
    return step;
  }

  /** Replaces the process of a node. It loses its unflushed data and the responses to its earlier requests. */
  #replace(state: RaftState, id: NodeId, step: Step): RaftState {
    const lives = (message: Due) =>
      typeof message === 'number' ? message !== id : message.response === undefined || message.to !== id;
    return this.#after({ ...state, due: state.due.filter(lives), late: state.late.filter(lives) }, id, step);
  }

  #after(state: RaftState, id: NodeId, { after, outputs }: Step): RaftState {
    const nodes = state.nodes.with(id, after);
    const due: Due[] = [...state.due, ...outputs];
    if (!after.view.isFlushed && !due.includes(id)) due.push(id);
    const { highWatermark, records, epoch } = after.view;
    const more = highWatermark > state.committed.length;
    const committed = more ? this.#committed.one(records.slice(0, highWatermark)) : state.committed;
    const committedIn = more ? epoch : state.committedIn;
    const next = { ...state, nodes, due, committed, committedIn, leaders: withLeader(state.leaders, after.view) };
    return { ...next, broken: state.broken ?? brokenRaftRule(state, next, after.view) };
  }

  #sorted(messages: readonly RaftMessage[]): RaftMessage[] {
    return [...new Set(messages)].sort((a, b) => this.#messages.numberOf(a) - this.#messages.numberOf(b));
  }
}

/** Records the first leader of each epoch. */
function withLeader(leaders: RaftState['leaders'], { id, leads }: RaftView): RaftState['leaders'] {
  if (leads === undefined || leaders[leads] !== undefined) return leaders;
  return Array.from({ length: Math.max(leaders.length, leads + 1) }, (_, epoch) =>
    epoch === leads ? id : leaders[epoch],
  );
}

function isCut({ cutOff }: Pick<RaftState, 'cutOff'>, a: NodeId, b: NodeId): boolean {
  return ((cutOff >> a) & 1) !== ((cutOff >> b) & 1);
}

/**
 * One disk may be lost, but not while a leader of a static quorum runs. Such a leader counts by node id, so a deposed
 * one would count the node that has forgotten the newer epoch (R13).
 */
function canLoseDisk({ nodes, wiped }: RaftState): boolean {
  const views = nodes.map(({ view }) => view);
  if (
    wiped !== undefined ||
    views.some(({ identity }) => identity.directoryId === replacedDisk(identity).identity.directoryId)
  )
    return false;
  return !views.some(({ leads, records }) => leads !== undefined && recordedVoters(records) === undefined);
}

/** Whether the node has a working leader or is one: its fetch is parked at a leader, or a majority fetches from it. */
function isServed(nodes: readonly RaftNodeState[], { view }: RaftNodeState, network = { cutOff: 0 }): boolean {
  const serves = (leader: RaftView, id: NodeId) => leader.waiting.includes(id) && !isCut(network, leader.id, id);
  if (view.leads === undefined) return nodes.some((node) => serves(node.view, view.id));
  const voters = recordedVoters(view.records)?.map(({ id }) => id) ?? view.identity.staticVoters;
  return voters.filter((id) => id === view.id || serves(view, id)).length * 2 > voters.length;
}

function describe({ from, to, request: { type, epoch }, response }: RaftMessage): string {
  return response === undefined
    ? `${from} sends to ${to}: ${type} request of epoch ${epoch}`
    : `${from} sends to ${to}: ${type} response of epoch ${epoch}`;
}
