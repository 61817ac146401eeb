import {
  type Instant,
  type LeaderEpoch,
  NO_LEADER,
  type NodeId,
  type Offset,
  type Uuid,
  ZERO_UUID,
} from '@moldau/core';
import {
  type QuorumVote,
  type RaftEffect,
  type RaftInput,
  RaftNode,
  type RaftRequest,
  type RaftResponse,
  VoterSet,
} from '@moldau/raft';
import type { Actor } from '../actor-states.ts';
import { type RaftRecord, TinyRaftLog } from './tiny-raft-log.ts';

export const VOTERS = [0, 1, 2] as NodeId[];

/** A request in flight or, with `response`, its response. */
export interface RaftMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly request: RaftRequest;
  readonly response?: RaftResponse;
}

/**
 * `expire` fires the role's timeout. `flush` flushes all writes. A number is a record value for the leader to append.
 */
export type RaftEvent = RaftMessage | 'expire' | 'flush' | number;

/** The persistent state of a node. */
export interface RaftDisk {
  readonly id: NodeId;
  readonly records: readonly RaftRecord[];
  readonly committedOffset: Offset;
  readonly vote: QuorumVote | undefined;
}

export interface RaftView {
  readonly id: NodeId;
  readonly role: object;
  /** The epoch in which it leads. */
  readonly leads: LeaderEpoch | undefined;
  /** The followers whose fetches wait at this leader. */
  readonly waiting: readonly NodeId[];
  readonly epoch: LeaderEpoch;
  readonly vote: QuorumVote;
  readonly highWatermark: Offset;
  readonly records: readonly RaftRecord[];
  readonly flushedOffset: Offset;
  /** The committed offset that the node would know after a restart. */
  readonly committedOffset: Offset;
  readonly storedRecords: readonly RaftRecord[];
  readonly storedVote: QuorumVote | undefined;
  /** The votes that are being written, each with the messages to send afterward. */
  readonly writing: readonly object[];
  readonly isFlushed: boolean;
  readonly broken: string | undefined;
}

const settings = {
  clusterId: ZERO_UUID,
  voters: new VoterSet(VOTERS.map((id) => ({ id }))),
  electionTimeoutMs: 1_000,
  fetchTimeoutMs: 1_000,
  electionBackoffMaxMs: 100,
};

type EffectOf<Type extends RaftEffect['type']> = Extract<RaftEffect, { type: Type }>;

/** The production RaftNode with a minimal log and vote store. */
export class RaftActor implements Actor<RaftEvent, RaftMessage, RaftView> {
  readonly #id: NodeId;
  readonly #node: RaftNode;
  readonly #log: TinyRaftLog;
  #storedVote: QuorumVote | undefined;
  readonly #writing: EffectOf<'persistVote'>[] = [];
  /** The received requests. The node's replies refer to them by index, in `call`. */
  readonly #calls: RaftMessage[] = [];
  /** The sent request objects by their JSON. The node matches a response to its request by object identity. */
  readonly #sent = new Map<string, RaftRequest>();
  #now = 0 as Instant;
  #outputs: RaftMessage[] = [];
  #broken: string | undefined;

  constructor({ id, records, committedOffset, vote }: RaftDisk) {
    this.#id = id;
    this.#log = new TinyRaftLog(records, committedOffset);
    this.#storedVote = vote;
    const directoryId = `disk ${id}` as Uuid;
    this.#node = new RaftNode({ ...settings, nodeId: id, directoryId }, this.#log, vote, { next: () => 0 });
  }

  start(): readonly RaftMessage[] {
    this.#handleInput({ type: 'start' });
    return this.#outputs;
  }

  handle(event: RaftEvent): readonly RaftMessage[] {
    this.#outputs = [];
    try {
      this.#take(event);
    } catch (error) {
      this.#broken = (error as Error).message;
    }
    return this.#outputs;
  }

