import {
  Errors,
  type Instant,
  instantAfter,
  type LeaderEpoch,
  type Machine,
  minOf,
  NEVER,
  NO_LEADER,
  type Random,
} from '@moldau/core';
import { baseResponse } from './base-response.ts';
import { handleVoteResponse, pollElection } from './election.ts';
import { canFetch } from './fetching.ts';
import {
  abandonLeader,
  handleFollowerResponse,
  logChanged,
  pollFollower,
  snapshotStored,
  suspectLeader,
} from './follower.ts';
import { handleFetch, handleFetchSnapshot, pollLeader } from './leader.ts';
import { learnEpoch } from './learn-epoch.ts';
import { mayBeDuplicate, rejectDuplicate } from './membership/duplicate-process.ts';
import { handlePingResponse } from './membership/ping.ts';
import { historyMismatch } from './membership/quorum-id.ts';
import {
  type BeginQuorumEpochRequest,
  type EndQuorumEpochRequest,
  isSent,
  type RaftRequest,
  type RaftResponse,
} from './messages.ts';
import { type QuorumSettings, QuorumState } from './quorum-state.ts';
import type { RaftEffect, RaftInput } from './raft-effect.ts';
import type { RaftLogView } from './raft-log.ts';
import { leaderResigned, resign } from './resigned.ts';
import type { Role } from './role.ts';
import {
  becomeFollower,
  becomeProspective,
  becomeStarted,
  becomeUnattached,
  retryElectionLater,
} from './transition.ts';
import { handleUnattachedResponse, pollUnattached, voterAppeared } from './unattached.ts';
import type { QuorumVote } from './vote-store.ts';
import { vote } from './voting.ts';

/** A timer this late means that the process was paused, and that messages from peers may still be unread. */
const LATE_MS = 50;
/** The time that the event loop gets to read those messages. */
const DRAIN_MS = 5;

/**
 * KRaft as a pure state machine: it takes inputs and emits messages and log changes as effects. It reads the log's
 * offsets but performs no I/O. After each input the current role is polled for due work, so no role depends on which
 * event woke it.
 */
export class RaftNode implements Machine<RaftInput, RaftEffect> {
  readonly state: QuorumState;
  /** Set if the role's timeout passed while the process was paused. The timeout is then deferred to `until`. */
  #deferredTimeout: { readonly expired: Instant; readonly until: Instant } | undefined;

  /** `stored` is undefined on the first start ever. */
  constructor(
    settings: QuorumSettings,
    log: RaftLogView,
    stored: QuorumVote | undefined,
    random: Pick<Random, 'next'>,
  ) {
    // A recovery appends its voter set in a new epoch, without an election.
    const epoch = Math.max(0, log.lastEpoch) as LeaderEpoch;
    const isCurrent = stored !== undefined && stored.epoch >= epoch;
    const vote = isCurrent ? stored : { epoch, votedFor: NO_LEADER, leader: NO_LEADER };
    this.state = new QuorumState(settings, log, vote, random);
  }

  handle(input: RaftInput, now: Instant): void {
    this.#handleInput(input, now);
    let role: Role;
    do {
      role = this.state.role;
      this.#poll(role, now);
    } while (role !== this.state.role);
  }

  takeEffects(): RaftEffect[] {
    return this.state.takeEffects();
  }

  nextDeadline(): Instant | undefined {
    const { role } = this.state;
    const expires = this.#deferredTimeout?.expired === role.expiresAt ? this.#deferredTimeout.until : role.expiresAt;
    const next = Math.min(expires, wakeAt(this.state, role)) as Instant;
    return next === NEVER ? undefined : next;
  }

  #handleInput(input: RaftInput, now: Instant): void {
    const { state } = this;
    const { role } = state;
    switch (input.type) {
      case 'start':
        becomeStarted(state, now);
        break;
      case 'tick':
        if (now >= role.expiresAt && !this.#defersTimeout(role.expiresAt, now)) expire(state, role, now);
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
        if (role.name === 'follower' && role.leader === input.node) suspectLeader(state, role, now);
        break;
      case 'voteFlushed':
        state.voteFlushed(input.vote);
        break;
      case 'logChanged':
        if (role.name === 'follower') logChanged(role, input.rejected, now);
        break;
      case 'snapshotStored':
        if (role.name === 'follower') snapshotStored(state, role, input.copy, input.bytes, now);
        break;
      case 'resign':
        if (role.name === 'leader') resign(state, role, now, input.avoided);
        break;
      case 'logAdvanced': // Nothing to do here: `handle` polls the role after every input.
    }
  }

  /**
   * Whether to postpone a timeout that fired late. After a process pause, timers fire before the sockets are read, and
   * an unread message may show that the peer is alive.
   */
  #defersTimeout(expired: Instant, now: Instant): boolean {
    if (this.#deferredTimeout?.expired === expired) return now < this.#deferredTimeout.until;
    if (now - expired < LATE_MS) return false;
    this.#deferredTimeout = { expired, until: instantAfter(now, DRAIN_MS) };
    return true;
  }

