// Classifies consumers by the rules of LinkedIn's Burrow. They use the trend, because no lag threshold fits all topics.
import type { messages } from '@moldau/rpc';

/** The statuses of a consumer, from best to worst. */
const lagStatuses = ['ok', 'slow', 'stalled', 'rewound', 'stopped'] as const;
export type LagStatus = (typeof lagStatuses)[number];

export type SeenCommit = Readonly<messages.peer.SeenCommit>;

/** How many of a partition's most recent commits the rules look at. They form the commit window. */
export const COMMITS_MAX = 10;
/** A consumer that was caught up within this time is not reported as `stopped`, because it had nothing to commit. */
const RECENT_MS = 120_000;

/** One group's progress in one partition. */
export interface Progress {
  /** The commit window, oldest first. It is never empty. */
  readonly commits: readonly SeenCommit[];
  /** The current lag. */
  readonly lag: number;
  /** The last time at which the partition had no records beyond the currently committed offset. */
  readonly caughtUpAt: number;
}

/** Applies the first matching rule. `stalled` and `slow` need a full window, because a few commits show no trend. */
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
