import { type Instant, NO_LEADER, type Offset, type Uuid, ZERO_UUID } from '@moldau/core';
import {
  checkVoterChange,
  type MembershipOptions,
  type QuorumVote,
  type RaftEffect,
  type RaftInput,
  RaftNode,
  type RaftRequest,
  type VoterChange,
  VoterSet,
} from '@moldau/raft';
import type { Actor } from '../actor-states.ts';
import { GuardedActor } from '../guarded-actor.ts';
import {
  addressOf,
  type RaftDisk,
  type RaftEvent,
  type RaftIdentity,
  type RaftMessage,
  type RaftView,
} from './raft-view.ts';
import { recordedVoters, TinyRaftLog } from './tiny-raft-log.ts';

const settings = {
  clusterId: ZERO_UUID,
  electionTimeoutMs: 1_000,
  fetchTimeoutMs: 1_000,
  electionBackoffMaxMs: 100,
};

type EffectOf<Type extends RaftEffect['type']> = Extract<RaftEffect, { type: Type }>;

/** The production RaftNode with a minimal log and vote store. */
export class RaftActor extends GuardedActor<RaftEvent, RaftMessage> implements Actor<RaftEvent, RaftMessage, RaftView> {
  readonly #identity: RaftIdentity;
  readonly #node: RaftNode;
  readonly #log: TinyRaftLog;
  #storedVote: QuorumVote | undefined;
  readonly #writing: EffectOf<'persistVote'>[] = [];
  /** The received requests. The node's replies refer to them by index, in `call`. */
  readonly #calls: RaftMessage[] = [];
  /** The sent request objects by their JSON. The node matches a response to its request by object identity. */
  readonly #sent = new Map<string, RaftRequest>();
  #now = 0 as Instant;
  #seed = 0;

  constructor({ identity, records, committedOffset, vote }: RaftDisk) {
    super();
    this.#identity = identity;
    this.#log = new TinyRaftLog(records, committedOffset);
    this.#storedVote = vote;
    const { id: nodeId, directoryId, staticVoters } = identity;
    const voters = new VoterSet(staticVoters.map((id) => ({ id })));
    const own = { nodeId, directoryId, voters, membership: this.#membership() };
    this.#node = new RaftNode({ ...settings, ...own }, this.#log, vote, { next: () => 0 });
  }

  /** Only a node that knows no voters uses its seeds, one at a time. That keeps the number of messages small. */
  #membership(): MembershipOptions | undefined {
    const { id, seeds } = this.#identity;
    if (seeds === undefined) return undefined;
    return {
      address: addressOf(id),
      seeds: () => (this.#node.state.voters.ids.length > 0 ? [] : [addressOf(seeds[this.#seed % seeds.length]!)]),
      quorumId: () => 'the quorum' as Uuid,
      acceptsVoterRecords: () => true,
    };
  }

  start(): readonly RaftMessage[] {
    this.#handleInput({ type: 'start' });
    return this.outputs;
  }

  protected take(event: RaftEvent): void {
    this.#apply(event);
    this.#checkVoters();
  }

  view(): RaftView {
    const { role, epoch, vote, highWatermark } = this.#node.state;
    const { flushedOffset, committedOffset } = this.#log;
    return {
      id: this.#identity.id,
      identity: this.#identity,
      role: withoutTime(role, this.#identity.seeds !== undefined),
      canExpire: Number.isFinite(role.expiresAt),
      leads: role.name === 'leader' ? epoch : undefined,
      waiting: role.name === 'leader' ? [...role.waiting.values()].map(({ request }) => request.replicaId) : [],
      namesakes: role.name === 'leader' ? [role.replicas, role.waiting].flatMap(namesakes) : [],
      epoch,
      vote,
      highWatermark,
      records: this.#log.records,
      flushedOffset,
      committedOffset: Math.max(committedOffset, Math.min(highWatermark, flushedOffset)) as Offset,
      storedRecords: this.#log.stored,
      storedVote: this.#storedVote,
      writing: this.#writing.map(({ vote: written, thenSend }) => ({
        written,
        thenSend: thenSend.map((out) => this.#message(out)),
      })),
      isFlushed: this.#writing.length === 0 && this.#log.isFlushed,
      broken: this.broken,
    };
  }

  #apply(event: RaftEvent): void {
    if (event === 'expire') {
      this.#now = Math.max(this.#now, this.#node.state.role.expiresAt) as Instant;
      this.#handleInput({ type: 'tick' });
    } else if (event === 'flush') {
      for (let count = this.#writing.length; count > 0; count--) this.#flushVote();
      this.#log.flush();
      this.#handleInput({ type: 'logAdvanced' });
    } else if (typeof event === 'number') {
      this.#log.append([{ epoch: this.#node.state.epoch, value: event }]);
      this.#handleInput({ type: 'logAdvanced' });
    } else if ('query' in event) {
      this.#query(event.query);
    } else if ('type' in event) {
      this.#changeVoters(event);
    } else if (event.response === undefined) {
      this.#calls.push(event);
      this.#handleInput({ type: 'request', call: this.#calls.length - 1, request: event.request });
    } else {
      const request = this.#sent.get(JSON.stringify(event.request)) ?? event.request;
      const response = event.response === 'failed' ? undefined : event.response;
      this.#handleInput({ type: 'response', from: event.from, request, response });
    }
  }

