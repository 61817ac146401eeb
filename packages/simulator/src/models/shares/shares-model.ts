import { RecordState, type StoredShareState } from '@moldau/coordinator';
import { type ActorState, ActorStates } from '../actor-states.ts';
import type { Model, Move } from '../explore.ts';
import { Interner } from '../interner.ts';
import { ShareCoordinatorActor } from './share-coordinator-actor.ts';
import { type LeaderStart, type LeaderView, ShareLeaderActor } from './share-leader-actor.ts';
import {
  type AckType,
  type CoordinatorInput,
  type CoordinatorOutput,
  type CoordinatorView,
  type Holding,
  type LeaderInput,
  type LeaderOutput,
  RECORDS,
} from './share-messages.ts';

export interface SharesBounds {
  /** The fetches, acknowledgements and disconnects of all members together. */
  readonly requests: number;
  readonly faults: number;
}

interface Leader {
  readonly actor: ActorState<LeaderInput, LeaderOutput, LeaderView>;
  /** The response to its call, which is on its way. */
  readonly reply: LeaderInput | undefined;
  /** The deliveries that members may still acknowledge. `isHeld` is false once the member has given up the lock. */
  readonly deliveries: readonly (Holding & { readonly isHeld: boolean })[];
}

/** What has happened to one record since the last reset. */
interface RecordHistory {
  readonly isAccepted: boolean;
  readonly hasLetter: boolean;
  /** The lowest leader epoch in which an accept or a reject was confirmed. */
  readonly confirmedIn: number | undefined;
}

interface State {
  /** By leader epoch. The first goes on after the second is elected. */
  readonly leaders: readonly Leader[];
  readonly coordinator: ActorState<CoordinatorInput, CoordinatorOutput, CoordinatorView>;
  /** A call that has timed out, and may still arrive. */
  readonly late: CoordinatorInput | undefined;
  readonly records: readonly RecordHistory[];
  readonly left: SharesBounds;
  readonly problem?: string | undefined;
}

const MEMBERS = ['a', 'b'];
const UNTOUCHED = Array<RecordHistory>(RECORDS).fill({ isAccepted: false, hasLetter: false, confirmedIn: undefined });

