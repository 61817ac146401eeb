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
import { baseResponse } from './base-response.ts';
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
 * The state that all roles share: epoch, vote, current role, high watermark and outbox. This class alone enforces that
 * no message is sent before the epoch and vote that it depends on are on disk.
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
    // A snapshot contains only committed records. The node learns a higher value from its leader.
    this.#highWatermark = log.latestSnapshot?.endOffset ?? log.startOffset;
    this.#role = {
      name: 'unattached',
      expiresAt: NEVER,
      inFlight: undefined,
      fetchAt: NEVER,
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

  /** The leader of the current epoch, or NO_LEADER if this node knows none. */
  get leader(): NodeId {
    return this.#role.name === 'leader' ? this.settings.nodeId : this.#vote.leader;
  }

  get isVoter(): boolean {
    return this.settings.voters.has(this.settings.nodeId, this.settings.directoryId);
  }

  get highWatermark(): Offset {
    return this.#highWatermark;
  }

  /** Whether the current epoch and vote would survive a crash. */
  get isVoteFlushed(): boolean {
    return this.#voteFlushed === this.#vote;
  }

  /** Whether this replica is known to have every record that it ever helped to commit. */
  get hasCaughtUp(): boolean {
    return this.#vote.hasCaughtUp ?? this.log.endOffset > 0;
  }

  /**
   * Marks this replica as caught up once it has flushed up to the leader's high watermark. The high watermark must be
   * past the first record of the current epoch, because only then does the leader know of all earlier commits.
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

  /** Switches to a new role, and optionally to a new epoch or vote. Every role transition goes through here. */
  become(role: Role, vote: QuorumVote = this.#vote): void {
    checkTransition(this.#role, role, vote.epoch === this.#vote.epoch, vote.epoch);
    const previous = this.#role;
    this.#role = role;
    if (vote !== this.#vote) this.#vote = { ...vote, hasCaughtUp: this.hasCaughtUp };
    if (previous.name !== 'leader') return;
    for (const { call, request } of previous.waiting.values()) {
      this.reply(call, baseResponse(this, request, Errors.NOT_LEADER_OR_FOLLOWER));
    }
  }

  raiseHighWatermark(to: Offset): void {
    if (to <= this.#highWatermark) return;
    this.#highWatermark = to;
    this.emit({ type: 'committed', highWatermark: to });
  }

  /**
   * Halts the node because voters contradict each other. That cannot happen if they share one voter set and keep their
   * disks.
   */
  halt(contradiction: string): void {
    const cause = 'a voter ran without the rest of the quorum, or from an old copy of its data directory';
    const remedy = 'stop that voter and restart it with an empty data directory while the others are running';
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
      // If the same vote is still being written, writing it again is the simplest way to wait for it.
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

  /** A uniformly random time in [from, to) milliseconds after `now`. */
  between(now: Instant, from: number, to: number): Instant {
    return (now + from + this.#random.next() * (to - from)) as Instant;
  }
}
