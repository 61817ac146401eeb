import {
  Errors,
  type Instant,
  type LeaderEpoch,
  NEVER,
  NO_EPOCH,
  type NodeId,
  type Offset,
  pushAll,
  type Random,
} from '@moldau/core';
import { baseResponse } from './base-response.ts';
import { PeerAddresses } from './membership/peer-addresses.ts';
import { quorumIdField } from './membership/quorum-id.ts';
import type { VoterSet } from './membership/voter-set.ts';
import type { RaftRequest, RaftResponse } from './messages.ts';
import type { QuorumOptions } from './quorum-ports.ts';
import type { Outgoing, RaftEffect } from './raft-effect.ts';
import type { RaftLogView } from './raft-log.ts';
import { checkTransition, type Role } from './role.ts';
import type { QuorumVote } from './vote-store.ts';

export interface QuorumSettings extends Omit<QuorumOptions, 'voters'> {
  /** Applies until the log contains a VotersRecord. Use `QuorumState.voters` for the current set. */
  readonly voters: VoterSet;
}

/**
 * The state that all roles share: epoch, vote, current role, high watermark and outbox. This class alone enforces that
 * no message is sent before the epoch and vote that it depends on are on disk.
 */
export class QuorumState {
  readonly settings: QuorumSettings;
  readonly log: RaftLogView;
  readonly addresses: PeerAddresses = new PeerAddresses(this);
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
      missingVoters: new Set(),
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

  /** The newest voter set in the log, whether or not it is committed (R16). */
  get voters(): VoterSet {
    return this.log.voterHistory.latest?.voters ?? this.settings.voters;
  }

  /** Whether this node knows that the newest voter set is committed. */
  get isVoterSetCommitted(): boolean {
    const { voterHistory, committedOffset } = this.log;
    const { latest } = voterHistory;
    return latest === undefined || latest.offset < Math.max(this.#highWatermark, committedOffset);
  }

  get ownAddress(): string | undefined {
    return this.settings.membership?.address ?? this.settings.address;
  }

  get isVoter(): boolean {
    return this.isSelf(this.voters, this.settings.nodeId);
  }

  get isOnlyVoter(): boolean {
    return this.voters.ids.length === 1 && this.isVoter;
  }

  get otherVoters(): NodeId[] {
    return this.voters.except(this.settings.nodeId);
  }

  /** Whether voter `id` of that set is this replica. */
  isSelf(voters: VoterSet, id: NodeId): boolean {
    return id === this.settings.nodeId && voters.has(id, this.settings.directoryId);
  }

  /**
   * Whether this node is a voter, or does not know yet that its removal is committed. A removed node may have the only
   * log that can win an election (R19).
   */
  get mayLead(): boolean {
    if (this.isVoter) return true;
    const { previous } = this.log.voterHistory;
    return previous !== undefined && !this.isVoterSetCommitted && this.isSelf(previous, this.settings.nodeId);
  }

  get mayStartElection(): boolean {
    const wouldFoundAgain = this.log.endOffset === 0 && this.settings.membership?.mayFound === false;
    return this.mayLead && !wouldFoundAgain && !this.awaitsRecovery;
  }

  /** Whether the log still lacks the voter set of a recovery that this node takes part in. */
  get awaitsRecovery(): boolean {
    return this.log.lastEpoch < (this.settings.observesUntilEpoch ?? NO_EPOCH);
  }

  /** The optional fields of every response. */
  get responseFields(): Pick<RaftResponse, 'quorumId' | 'leaderAddress'> {
    if (this.settings.membership === undefined) return {};
    return { ...quorumIdField(this), leaderAddress: this.addresses.ofLeader };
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
    if (previous.name !== 'leader' && previous.name !== 'resigned') return;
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

  /** Stamps the request in place, because roles match a response to its request by identity. */
  send(to: NodeId, request: RaftRequest, address = this.addresses.of(to)): void {
    this.#outbox.push({ type: 'send', to, request: Object.assign(request, quorumIdField(this)), address });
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