/** One share-partition with two records, two members, two leaders, and a coordinator that fails over at every step. */
export class SharesModel implements Model<State> {
  readonly starts: readonly State[];
  readonly #leaderInputs = new Interner<LeaderInput>();
  readonly #coordinatorInputs = new Interner<CoordinatorInput>();
  readonly #leaders = new ActorStates(
    (start: LeaderStart) => new ShareLeaderActor(start),
    new Interner<LeaderOutput>(),
  );

  constructor(bounds: SharesBounds) {
    const coordinators = new ActorStates(() => new ShareCoordinatorActor(), new Interner<CoordinatorOutput>());
    const { after: coordinator } = coordinators.begin({});
    this.starts = [this.#begin({ leaders: [], coordinator, late: undefined, records: UNTOUCHED, left: bounds }, 0, 1)];
  }

  *moves(state: State): Iterable<Move<State>> {
    for (const [index, { actor, reply }] of state.leaders.entries()) {
      const { phase, isCalling, hasTimer, letters, writerEpoch } = actor.view;
      const move = (what: string, to: State) => ({ what: `leader ${index} ${what}`, to });
      if (phase === 'closed' && index === state.leaders.length - 1)
        yield move('opens again', this.#begin(state, index, writerEpoch + 1));
      if (phase === 'closed') continue;
      if (reply !== undefined) yield move('gets its response', this.#input(state, index, reply));
      else if (isCalling) yield move('reaches the coordinator', this.#deliverCall(state, index));
      if (hasTimer) yield move('calls', this.#input(state, index, { type: 'flush' }));
      if (letters !== undefined) yield move('commits its dead letters', this.#commitLetters(state, index, letters));
      if (phase === 'open' && state.left.requests > 0) yield* this.#requests(state, index);
    }
    if (state.late !== undefined) {
      const to = { ...state, coordinator: state.coordinator.take(state.late).after, late: undefined };
      yield { what: 'the late call arrives', to };
    }
  }

  *faults(before: State): Iterable<Move<State>> {
    if (before.left.faults === 0) return;
    const state = { ...before, left: { ...before.left, faults: before.left.faults - 1 } };
    for (const [index, { actor }] of state.leaders.entries())
      if (actor.view.isCalling) {
        const late = this.#coordinatorInputs.one({ type: 'call', operation: actor.view.operation! });
        yield {
          what: `the call of leader ${index} times out`,
          to: this.#input({ ...state, late }, index, { type: 'reply' }),
        };
      }
    if (state.leaders.length === 1) yield { what: 'leader 1 is elected', to: this.#begin(state, 1, 1) };
    const { after: coordinator } = state.coordinator.take(this.#coordinatorInputs.one({ type: 'reset' }));
    yield { what: 'the group is reset', to: { ...state, coordinator, records: UNTOUCHED } };
  }

  key({ leaders, coordinator, late, records, left, problem }: State): string {
    const ofLeaders = leaders.map(({ actor, reply, deliveries }) => {
      if (actor.view.phase === 'closed') return `closed ${actor.view.writerEpoch}`;
      const held = deliveries.map(({ member, offset, isHeld }) => `${member}${offset}${isHeld ? '!' : ''}`).sort();
      return `${actor.id} ${reply && this.#leaderInputs.numberOf(reply)} ${held}`;
    });
    const ofRecords = records.map(
      (each) => `${Number(each.isAccepted)}${Number(each.hasLetter)}${each.confirmedIn ?? ''}`,
    );
    const ofLate = late && this.#coordinatorInputs.numberOf(late);
    return `${ofLeaders.join('|')}|${coordinator.id}|${ofLate}|${ofRecords}|${left.requests} ${left.faults}|${problem ?? ''}`;
  }

  problem({ coordinator, records, leaders, problem }: State): string | undefined {
    const { stored } = coordinator.view;
    for (const [offset, { isAccepted, hasLetter, confirmedIn }] of records.entries()) {
      const state = storedState(stored, offset);
      if (state === RecordState.FINISHED && !isAccepted && !hasLetter)
        return `Q1 offset ${offset} is finished without an accept or a dead letter`;
      if (confirmedIn !== undefined && state !== RecordState.FINISHED && state !== RecordState.ARCHIVING)
        return `Q2 offset ${offset} is confirmed, but the coordinator would have it delivered again`;
    }
    return problem ?? leaders.map(({ actor }) => disagreement(actor.view, stored)).find(Boolean);
  }

  /** The members are alike, so the second acts only after the first has had a record. */
  *#requests(before: State, index: number): Iterable<Move<State>> {
    const state = { ...before, left: { ...before.left, requests: before.left.requests - 1 } };
    const { deliveries, actor } = state.leaders[index]!;
    for (const member of MEMBERS.slice(0, deliveries.length === 0 ? 1 : 2)) {
      const move = (what: string, to: State) => ({ what: `${member} ${what} at leader ${index}`, to });
      if (actor.view.records.some((record) => /^(?:new|available)/.test(record)))
        yield move('fetches', this.#input(state, index, { type: 'fetch', member }));
      const own = deliveries.filter((delivery) => delivery.member === member);
      if (own.some(({ isHeld }) => isHeld))
        yield move('loses its locks', this.#input(giveUp(state, index, member), index, { type: 'disconnect', member }));
      for (const { offset } of own)
        for (const ack of ['accept', 'release', 'reject'] as const)
          yield move(`sends ${ack} for offset ${offset}`, this.#acknowledge(state, index, { member, offset }, ack));
    }
  }

  #acknowledge(before: State, index: number, { member, offset }: Holding, ack: AckType): State {
    const isHeld = before.leaders[index]!.deliveries.some(
      (d) => d.member === member && d.offset === offset && d.isHeld,
    );
    let state = giveUp(before, index, member, offset);
    if (ack === 'accept' && isHeld) state = note(state, index, offset, { isAccepted: true });
    return this.#input(state, index, { type: 'acknowledge', member, offset, ack });
  }

  #commitLetters(before: State, index: number, offsets: readonly number[]): State {
    const state = offsets.reduce((next, offset) => note(next, index, offset, { hasLetter: true }), before);
    return this.#input(state, index, { type: 'letter committed' });
  }

  #deliverCall(state: State, index: number): State {
    const leader = state.leaders[index]!;
    const call = this.#coordinatorInputs.one({ type: 'call', operation: leader.actor.view.operation! });
    const { after: coordinator, outputs } = state.coordinator.take(call);
    const reply = this.#leaderInputs.one({ type: 'reply', result: outputs[0]!.result });
    return { ...state, coordinator, leaders: state.leaders.with(index, { ...leader, reply }) };
  }

  #begin(state: State, leaderEpoch: number, writerEpoch: number): State {
    const { after: actor } = this.#leaders.begin({ leaderEpoch, writerEpoch });
    return { ...state, leaders: state.leaders.toSpliced(leaderEpoch, 1, { actor, reply: undefined, deliveries: [] }) };
  }

  #input(before: State, index: number, input: LeaderInput): State {
    const leader = before.leaders[index]!;
    const { after: actor, outputs } = leader.actor.take(this.#leaderInputs.one(input));
    const reply = input.type === 'reply' ? undefined : leader.reply;
    const state: State = { ...before, leaders: before.leaders.with(index, { ...leader, actor, reply }) };
    return outputs.reduce((next, output) => observe(next, index, output), state);
  }
}

function observe(state: State, index: number, output: LeaderOutput): State {
  const leader = state.leaders[index]!;
  const fail = (problem: string) => ({ ...state, problem });
  if (output.type === 'call') return state;
  if (output.type === 'confirmed') {
    const confirmedIn = Math.min(state.records[output.offset]!.confirmedIn ?? index, index);
    return note(state, index, output.offset, { confirmedIn });
  }
  if (output.type === 'letter') {
    const isOpen = (offset: number) => (storedState(state.coordinator.view.stored, offset) ?? 0) < RecordState.FINISHED;
    const early = isCurrent(state, index) ? output.offsets.find(isOpen) : undefined;
    return early === undefined ? state : fail(`Q5 offset ${early} gets a dead letter, but may still be delivered`);
  }
  const { member, offset } = output;
  if (isCurrent(state, index) && index >= (state.records[offset]!.confirmedIn ?? Number.POSITIVE_INFINITY))
    return fail(`Q2 offset ${offset} is delivered after its confirmation`);
  if (leader.deliveries.some((other) => other.offset === offset && other.isHeld))
    return fail(`Q4 offset ${offset} is delivered while a member holds it`);
  const others = leader.deliveries.filter((other) => other.member !== member || other.offset !== offset);
  const deliveries = [...others, { member, offset, isHeld: true }];
  return { ...state, leaders: state.leaders.with(index, { ...leader, deliveries }) };
}

/** What a leader does with the state from before a reset has no consequences. */
function isCurrent({ leaders, coordinator }: State, index: number): boolean {
  return leaders[index]!.actor.view.stateId === coordinator.view.stored.stateId;
}

function note(state: State, index: number, offset: number, change: Partial<RecordHistory>): State {
  if (!isCurrent(state, index)) return state;
  return { ...state, records: state.records.with(offset, { ...state.records[offset]!, ...change }) };
}

function giveUp(state: State, index: number, member: string, offset?: number): State {
  const leader = state.leaders[index]!;
  const deliveries = leader.deliveries.map((each) =>
    each.member === member && each.offset === (offset ?? each.offset) ? { ...each, isHeld: false } : each,
  );
  return { ...state, leaders: state.leaders.with(index, { ...leader, deliveries }) };
}

/** Undefined for a record that has never been delivered. */
function storedState({ ranges, endOffset }: StoredShareState, offset: number): number | undefined {
  const range = ranges.find(({ firstOffset, lastOffset }) => firstOffset <= offset && offset <= lastOffset);
  return range?.state ?? (offset < endOffset ? RecordState.FINISHED : undefined);
}

/** A leader that has nothing left to write must have the stored records finished, and no others. */
function disagreement(view: LeaderView, stored: StoredShareState): string | undefined {
  const isWriter = view.phase === 'open' && view.stateId === stored.stateId && view.leaderEpoch === stored.leaderEpoch;
  if (!isWriter || view.operation !== undefined || view.changed.includes(true)) return undefined;
  const isFinished = (offset: number) => storedState(stored, offset) === RecordState.FINISHED;
  const offset = view.records.findIndex((record, at) => (record === 'finished') !== isFinished(at));
  return offset < 0 ? undefined : `Q2 leader ${view.leaderEpoch} and the coordinator disagree on offset ${offset}`;
}
