import { type Configuration, type Instant, instantAfter } from '@moldau/core';
import type { MetadataRecord } from '@moldau/kafka-protocol';
import {
  avoidsLeadership,
  awaitsLateFounders,
  type ClusterImage,
  OPERATIONS_VERSION,
  quorumRecord,
  supportsOperations,
} from '@moldau/metadata';
import { quorumIdOrigin, type VoterChange } from '@moldau/raft';
import { type FeatureGate, levelRecord } from '../configuration/feature-gate.ts';
import type { Decision, Report } from '../decision.ts';
import type { PeriodicTask } from '../runtime/periodic-work.ts';
import { registrationChange } from './controller-registrations.ts';
import { type Member, quorumMembers } from './quorum-members.ts';
import { quorumSize } from './quorum-size.ts';
import type { Founding, QuorumView } from './quorum-view.ts';
import { nextVoterStep } from './voter-plan.ts';

export interface VoterControlOptions {
  readonly configuration: Configuration;
  /** Without it, the controller neither sees nor changes the voters. */
  readonly quorum?: QuorumView | undefined;
  readonly founding?: Founding | undefined;
}

const INTERVAL_MS = 250;
/** After an event, the next step usually waits only for a fetch or a ping, so the rounds are frequent for a while. */
const BUSY_INTERVAL_MS = 10;
const BUSY_MS = 500;
/** A wait is logged only if it lasts this long. */
const WAIT_LOGGED_MS = 5_000;
const NOTHING: Decision = { records: [], whenCommitted: [] };

/**
 * The voter reconciler. Each round compares the quorum with the goals in the image and makes at most one decision, so a
 * new controller continues where the previous one stopped.
 */
export class VoterControl implements PeriodicTask {
  readonly #image: ClusterImage;
  readonly #options: VoterControlOptions;
  readonly #gate: FeatureGate;
  readonly #activeSince: Instant;
  #due: Instant | undefined;
  #busyUntil: Instant;
  #wait: { readonly reason: string; readonly since: Instant; isLogged: boolean } | undefined;

  constructor(image: ClusterImage, options: VoterControlOptions, gate: FeatureGate, now: Instant) {
    this.#image = image;
    this.#options = options;
    this.#gate = gate;
    this.#activeSince = this.#busyUntil = now;
    this.wake(now);
  }

  /** Why the voter set is not as wanted and does not change, as of the last round. */
  get waitReason(): string | undefined {
    return this.#wait?.reason;
  }

  /** The same, but only once the wait has lasted long enough to concern an operator. */
  get lastingWaitReason(): string | undefined {
    return this.#wait?.isLogged ? this.#wait.reason : undefined;
  }

