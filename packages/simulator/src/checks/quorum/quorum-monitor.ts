import type { NodeId, Offset } from '@moldau/core';
import type { QuorumListener } from '@moldau/raft';
import { Digests, type InspectedLog, ObservedLog } from '../observed-log.ts';
import { ViolationError } from '../violation.ts';
import type { Election } from './observe-votes.ts';
import type { QuorumCheck, QuorumMember } from './quorum-check.ts';
import { quorumChecks } from './quorum-checks.ts';

/** Runs the checks of the metadata quorum as its members change. A violation ends the run immediately. */
export class QuorumMonitor {
  readonly checks = quorumChecks();
  /** The checks that run after every event of a leader. They are filtered once to keep that path cheap. */
  readonly #whileLeading = this.checks.filter(({ leading }) => leading !== undefined);
  /** The number of leaders after the first. */
  elections = -1;
  readonly #digests = new Digests();
  /** The latest incarnation of each node. */
  readonly #members = new Map<NodeId, QuorumMember>();

  /** Registers a new incarnation with the batches that are on its disk, before any event reaches it. */
  join(id: NodeId, voter: boolean, log: InspectedLog, stored: Buffer, quorum: QuorumMember['quorum']): QuorumMember {
    const previous = this.#members.get(id);
    if (previous !== undefined) previous.leads = undefined;
    const observed = new ObservedLog(log, this.#digests, stored);
    const member: QuorumMember = { id, voter, log: observed, quorum, highWatermark: 0 as Offset, leads: undefined };
    this.#members.set(id, member);
    this.#notify((check) => check.started?.(member, quorum.status().epoch));
    this.#notify((check) => check.changed?.(member));
    return member;
  }

  listener(member: QuorumMember): QuorumListener {
    return {
      onLeader: (epoch) => {
        this.elections++;
        member.leads = epoch;
        this.#notify((check) => check.changed?.(member));
        this.#notify((check) => check.elected?.(member, epoch));
      },
      onFollower: () => {
        member.leads = undefined;
      },
      onCommitted: (highWatermark) => {
        const before = member.highWatermark;
        this.#notify((check) => check.changed?.(member));
        member.highWatermark = highWatermark;
        const members = [...this.#members.values()];
        this.#notify((check) => check.committed?.(member, before, members));
      },
    };
  }

  /** Returns the listener for the Vote requests and responses of a candidate. */
  electionOf(candidate: NodeId): Election {
    return {
      preVoted: (voter, epoch) => this.#notify((check) => check.preVoted?.(voter, epoch, candidate)),
      requestsVotes: (epoch) => {
        const voters = [...this.#members.values()].filter(({ voter }) => voter).length;
        this.#notify((check) => check.requestsVotes?.(candidate, epoch, voters));
      },
      voted: (voter, epoch) => this.#notify((check) => check.voted?.(voter, epoch, candidate)),
    };
  }

  /** Records that a node's disk was replaced by an empty one. */
  replaced(id: NodeId): void {
    this.#notify((check) => check.replaced?.(id));
  }

  /** Must be called after every event of the member. */
  inspect(member: QuorumMember): void {
    if (member.log.isBehind) this.#notify((check) => check.changed?.(member));
    if (member.leads === undefined) return;
    for (const check of this.#whileLeading) {
      const what = check.leading!(member);
      if (what !== undefined) throw new ViolationError({ check: check.name, what });
    }
  }

  #notify(call: (check: QuorumCheck) => string | undefined): void {
    for (const check of this.checks) {
      const what = call(check);
      if (what !== undefined) throw new ViolationError({ check: check.name, what });
    }
  }
}