  /** Returns undefined if the leader will reply later, after a read or a long poll. */
  #respond(call: number, request: RaftRequest, now: Instant): RaftResponse | undefined {
    const { state } = this;
    if (request.clusterId !== state.settings.clusterId) {
      const { quorumId: _, ...response } = baseResponse(state, request, Errors.INCONSISTENT_CLUSTER_ID);
      return response;
    }
    const mismatch = historyMismatch(state, request.quorumId);
    if (mismatch !== undefined) return baseResponse(state, request, mismatch);
    if (mayBeDuplicate(state, request, now)) return rejectDuplicate(state, request, now);
    noteSenderAddress(state, request);
    if (request.type === 'vote') return vote(state, request, now);
    if (request.epoch < state.epoch) return baseResponse(state, request, Errors.FENCED_LEADER_EPOCH);
    if (request.type === 'beginQuorumEpoch' || request.type === 'endQuorumEpoch') {
      handleQuorumEpoch(state, request, now);
      return baseResponse(state, request, isForOtherKey(state, request) ? Errors.INVALID_VOTER_KEY : Errors.NONE);
    }
    const { role } = state;
    if (role.name === 'unattached') voterAppeared(role, request.replicaId, now);
    if (role.name !== 'leader') return baseResponse(state, request, Errors.NOT_LEADER_OR_FOLLOWER);
    if (request.epoch > state.epoch) return baseResponse(state, request, Errors.UNKNOWN_LEADER_EPOCH);
    if (request.type === 'fetch') handleFetch(state, role, call, request, now);
    else handleFetchSnapshot(state, role, call, request, now);
    return undefined;
  }

  #response({ from, request, response: received }: Extract<RaftInput, { type: 'response' }>, now: Instant): void {
    const { addresses } = this.state;
    // A node with another history counts as unreachable (R24).
    const response = received && historyMismatch(this.state, received.quorumId) === undefined ? received : undefined;
    // Ignore the epochs of another cluster that now listens at the peer's address.
    if (response !== undefined && response.error !== Errors.INCONSISTENT_CLUSTER_ID) {
      learnEpoch(this.state, response.epoch, response.leaderId, now);
      addresses.heardOfLeader(response.epoch, response.leaderId, response.leaderAddress);
    }
    const { role } = this.state;
    const isAwaited = request.type === 'vote' || (role.name === 'follower' && role.inFlight === request);
    if (isAwaited && (response === undefined || response.error === Errors.INVALID_VOTER_KEY)) addresses.notFound(from);
    if (role.name === 'leader') handlePingResponse(role, from, request, response, now);
    if (role.name === 'follower') handleFollowerResponse(this.state, role, request, response, now);
    if (role.name === 'unattached') handleUnattachedResponse(role, from, request, response, now);
    if (role.name === 'prospective' || role.name === 'candidate') {
      handleVoteResponse(this.state, role, from, request, response);
    }
  }

  #poll(role: Role, now: Instant): void {
    switch (role.name) {
      case 'unattached':
        pollUnattached(this.state, role, now);
        break;
      case 'follower':
        pollFollower(this.state, role, now);
        break;
      case 'prospective':
      case 'candidate':
        pollElection(this.state, role, now);
        break;
      case 'leader':
        pollLeader(this.state, role, now);
        break;
      case 'resigned': // A resigned leader only waits for its timeout.
    }
  }
}

/** Handles the timeout of the current role. */
function expire(state: QuorumState, role: Role, now: Instant): void {
  if (role.name === 'unattached') becomeProspective(state, now);
  else if (role.name === 'follower') abandonLeader(state, now);
  else if (role.name === 'leader') resign(state, role, now);
  else if (role.name === 'resigned') becomeUnattached(state, now);
  else retryElectionLater(state, now);
}

/** Handles BeginQuorumEpoch and EndQuorumEpoch. A voter in a pre-vote returns to a leader that announces itself. */
function handleQuorumEpoch(
  state: QuorumState,
  request: BeginQuorumEpochRequest | EndQuorumEpochRequest,
  now: Instant,
): void {
  learnEpoch(state, request.epoch, request.type === 'beginQuorumEpoch' ? request.leaderId : NO_LEADER, now);
  const { role } = state;
  if (request.type === 'endQuorumEpoch') {
    if (role.name === 'follower' && role.leader === request.leaderId) leaderResigned(state, role, request, now);
  } else if (role.name === 'prospective' && state.leader === request.leaderId) {
    becomeFollower(state, request.leaderId, now);
  }
  if (request.type === 'beginQuorumEpoch')
    state.addresses.heardOfLeader(request.epoch, request.leaderId, request.leaderAddress);
}

function isForOtherKey({ settings }: QuorumState, request: BeginQuorumEpochRequest | EndQuorumEpochRequest): boolean {
  if (request.type !== 'beginQuorumEpoch') return false;
  return isSent(request.voterDirectoryId) && request.voterDirectoryId !== settings.directoryId;
}

function noteSenderAddress({ addresses }: QuorumState, request: RaftRequest): void {
  if (request.type === 'vote')
    addresses.heardFrom(request.candidateId, request.candidateDirectoryId, request.candidateAddress);
  if (request.type === 'fetch')
    addresses.heardFrom(request.replicaId, request.replicaDirectoryId, request.replicaAddress);
}

/** When the role must next be polled, apart from its timeout. */
function wakeAt(state: QuorumState, role: Role): Instant {
  switch (role.name) {
    case 'unattached':
      return role.inFlight === undefined && canFetch(state) ? role.fetchAt : NEVER;
    case 'follower':
      return role.inFlight === undefined && !role.changingLog && canFetch(state) ? role.fetchAt : NEVER;
    case 'leader':
      return minOf(
        [...role.waiting.values()].map(({ until }) => until),
        role.announceAt,
      ) as Instant;
    default:
      return NEVER;
  }
}