  /** Gives up the request in flight, and queries the node at this index among the voters or seeds. */
  #query(index: number): void {
    Object.assign(this.#node.state.role, { inFlight: undefined, fetchAt: this.#now, nextVoter: index });
    this.#seed = index;
    this.#handleInput({ type: 'tick' });
    this.#seed = 0;
  }

  /** A change that the leader rejects leaves the state as it is. */
  #changeVoters(change: VoterChange): void {
    const { state } = this.#node;
    const checked = checkVoterChange(state, change, [], this.#now);
    if ('problem' in checked) return;
    this.#log.append([{ epoch: state.epoch, value: 0, voters: checked.voters.voters }]);
    this.#handleInput({ type: 'logAdvanced' });
  }

  #checkVoters(): void {
    const { ids } = this.#node.state.voters;
    const recorded = recordedVoters(this.#log.records)?.map(({ id }) => id) ?? this.#identity.staticVoters;
    if (String(ids) !== String(recorded))
      this.broken ??= `R16 ${this.#identity.id} counts the voters ${ids}, but its log has ${recorded}`;
  }

  #handleInput(input: RaftInput): void {
    this.#node.handle(input, this.#now);
    for (const effect of this.#node.takeEffects()) this.#perform(effect);
  }

  #perform(effect: RaftEffect): void {
    if (effect.type === 'send' || effect.type === 'reply') this.#release(effect);
    else if (effect.type === 'persistVote') this.#writing.push(effect);
    else if (effect.type === 'replyWithRecords') {
      const records = Buffer.from(JSON.stringify(this.#log.records.slice(effect.request.fetchOffset)));
      this.#release({ type: 'reply', call: effect.call, response: { ...effect.response, records } });
    } else if (effect.type === 'appendLeaderChange') this.#log.append([{ epoch: effect.epoch, value: 0 }]);
    else if (effect.type === 'appendFetched') {
      this.#log.append(JSON.parse(effect.records.toString()));
      this.#handleInput({ type: 'logChanged', rejected: false });
    } else if (effect.type === 'truncate') {
      this.#log.truncateTo(effect.offset);
      this.#handleInput({ type: 'logChanged', rejected: false });
    } else if (effect.type === 'halt') this.broken = effect.reason;
  }

  #flushVote(): void {
    const { vote, thenSend } = this.#writing.shift()!;
    const before = this.#storedVote;
    const changed = before?.epoch === vote.epoch && before.votedFor !== NO_LEADER && before.votedFor !== vote.votedFor;
    if (changed) this.broken = `R2 voted for ${before.votedFor} and ${vote.votedFor} in epoch ${vote.epoch}`;
    if (vote.epoch < (before?.epoch ?? 0)) this.broken = `R3 went back to epoch ${vote.epoch}`;
    this.#storedVote = vote;
    for (const outgoing of thenSend) this.#release(outgoing);
    this.#handleInput({ type: 'voteFlushed', vote });
  }

  #release(outgoing: EffectOf<'send' | 'reply'>): void {
    const message = this.#message(outgoing);
    if (!this.#isDurable(message)) this.broken = `R2 a vote of ${this.#identity.id} left before it was on disk`;
    if (outgoing.type === 'send') this.#sent.set(JSON.stringify(outgoing.request), outgoing.request);
    this.outputs.push(message);
  }

  /** Whether a vote that this message grants would survive a crash. */
  #isDurable({ request, response }: RaftMessage): boolean {
    const isGranted = typeof response === 'object' && response.type === 'vote' && response.granted;
    if (request.type !== 'vote' || request.preVote || !isGranted) return true;
    const { epoch, votedFor } = this.#storedVote ?? { epoch: -1 };
    return epoch > request.epoch || (epoch === request.epoch && votedFor === request.candidateId);
  }

  #message(outgoing: EffectOf<'send' | 'reply'>): RaftMessage {
    const { id, seeds } = this.#identity;
    if (outgoing.type === 'send') {
      const { to, address, request } = outgoing;
      return { from: id, to: to === NO_LEADER ? seeds!.find((seed) => addressOf(seed) === address)! : to, request };
    }
    const { from, request } = this.#calls[outgoing.call]!;
    // Addresses do not change in the model, so it does not matter which node knows the leader's.
    const { leaderAddress: _, ...response } = outgoing.response;
    return { from: id, to: from, request, response };
  }
}

/** The keys of a leader's map that share their node id with another. */
function namesakes(byKey: ReadonlyMap<string, unknown>): string[] {
  const keys = [...byKey.keys()];
  const idOf = (key: string) => key.split('/')[0];
  return keys.filter((key) => keys.some((other) => other !== key && idOf(other) === idOf(key)));
}

/** Fields that are not part of a state: deadlines, because any timer may fire at any moment, and diagnostics. */
const irrelevant = new Set('expiresAt fetchAt announceAt until lastFetch applied call nextVoter voters'.split(' '));
/** Only whether these times are set matters, because a leader's clock stands still. */
const progressTimes = new Set(['lastCaughtUp', 'lastPing', 'lastReached']);

function withoutTime(role: object, canChangeVoters: boolean): object {
  function replace(this: { lastCaughtUp?: Instant }, name: string, value: unknown): unknown {
    if (irrelevant.has(name)) return undefined;
    if (name === 'leaderEndOffset') return canChangeVoters && this.lastCaughtUp === undefined ? value : undefined;
    if (progressTimes.has(name)) return canChangeVoters ? value !== undefined : undefined;
    return value instanceof Map || value instanceof Set ? [...value].sort() : value;
  }
  return JSON.parse(JSON.stringify(role, replace)) as object;
}
