import { getOrCreate, type LeaderEpoch, type NodeId, type Offset } from '@moldau/core';
import { type QuorumListener, quorumIdOrigin, type VoterKey } from '@moldau/raft';
import { type InspectedLog, ObservedLog } from '../observed-log.ts';
import type { Election } from './observe-votes.ts';
import type { QuorumCheck, QuorumMember } from './quorum-check.ts';
import { historyName, QuorumHistory } from './quorum-history.ts';

/** A member with the history that its quorum id named when it started. */
export interface MonitoredMember extends QuorumMember {
  readonly history: QuorumHistory;
}

/** Runs the checks of the metadata quorum as its members change. A violation ends the run immediately. */
export class QuorumMonitor {
  /** The number of leaders after the first. */
  elections = -1;
  readonly #histories = new Map<string, QuorumHistory>();
  /** The latest incarnation of each node. */
  readonly #members = new Map<NodeId, MonitoredMember>();
  /** Whether a leader has needed the vote of another node. */
  #hasNeededVotes = false;

  /** The checks that must have compared something. If leaders changed, but each was a lone voter, no vote was due. */
  get checks(): QuorumCheck[] {
    const checks = [...this.#histories.values()].flatMap(({ checks }) => checks);
    const wereAllAlone = this.elections > 0 && !this.#hasNeededVotes;
    return checks.filter(({ needsVoteRequests, compared }) => !(wereAllAlone && needsVoteRequests && compared === 0));
  }

  /** Registers a new incarnation with the batches that are on its disk, before any event reaches it. */
  join(
    { id, directoryId }: VoterKey,
    log: InspectedLog,
    stored: Buffer,
    quorum: QuorumMember['quorum'],
  ): MonitoredMember {
    const { epoch, quorumId } = quorum.status();
    const history = getOrCreate(this.#histories, historyName(quorumId), () => new QuorumHistory());
    const previous = this.#members.get(id);
    if (previous !== undefined) previous.leads = undefined;
    const isRecovered = quorumId !== undefined && quorumIdOrigin(quorumId) === 'recovery';
    if (isRecovered && previous !== undefined && previous.history !== history)
      history.digests.inherit(previous.history.digests, precedesRecovery(log));
    const member: MonitoredMember = {
      id,
      directoryId,
      history,
      log: new ObservedLog(log, history.digests, stored),
      quorum,
      highWatermark: 0 as Offset,
      leads: undefined,
      lastVoters: quorum.voters(),
    };
    this.#members.set(id, member);
    history.add(member);
    history.notify((check) => check.started?.(member, epoch));
    history.notify((check) => check.changed?.(member));
    return member;
  }

  listener(member: MonitoredMember): QuorumListener {
    const { history } = member;
    return {
      onLeader: (epoch) => {
        this.elections++;
        member.leads = epoch;
        member.lastVoters = member.quorum.voters();
        this.#hasNeededVotes ||= member.lastVoters.except(member.id).length > 0;
        history.notify((check) => check.changed?.(member));
        history.notify((check) => check.elected?.(member, epoch));
      },
      onFollower: () => {
        member.leads = undefined;
      },
      onCommitted: (highWatermark) => {
        const before = member.highWatermark;
        history.notify((check) => check.changed?.(member));
        member.highWatermark = highWatermark;
        history.notify((check) => check.committed?.(member, before, history.members));
        member.lastVoters = member.quorum.voters();
      },
    };
  }

  /** Returns the listener for the Vote requests and responses of a candidate. */
  electionOf(candidate: NodeId): Election {
    const notify = (call: (check: QuorumCheck, member: QuorumMember) => string | undefined) => {
      const member = this.#members.get(candidate);
      member?.history.notify((check) => call(check, member));
    };
    return {
      preVoted: (voter, epoch) => notify((check) => check.preVoted?.(voter, epoch, candidate)),
      requestsVotes: (epoch) =>
        notify((check, { quorum }) => check.requestsVotes?.(candidate, epoch, quorum.voters().ids)),
      voted: (voter, epoch) => notify((check) => check.voted?.(voter, epoch, candidate)),
    };
  }

  /** Records that a node's disk was replaced by an empty one. */
  replaced(id: NodeId): void {
    for (const history of this.#histories.values()) history.notify((check) => check.replaced?.(id));
  }

  /** Must be called after every event of the member. */
  inspect(member: MonitoredMember): void {
    if (member.log.isBehind) member.history.notify((check) => check.changed?.(member));
    if (member.leads !== undefined) member.history.inspectLeader(member);
  }
}

/**
 * Selects the batches of the former history that a survivor's log may continue. Its last batch may already be the
 * recovery's own, whose epoch and offset the lost nodes can also have used.
 */
function precedesRecovery(log: InspectedLog): (epoch: LeaderEpoch, endOffset: Offset) => boolean {
  const last = log.endOffsetForEpoch(Number.MAX_SAFE_INTEGER as LeaderEpoch).epoch;
  return (epoch, endOffset) => endOffset <= log.startOffset || (epoch <= last && endOffset < log.endOffset);
}
