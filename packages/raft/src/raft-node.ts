import { Errors, type Instant, type LeaderEpoch, type Machine, minOf, NO_LEADER, type Random } from '@moldau/core';
import { answer } from './answer.ts';
import { proceedElection, voterAnswered } from './election.ts';
import { canFetch } from './fetching.ts';
import {
  doubtLeader,
  followerAnswered,
  leaderIsSilent,
  logChanged,
  proceedFollower,
  snapshotStored,
} from './follower.ts';
import { leaderAskedForSnapshot, leaderFetched, proceedLeader } from './leader.ts';
import { learnEpoch } from './learn-epoch.ts';
import type { BeginQuorumEpochRequest, EndQuorumEpochRequest, RaftRequest, RaftResponse } from './messages.ts';
import { type QuorumSettings, QuorumState } from './quorum-state.ts';
import type { RaftEffect, RaftInput } from './raft-effect.ts';
import type { RaftLogView } from './raft-log.ts';
import { leaderResigned, resign } from './resigned.ts';
import { NEVER, type Role } from './role.ts';
import { becomeFollower, becomeProspective, becomeStarted, becomeUnattached, standAgainLater } from './transition.ts';
import { proceedUnattached, unattachedAnswered, voterAppeared } from './unattached.ts';
import type { QuorumVote } from './vote-store.ts';
import { vote } from './voting.ts';

/** A timer this late means that the process stood still, and that what peers sent meanwhile is still unread. */
const LATE_MS = 50;
/** Time for the loop to read it. */
const DRAIN_MS = 5;

/**
 * KRaft's Raft as a pure machine: epochs and positions in, messages and log changes out. It reads the log's positions
 * and changes nothing itself. Each input first has its own effect and then lets the present role do whatever is due, so
 * no role depends on which event woke it.
 */
export class RaftNode implements Machine<RaftInput, RaftEffect> {
  readonly state: QuorumState;
  /** A role that expired while the loop stood still, and until when it may still be saved. */
  #reprieve: { readonly expired: Instant; readonly until: Instant } | undefined;

  /** `stored` is undefined on the first start ever. */
  constructor(
    settings: QuorumSettings,
    log: RaftLogView,
    stored: QuorumVote | undefined,
    random: Pick<Random, 'next'>,
  ) {
    const fresh = { epoch: 0 as LeaderEpoch, votedFor: NO_LEADER, leader: NO_LEADER };
    this.state = new QuorumState(settings, log, stored ?? fresh, random);
  }

  handle(input: RaftInput, now: Instant): void {
    this.#take(input, now);
    let role: Role;
    do {
      role = this.state.role;
      this.#proceed(role, now);
    } while (role !== this.state.role);
  }

  takeEffects(): RaftEffect[] {
    return this.state.takeEffects();
  }

  nextDeadline(): Instant | undefined {
    const { role } = this.state;
    const expires = this.#reprieve?.expired === role.expiresAt ? this.#reprieve.until : role.expiresAt;
    const next = Math.min(expires, wakeAt(this.state, role)) as Instant;
    return next === NEVER ? undefined : next;
  }

  #take(input: RaftInput, now: Instant): void {
    const { state } = this;
    const { role } = state;
    switch (input.type) {
      case 'start':
        becomeStarted(state, now);
        break;
      case 'tick':
        if (now >= role.expiresAt && !this.#isReprieved(role.expiresAt, now)) expire(state, role, now);
        break;
      case 'request': {
        const response = this.#respond(input.call, input.request, now);
        if (response !== undefined) state.reply(input.call, response);
        break;
      }
      case 'response':
        this.#response(input, now);
        break;
      case 'broken':
        if (role.name === 'follower' && role.leader === input.node) doubtLeader(state, role, now);
        break;
      case 'voteFlushed':
        state.voteFlushed(input.vote);
        break;
      case 'logChanged':
        if (role.name === 'follower') logChanged(role, input.refused, now);
        break;
      case 'snapshotStored':
        if (role.name === 'follower') snapshotStored(state, role, input.copy, input.bytes, now);
        break;
      case 'resign':
        if (role.name === 'leader') resign(state, role, now);
        break;
      case 'logAdvanced': // the role sees for itself
    }
  }

