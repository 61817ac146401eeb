import {
  Errors,
  type Instant,
  type LeaderEpoch,
  NO_EPOCH,
  type NodeId,
  type Offset,
  pushAll,
  type Random,
  type Uuid,
} from '@moldau/core';
import { answer } from './answer.ts';
import type { RaftRequest, RaftResponse } from './messages.ts';
import type { Outgoing, RaftEffect } from './raft-effect.ts';
import type { RaftLogView } from './raft-log.ts';
import { checkTransition, NEVER, type Role } from './role.ts';
import type { QuorumVote } from './vote-store.ts';
import type { VoterSet } from './voter-set.ts';

export interface QuorumSettings {
  readonly nodeId: NodeId;
  readonly directoryId: Uuid;
  readonly clusterId: Uuid;
  readonly voters: VoterSet;
  readonly electionTimeoutMs: number;
  readonly fetchTimeoutMs: number;
  readonly electionBackoffMaxMs: number;
  readonly partBytesMax?: number | undefined;
}

/**
 * What all roles share: epoch and vote, the present role, the high watermark, and the way out. Nothing leaves a node
 * before the epoch and vote it was said under are on disk; that rule lives here and nowhere else.
 */
export class QuorumState {
  readonly settings: QuorumSettings;
  readonly log: RaftLogView;
  readonly #random: Pick<Random, 'next'>;

  #role: Role;
  #vote: QuorumVote;
  #voteWritten: QuorumVote;
  #voteFlushed: QuorumVote;
  #highWatermark: Offset;
  #announced: { readonly epoch: LeaderEpoch; readonly leader: NodeId } | undefined;
  #effects: RaftEffect[] = [];
  #outbox: Outgoing[] = [];

  constructor(settings: QuorumSettings, log: RaftLogView, stored: QuorumVote, random: Pick<Random, 'next'>) {
    this.settings = settings;
    this.log = log;
    this.#random = random;
    this.#vote = this.#voteWritten = this.#voteFlushed = stored;
    // What lies in a snapshot was committed. More than that a node learns from its leader.
    this.#highWatermark = log.latestSnapshot?.endOffset ?? log.startOffset;
    this.#role = {
      name: 'unattached',
      expiresAt: NEVER,
      asked: undefined,
      askAt: NEVER,
      nextVoter: 0,
      awaited: new Set(),
    };
  }

  get role(): Role {
    return this.#role;
  }

  get vote(): QuorumVote {
    return this.#vote;
  }

  get epoch(): LeaderEpoch {
    return this.#vote.epoch;
  }

  /** The leader of the present epoch as far as this node knows; NO_LEADER. */
  get leader(): NodeId {
    return this.#role.name === 'leader' ? this.settings.nodeId : this.#vote.leader;
  }

  get isVoter(): boolean {
    return this.settings.voters.has(this.settings.nodeId, this.settings.directoryId);
  }

  get highWatermark(): Offset {
    return this.#highWatermark;
  }

  /** Whether a crash now would still find this node with its present epoch and vote. */
  get isVoteFlushed(): boolean {
    return this.#voteFlushed === this.#vote;
  }

  /** Whether this replica's vote rests on everything it ever helped to commit. */
  get hasCaughtUp(): boolean {
    return this.#vote.hasCaughtUp ?? this.log.endOffset > 0;
  }

  /**
   * All below `highWatermark` is committed, as the leader of this epoch says. Only a record of its own epoch shows that it
   * knows of everything committed before it.
   */
  committedByLeader(highWatermark: Offset): void {
    const { log, epoch } = this;
    if (this.#vote.hasCaughtUp === true || highWatermark > log.flushedOffset || log.lastEpoch !== epoch) return;
    const before = log.endOffsetForEpoch((epoch - 1) as LeaderEpoch);
    const epochStart = before.epoch === NO_EPOCH ? 0 : before.endOffset;
    if (highWatermark > epochStart) this.#vote = { ...this.#vote, hasCaughtUp: true };
  }

  voteFlushed(vote: QuorumVote): void {
    this.#voteFlushed = vote;
  }

  /** The one way to another role; with `vote` also to another epoch or vote. */
  become(role: Role, vote: QuorumVote = this.#vote): void {
    checkTransition(this.#role, role, vote.epoch === this.#vote.epoch, vote.epoch);
    const former = this.#role;
    this.#role = role;
    if (vote !== this.#vote) this.#vote = { ...vote, hasCaughtUp: this.hasCaughtUp };
    if (former.name !== 'leader') return;
    for (const { call, request } of former.waiting.values()) {
      this.reply(call, answer(this, request, Errors.NOT_LEADER_OR_FOLLOWER));
    }
  }

  raiseHighWatermark(to: Offset): void {
    if (to <= this.#highWatermark) return;
    this.#highWatermark = to;
    this.emit({ type: 'committed', highWatermark: to });
  }

  /** Voters contradict each other, which those that know of all others and kept their disks never do. */
  halt(contradiction: string): void {
    const cause = 'a voter went on alone, or with an old copy of its directory';
    const remedy = 'stop that one, and let it begin anew with an empty directory while the others run';
    this.emit({ type: 'halt', reason: `${contradiction}; ${cause}: ${remedy}` });
  }

  emit(effect: RaftEffect): void {
    this.#effects.push(effect);
  }

  send(to: NodeId, request: RaftRequest): void {
    this.#outbox.push({ type: 'send', to, request });
  }

  reply(call: number, response: RaftResponse): void {
    this.#outbox.push({ type: 'reply', call, response });
  }

  takeEffects(): RaftEffect[] {
    const effects = this.#effects;
    const outbox = this.#outbox;
    this.#effects = [];
    this.#outbox = [];
    this.#announce(effects);
    if (this.#vote !== this.#voteWritten || (outbox.length > 0 && !this.isVoteFlushed)) {
      // While an earlier write of the same vote is under way, writing it again is the simplest way to wait for it.
      this.#voteWritten = this.#vote;
      effects.push({ type: 'persistVote', vote: this.#vote, thenSend: outbox });
    } else {
      pushAll(effects, outbox);
    }
    return effects;
  }

  #announce(effects: RaftEffect[]): void {
    const { epoch, leader } = this;
    if (epoch === this.#announced?.epoch && leader === this.#announced.leader) return;
    this.#announced = { epoch, leader };
    effects.push(
      this.#role.name === 'leader'
        ? { type: 'leading', epoch, epochStart: this.#role.epochStart }
        : { type: 'following', epoch, leader },
    );
  }

  /** Uniform in [from, to) milliseconds after `now`. */
  between(now: Instant, from: number, to: number): Instant {
    return (now + from + this.#random.next() * (to - from)) as Instant;
  }
}
