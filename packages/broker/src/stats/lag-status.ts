// How a consumer fares, by the rules of LinkedIn's Burrow. They look at how it moves, for no fixed lag fits two topics.
import type { messages } from '@moldau/rpc';

/** From good to bad. */
const lagStatuses = ['ok', 'slow', 'stalled', 'rewound', 'stopped'] as const;
export type LagStatus = (typeof lagStatuses)[number];

export type SeenCommit = Readonly<messages.peer.SeenCommit>;

/** The window of commits that is judged. */
export const COMMITS_MAX = 10;
/** A consumer that had read everything so recently has not stopped: it had nothing to commit. */
const RECENT_MS = 120_000;

/** Of one group in one partition. */
export interface Progress {
  /** Oldest first; at least one. */
  readonly commits: readonly SeenCommit[];
  /** As of now. */
  readonly lag: number;
  /** The last time at which the partition held nothing beyond what is committed now. */
  readonly caughtUpAt: number;
}

/** The first rule that fits. `stalled` and `slow` need a full window: two commits show no trend. */
export function lagStatusOf({ commits, lag, caughtUpAt }: Progress, now: number): LagStatus {
  if (lag <= 0) return 'ok';
  const [first, last] = [commits[0]!, commits.at(-1)!];
  if (now - last.at > last.at - first.at && now - caughtUpAt > RECENT_MS) return 'stopped';
  if (commits.some(({ offset }) => offset > last.offset)) return 'rewound';
  if (commits.length < COMMITS_MAX || commits.some((commit) => commit.lag <= 0)) return 'ok';
  if (commits.every(({ offset }) => offset === last.offset)) return 'stalled';
  return commits.every((commit, index) => index === 0 || commit.lag >= commits[index - 1]!.lag) ? 'slow' : 'ok';
}

export function worstLagStatus(one: LagStatus, other: LagStatus): LagStatus {
  return lagStatuses.indexOf(other) > lagStatuses.indexOf(one) ? other : one;
}
