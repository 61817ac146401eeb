import type { NodeId, Offset } from '@moldau/core';
import { ActorStates } from '../actor-states.ts';
import type { Model, Move } from '../explore.ts';
import { Interner } from '../interner.ts';
import { RaftActor, type RaftDisk, type RaftMessage, type RaftView, VOTERS } from './raft-actor.ts';
import { brokenRaftRule } from './raft-rules.ts';
import type { Due, RaftNodeState, RaftState } from './raft-state.ts';
import type { RaftRecord } from './tiny-raft-log.ts';

export interface RaftBounds {
  readonly epochs: number;
  readonly appended: number;
}

/**
 * Raft elections and commits with three production RaftNodes. Without faults everything happens in order. A fault is a
 * lost, late or duplicated message, a slow flush, an early timeout or a crash.
 */
export class RaftModel implements Model<RaftState> {
  readonly starts: readonly RaftState[];
  readonly #messages = new Interner<RaftMessage>();
  readonly nodes = new ActorStates((disk: RaftDisk) => new RaftActor(disk), this.#messages);
  readonly #committed = new Interner<readonly RaftRecord[]>();
  readonly #bounds: RaftBounds;

  constructor(bounds: RaftBounds) {
    this.#bounds = bounds;
    const first = VOTERS.map((id) =>
      this.nodes.begin({ id, records: [], committedOffset: 0 as Offset, vote: undefined }),
    );
    const nothing = { late: [], leaders: [], appended: 0, broken: undefined };
    const due = first.flatMap(({ outputs }) => outputs);
    this.starts = [{ ...nothing, nodes: first.map(({ after }) => after), due, committed: this.#committed.one([]) }];
  }

  key({ nodes, due, late, committed, leaders, appended, broken = '' }: RaftState): string {
    const ids = nodes.map(({ id }) => id);
    const next = due.map((one) => (typeof one === 'number' ? -one - 1 : this.#messages.numberOf(one)));
    const held = late.map((message) => this.#messages.numberOf(message));
    return `${ids};${next};${held};${this.#committed.numberOf(committed)};${leaders};${appended}${broken}`;
  }

  *moves(state: RaftState): Iterable<Move<RaftState>> {
    const [first, ...due] = state.due;
    if (first === undefined) yield* this.#spontaneousMoves(state);
    else if (typeof first === 'number')
      yield {
        what: `${first} has flushed`,
        to: this.#after({ ...state, due }, first, state.nodes[first]!.take('flush')),
      };
    else yield { what: describe(first), to: this.#deliver({ ...state, due }, first) };
    for (const message of state.late) {
      const late = state.late.filter((other) => other !== message);
      yield { what: `late: ${describe(message)}`, to: this.#deliver({ ...state, late }, message) };
    }
  }

  *faults(state: RaftState): Iterable<Move<RaftState>> {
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
    for (const { view } of state.nodes) yield { what: `${view.id} crashes`, to: this.#crash(state, view) };
  }

  problem({ broken }: RaftState): string | undefined {
    return broken;
  }

  /**
   * Yields client appends and timeouts. `isSpurious` selects timeouts on nodes that have a working leader or are one.
   */
  *#spontaneousMoves(state: RaftState, isSpurious = false): Iterable<Move<RaftState>> {
    for (const node of state.nodes) {
      const { id, leads, epoch } = node.view;
      if (epoch < this.#bounds.epochs && (state.due.length > 0 || isSpurious === isServed(state.nodes, node)))
        yield { what: `${id} times out`, to: this.#after(state, id, node.take('expire')) };
      if (leads !== undefined && !isSpurious && state.appended < this.#bounds.appended) {
        const appended = state.appended + 1;
        yield { what: `${id} appends`, to: this.#after({ ...state, appended }, id, node.take(appended)) };
      }
    }
  }

  #deliver(state: RaftState, message: RaftMessage): RaftState {
    return this.#after(state, message.to, state.nodes[message.to]!.take(message));
  }

  /** Crashes and restarts a node. It loses its unflushed data and the responses to its earlier requests. */
  #crash(state: RaftState, { id, storedRecords, committedOffset, storedVote }: RaftView): RaftState {
    const lives = (message: Due) =>
      typeof message === 'number' ? message !== id : message.response === undefined || message.to !== id;
    const [due, late] = [state.due.filter(lives), state.late.filter(lives)];
    const disk = { id, records: storedRecords, committedOffset, vote: storedVote };
    return this.#after({ ...state, due, late }, id, this.nodes.begin(disk));
  }

  #after(state: RaftState, id: NodeId, { after, outputs }: ReturnType<RaftNodeState['take']>): RaftState {
    const nodes = state.nodes.with(id, after);
    const due: Due[] = [...state.due, ...outputs];
    if (!after.view.isFlushed && !due.includes(id)) due.push(id);
    const { highWatermark, records } = after.view;
    const more = highWatermark > state.committed.length;
    const committed = more ? this.#committed.one(records.slice(0, highWatermark)) : state.committed;
    const next = { ...state, nodes, due, committed, leaders: withLeader(state.leaders, after.view) };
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

/** Whether the node has a working leader or is one: its fetch is parked at a leader, or a majority fetches from it. */
function isServed(nodes: readonly RaftNodeState[], { view: { id, leads, waiting } }: RaftNodeState): boolean {
  if (leads !== undefined) return waiting.length * 2 >= nodes.length - 1;
  return nodes.some(({ view }) => view.leads !== undefined && view.waiting.includes(id));
}

function describe({ from, to, request: { type, epoch }, response }: RaftMessage): string {
  return response === undefined
    ? `${from} sends to ${to}: ${type} request of epoch ${epoch}`
    : `${from} sends to ${to}: ${type} response of epoch ${epoch}`;
}