  view(): RaftView {
    const { role, epoch, vote, highWatermark } = this.#node.state;
    const { flushedOffset, committedOffset } = this.#log;
    return {
      id: this.#id,
      role: withoutTime(role),
      leads: role.name === 'leader' ? epoch : undefined,
      waiting: role.name === 'leader' ? [...role.waiting.values()].map(({ request }) => request.replicaId) : [],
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
      broken: this.#broken,
    };
  }

  #take(event: RaftEvent): void {
    if (event === 'expire') {
      this.#now = Math.max(this.#now, this.#node.state.role.expiresAt) as Instant;
      this.#handleInput({ type: 'tick' });
    } else if (event === 'flush') {
      for (let count = this.#writing.length; count > 0; count--) this.#flushVote();
      this.#log.flush();
      this.#handleInput({ type: 'logAdvanced' });
    } else if (typeof event === 'number') {
      this.#log.append({ epoch: this.#node.state.epoch, value: event });
      this.#handleInput({ type: 'logAdvanced' });
    } else if (event.response === undefined) {
      this.#calls.push(event);
      this.#handleInput({ type: 'request', call: this.#calls.length - 1, request: event.request });
    } else {
      const request = this.#sent.get(JSON.stringify(event.request)) ?? event.request;
      this.#handleInput({ type: 'response', from: event.from, request, response: event.response });
    }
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
    } else if (effect.type === 'appendLeaderChange') this.#log.append({ epoch: effect.epoch, value: 0 });
    else if (effect.type === 'appendFetched') {
      this.#log.append(...JSON.parse(effect.records.toString())); // bounded: the model's log is tiny
      this.#handleInput({ type: 'logChanged', rejected: false });
    } else if (effect.type === 'truncate') {
      this.#log.truncateTo(effect.offset);
      this.#handleInput({ type: 'logChanged', rejected: false });
    } else if (effect.type === 'halt') this.#broken = effect.reason;
  }

  #flushVote(): void {
    const { vote, thenSend } = this.#writing.shift()!;
    const before = this.#storedVote;
    const changed = before?.epoch === vote.epoch && before.votedFor !== NO_LEADER && before.votedFor !== vote.votedFor;
    if (changed) this.#broken = `R2 voted for ${before.votedFor} and ${vote.votedFor} in epoch ${vote.epoch}`;
    if (vote.epoch < (before?.epoch ?? 0)) this.#broken = `R3 went back to epoch ${vote.epoch}`;
    this.#storedVote = vote;
    for (const outgoing of thenSend) this.#release(outgoing);
    this.#handleInput({ type: 'voteFlushed', vote });
  }

  #release(outgoing: EffectOf<'send' | 'reply'>): void {
    const message = this.#message(outgoing);
    if (!this.#isDurable(message)) this.#broken = `R2 a vote of ${this.#id} left before it was on disk`;
    if (outgoing.type === 'send') this.#sent.set(JSON.stringify(outgoing.request), outgoing.request);
    this.#outputs.push(message);
  }

  /** Whether a vote that this message grants would survive a crash. */
  #isDurable({ request, response }: RaftMessage): boolean {
    if (request.type !== 'vote' || request.preVote || response?.type !== 'vote' || !response.granted) return true;
    const { epoch, votedFor } = this.#storedVote ?? { epoch: -1 };
    return epoch > request.epoch || (epoch === request.epoch && votedFor === request.candidateId);
  }

  #message(outgoing: EffectOf<'send' | 'reply'>): RaftMessage {
    if (outgoing.type === 'send') return { from: this.#id, to: outgoing.to, request: outgoing.request };
    const { from, request } = this.#calls[outgoing.call]!;
    return { from: this.#id, to: from, request, response: outgoing.response };
  }
}

/** Fields that are not part of a state: deadlines, because any timer may fire at any moment, and diagnostics. */
const irrelevant = new Set(
  'expiresAt fetchAt announceAt until lastFetch lastCaughtUp leaderEndOffset applied call nextVoter'.split(' '),
);

function withoutTime(role: object): object {
  return JSON.parse(
    JSON.stringify(role, (name, value: unknown) => {
      if (irrelevant.has(name)) return undefined;
      return value instanceof Map || value instanceof Set ? [...value].sort() : value;
    }),
  ) as object;
}
