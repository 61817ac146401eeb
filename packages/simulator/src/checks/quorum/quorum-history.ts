import type { Uuid } from '@moldau/core';
import { quorumIdOrigin } from '@moldau/raft';
import { Digests } from '../observed-log.ts';
import { fail } from '../violation.ts';
import type { QuorumCheck, QuorumMember } from './quorum-check.ts';
import { quorumChecks } from './quorum-checks.ts';

/** Names the history with this quorum id. A migration only adds an id to the history that had none (R24). */
export function historyName(quorumId: Uuid | undefined): string {
  return quorumId === undefined || quorumIdOrigin(quorumId) === 'migration' ? 'original' : quorumId;
}

/** The members and checks of one history of the metadata log. Epochs and offsets of two histories are unrelated. */
export class QuorumHistory {
  readonly checks = quorumChecks();
  /** The checks that run after every event of a leader. They are filtered once to keep that path cheap. */
  readonly #whileLeading = this.checks.filter(({ leading }) => leading !== undefined);
  readonly digests = new Digests();
  /** The latest incarnation of each key, oldest first. A voter's acknowledgement still counts after it loses its disk. */
  members: readonly QuorumMember[] = [];

  add(member: QuorumMember): void {
    const others = this.members.filter(({ id, directoryId }) => id !== member.id || directoryId !== member.directoryId);
    this.members = [...others, member];
  }

  notify(call: (check: QuorumCheck) => string | undefined, checks: readonly QuorumCheck[] = this.checks): void {
    for (const check of checks) {
      const what = call(check);
      if (what !== undefined) fail(check, what);
    }
  }

  inspectLeader(leader: QuorumMember): void {
    this.notify((check) => check.leading!(leader), this.#whileLeading);
    leader.lastVoters = leader.quorum.voters();
  }
}