  /** The voters of the newest set, followed by the observers. */
  members(now: Instant): Member[] {
    const { quorum, configuration } = this.#options;
    if (quorum === undefined) return [];
    return quorumMembers({ image: this.#image, configuration, quorum, activeSince: this.#activeSince }, now);
  }

  /** The records that the first decision of a cluster has about its quorum. */
  foundingRecords(): MetadataRecord[] {
    const { founding, quorum } = this.#options;
    if (founding === undefined || quorum === undefined) return [];
    if (founding !== 'static')
      return [
        quorumRecord({ id: this.#quorumId(), firstVoters: founding.voters, awaitsFounders: founding.voters > 1 }),
      ];
    // Static voters have an id only if a majority of them has founded the cluster without finding an older version.
    const { quorumId: id, voters } = quorum.status();
    const isNew = id !== undefined && quorumIdOrigin(id) === 'founding';
    return isNew ? [quorumRecord({ id, firstVoters: voters.length, awaitsFounders: false })] : [];
  }

  /** Starts a round at once, because something that it depends on has changed. */
  wake(now: Instant): void {
    if (this.#options.quorum === undefined || !supportsOperations(this.#options.configuration)) return;
    this.#due = now;
    this.#busyUntil = instantAfter(now, BUSY_MS);
  }

  due(): Instant | undefined {
    return this.#due;
  }

  /** Runs one round. */
  run(now: Instant): Decision {
    this.#due = instantAfter(now, now < this.#busyUntil ? BUSY_INTERVAL_MS : INTERVAL_MS);
    const members = this.members(now);
    const next = this.#gate.isOpen ? this.#reconcile(members, now) : this.#raiseLevel(members);
    if (typeof next === 'object') {
      this.#wait = undefined;
      this.wake(now);
      return next;
    }
    return this.#handOver(members) ?? this.#waitFor(next, now);
  }

  /**
   * An upgraded cluster rises to `operations.version` 1 when a controller joins it. One that a majority of its voters has
   * founded rises once they all run.
   */
  #raiseLevel(members: readonly Member[]): Decision | string | undefined {
    if (awaitsLateFounders(this.#image)) {
      const reason = this.#gate.unsupportedReason();
      if (reason !== undefined) return `this new cluster neither heals nor changes its voters yet: ${reason}`;
      const raised = report('info', `raised ${OPERATIONS_VERSION} to 1, because all founders have joined`);
      return { records: [levelRecord(OPERATIONS_VERSION)], whenCommitted: [raised] };
    }
    const isNew = ({ id }: Member) => !members.some((member) => member.isVoter && member.id === id);
    const joiner = members.find((member) => isNew(member) && member.isFetching && member.announcement?.isController);
    if (joiner === undefined) return undefined;
    const reason = this.#gate.unsupportedReason();
    if (reason !== undefined) return `controller ${joiner.id} cannot join the quorum: ${reason}`;
    const raised = report('info', `raised ${OPERATIONS_VERSION} to 1, because controller ${joiner.id} has joined`);
    return { records: [levelRecord(OPERATIONS_VERSION)], whenCommitted: [raised] };
  }

  /** Returns the next decision, or the reason for a wait, or undefined if there is nothing to do. */
  #reconcile(members: readonly Member[], now: Instant): Decision | string | undefined {
    const { quorum, configuration } = this.#options;
    const identity = this.#identityChange(members);
    const records = identity ? [identity] : registrationChange(this.#image, members, configuration);
    if (records !== undefined) return { records, whenCommitted: [] };
    // Raft accepts the first set only after every voter has marked its directory against older versions (R26).
    if (!quorum!.status().hasVoterRecord)
      return this.#change({ type: 'record' }, members, 'the metadata log now decides which nodes vote');
    for (const { id, directoryId } of members.filter(({ hasMoved }) => hasMoved)) {
      const update = this.#change(
        { type: 'update', key: { id, directoryId } },
        members,
        `voter ${id} has a new address`,
      );
      if (typeof update === 'object') return update;
    }
    const step = nextVoterStep(members, quorumSize(this.#image, configuration));
    if (step === undefined || step.type === 'wait') return step?.reason;
    // A running voter or standby that has not found this leader yet would be taken for absent.
    if (step.type === 'remove' && now - this.#activeSince < configuration['broker.session.timeout.ms'])
      return 'the new active controller has not heard from all nodes yet';
    const { id, directoryId } = step.member;
    const message = `node ${id} is ${step.type === 'add' ? 'now' : 'no longer'} a voter, because ${step.reason}`;
    return this.#change({ type: step.type, key: { id, directoryId } }, members, message);
  }

  /** Commits the quorum id at a migration or after a recovery, and ends the wait for the founders. */
  #identityChange(members: readonly Member[]): MetadataRecord | undefined {
    const identity = this.#image.quorum;
    const voters = members.filter(({ isVoter }) => isVoter).length;
    if (identity === undefined) {
      // A recovery leaves one voter, so only the static list still shows how many there were.
      const firstVoters = Math.max(voters, this.#options.configuration['controller.quorum.voters'].length);
      return quorumRecord({ id: this.#quorumId(), firstVoters, awaitsFounders: false });
    }
    const { quorumId: id = identity.id } = this.#options.quorum!.status();
    if (id !== identity.id) return quorumRecord({ ...identity, id, awaitsFounders: false });
    // This record follows the VotersRecord of the last founder, so the new set commits it.
    const isFounded = identity.awaitsFounders && voters >= identity.firstVoters;
    return isFounded ? quorumRecord({ ...identity, awaitsFounders: false }) : undefined;
  }

  #quorumId(): string {
    const quorum = this.#options.quorum!;
    return quorum.status().quorumId ?? quorum.newQuorumId();
  }

  #change(change: VoterChange, members: readonly Member[], message: string): Decision | string {
    const unavailable = members.filter(({ isInMaintenance }) => isInMaintenance).map(({ id }) => id);
    const checked = this.#options.quorum!.checkVoterChange(change, unavailable);
    if ('problem' in checked) return checked.problem.reason;
    const committed = report('info', message, { voters: checked.voters.ids.join() });
    return { records: [], voterChange: { type: 'VoterChange', change, unavailable }, whenCommitted: [committed] };
  }

  /** A leader that is in maintenance or decommissioned resigns once another voter can take over. */
  #handOver(members: readonly Member[]): Decision | undefined {
    const voters = members.filter(({ isVoter }) => isVoter);
    const avoided = voters.filter(({ id }) => avoidsLeadership(this.#image, id));
    const hasSuccessor = voters.some((voter) => voter.isCaughtUp && !avoided.includes(voter));
    if (!hasSuccessor || !avoided.some(({ isLeader }) => isLeader)) return undefined;
    return { records: [], whenCommitted: [{ type: 'resign', avoided: avoided.map(({ id }) => id) }] };
  }

  #waitFor(reason: string | undefined, now: Instant): Decision {
    if (reason !== this.#wait?.reason) this.#wait = reason ? { reason, since: now, isLogged: false } : undefined;
    if (this.#wait === undefined || this.#wait.isLogged || now - this.#wait.since < WAIT_LOGGED_MS) return NOTHING;
    this.#wait.isLogged = true;
    return { records: [], whenCommitted: [report('warn', `a change of the voters waits: ${reason}`)] };
  }
}

function report(level: Report['level'], message: string, fields: Report['fields'] = {}): Report {
  return { type: 'report', level, message, fields };
}
