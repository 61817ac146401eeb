import type { Instant, LeaderEpoch } from '@moldau/core';
import type { QuorumCheck, QuorumMember } from './quorum-check.ts';

/** `controller.quorum.fetch.timeout.ms` */
const FETCH_TIMEOUT_MS = 1000;
/** How long a leader may lack a majority. A new leader waits one fetch timeout for followers; the rest is a margin. */
const ALONE_MAX_MS = 1.5 * FETCH_TIMEOUT_MS;
/** The most time counted between two samples. A longer gap means that the process was paused and could not resign. */
const AWAKE_MS = 100;
const EVENTS_SKIPPED = 10;

/** R11: a leader resigns when a majority stops fetching from it. Otherwise its clients would wait forever. */
export class IsolatedLeaderResigns implements QuorumCheck {
  readonly name = 'R11 a lonely leader resigns';
  compared = 0;
  #calls = 0;
  /** For each leader, how long it has run without a majority in its epoch, and when it was last sampled. */
  readonly #alone = new WeakMap<
    QuorumMember,
    { readonly epoch: LeaderEpoch; readonly ms: number; readonly at: Instant }
  >();

  leading(member: QuorumMember): string | undefined {
    // Events are at most about a millisecond apart, so sampling is precise enough.
    if (this.#calls++ % EVENTS_SKIPPED > 0) return undefined;
    const { role, epoch, voters, observers } = member.quorum.status();
    if (role !== 'leader') return undefined;
    // A leader that has removed itself is listed as an observer.
    const now = [...voters, ...observers].find(({ directoryId }) => directoryId === member.directoryId)!.lastFetch!;
    const reachable = voters.filter(({ lastFetch }) => lastFetch !== undefined && now - lastFetch <= FETCH_TIMEOUT_MS);
    const previous = this.#alone.get(member);
    const before = previous?.epoch === epoch ? previous : { ms: 0, at: now };
    const isAlone = reachable.length * 2 <= voters.length;
    const ms = isAlone ? before.ms + Math.min(now - before.at, AWAKE_MS) : 0;
    this.#alone.set(member, { epoch, ms, at: now });
    this.compared++;
    if (ms <= ALONE_MAX_MS) return undefined;
    return `node ${member.id} still leads epoch ${epoch}, and only ${reachable.length} of ${voters.length} voters fetch from it`;
  }
}