  /** After a pause timers fire before the sockets are read; silence counts only when they have been. */
  #isReprieved(expired: Instant, now: Instant): boolean {
    if (this.#reprieve?.expired === expired) return now < this.#reprieve.until;
    if (now - expired < LATE_MS) return false;
    this.#reprieve = { expired, until: (now + DRAIN_MS) as Instant };
    return true;
  }

  /** Undefined: the leader replies when it has read what was asked for, or has news. */
  #respond(call: number, request: RaftRequest, now: Instant): RaftResponse | undefined {
    const { state } = this;
    if (request.clusterId !== state.settings.clusterId) {
      return answer(state, request, Errors.INCONSISTENT_CLUSTER_ID);
    }
    if (request.type === 'vote') return vote(state, request, now);
    if (request.epoch < state.epoch) return answer(state, request, Errors.FENCED_LEADER_EPOCH);
    if (request.type === 'beginQuorumEpoch' || request.type === 'endQuorumEpoch') {
      hearLeader(state, request, now);
      return answer(state, request);
    }
    const { role } = state;
    if (role.name === 'unattached') voterAppeared(role, request.replicaId, now);
    if (role.name !== 'leader') return answer(state, request, Errors.NOT_LEADER_OR_FOLLOWER);
    if (request.epoch > state.epoch) return answer(state, request, Errors.UNKNOWN_LEADER_EPOCH);
    if (request.type === 'fetch') leaderFetched(state, role, call, request, now);
    else leaderAskedForSnapshot(state, role, call, request, now);
    return undefined;
  }

  #response({ from, request, response }: Extract<RaftInput, { type: 'response' }>, now: Instant): void {
    // Where another cluster listens at that address now, its epochs mean nothing here.
    if (response !== undefined && response.error !== Errors.INCONSISTENT_CLUSTER_ID)
      learnEpoch(this.state, response.epoch, response.leaderId, now);
    const { role } = this.state;
    if (role.name === 'follower') followerAnswered(this.state, role, request, response, now);
    if (role.name === 'unattached') unattachedAnswered(role, from, request, response, now);
    if (role.name === 'prospective' || role.name === 'candidate') {
      voterAnswered(this.state, role, from, request, response);
    }
  }

  #proceed(role: Role, now: Instant): void {
    switch (role.name) {
      case 'unattached':
        proceedUnattached(this.state, role, now);
        break;
      case 'follower':
        proceedFollower(this.state, role, now);
        break;
      case 'prospective':
      case 'candidate':
        proceedElection(this.state, role, now);
        break;
      case 'leader':
        proceedLeader(this.state, role, now);
        break;
      case 'resigned': // waits
    }
  }
}

/** The role's time is up without the news it lived on. */
function expire(state: QuorumState, role: Role, now: Instant): void {
  if (role.name === 'unattached') becomeProspective(state, now);
  else if (role.name === 'follower') leaderIsSilent(state, now);
  else if (role.name === 'leader') resign(state, role, now);
  else if (role.name === 'resigned') becomeUnattached(state, now);
  else standAgainLater(state, now);
}

/** A leader begins or ends its epoch. From the leader itself this counts more than what a voter has come to believe. */
function hearLeader(state: QuorumState, request: BeginQuorumEpochRequest | EndQuorumEpochRequest, now: Instant): void {
  learnEpoch(state, request.epoch, request.type === 'beginQuorumEpoch' ? request.leaderId : NO_LEADER, now);
  const { role } = state;
  if (request.type === 'endQuorumEpoch') {
    if (role.name === 'follower' && role.leader === request.leaderId) leaderResigned(state, role, request, now);
  } else if (role.name === 'prospective' && state.leader === request.leaderId) {
    becomeFollower(state, request.leaderId, now);
  }
}

/** When a role has something to do although nothing happened and it has not expired. */
function wakeAt(state: QuorumState, role: Role): Instant {
  switch (role.name) {
    case 'unattached':
      return role.asked === undefined && canFetch(state) ? role.askAt : NEVER;
    case 'follower':
      return role.asked === undefined && !role.changingLog && canFetch(state) ? role.askAt : NEVER;
    case 'leader':
      return minOf(
        [...role.waiting.values()].map(({ until }) => until),
        role.announceAt,
      ) as Instant;
    default:
      return NEVER;
  }
}
