import type { TopicCommits } from '@moldau/coordinator';
import { COMMITS_MAX, type Progress, type SeenCommit } from './lag-status.ts';

export const SAMPLE_MS = 10_000;
export const HOUR_MS = 3_600_000;
const LAGS_MAX = HOUR_MS / SAMPLE_MS;
/** How many samples the rates are computed from. Seven span one minute. */
const SUMS_MAX = 7;

export const UNKNOWN = -1;

type Commit = NonNullable<ReturnType<TopicCommits['of']>>;

/** A partition's progress at the last sample in which its high watermark was known. */
interface Sampled extends Progress {
  readonly highWatermark: number;
  readonly at: number;
}

/** Sums over the partitions that have a committed offset. */
interface Sums {
  readonly at: number;
  readonly partitions: number;
  readonly committed: number;
  readonly ends: number;
}

/**
 * One group's progress in one topic, sampled every 10 s. Each partition has a commit window: the last few commits that
 * the samples saw. Sampling adds no work to committing, and makes the window span a useful time even for a consumer
 * that commits often.
 */
export class TopicProgress {
  /** The total lag at each sample, oldest first. */
  readonly lags: number[] = [];
  lagsEndAt = UNKNOWN;
  readonly #partitions = new Map<number, Sampled>();
  #sums: Sums[] = [];

  /** The number of partitions that have a commit window. */
  get size(): number {
    return this.#partitions.size;
  }

  /** The numbers of records written and read within the last `overMs`, which is about a minute at most. */
  get rates(): { readonly written: number; readonly read: number; readonly overMs: number } {
    const [first, last] = [this.#sums[0], this.#sums.at(-1)];
    if (first === undefined || last === undefined) return { written: 0, read: 0, overMs: 0 };
    return { written: last.ends - first.ends, read: last.committed - first.committed, overMs: last.at - first.at };
  }

  /** Records one sample. `capacity` is the number of additional partitions that may get a commit window. */
  sample({ topic, of }: TopicCommits, highWatermarks: readonly number[], at: number, capacity: number): void {
    const sizeMax = this.size + capacity;
    const sums = { at, partitions: 0, committed: 0, ends: 0 };
    let [lag, isKnown] = [0, true];
    for (const { partition } of topic.partitions) {
      const commit = of(partition);
      const highWatermark = highWatermarks[partition] ?? UNKNOWN;
      if (commit === undefined) this.#partitions.delete(partition);
      else if (highWatermark === UNKNOWN) isKnown = false;
      else {
        const { commits, lag: own, caughtUpAt } = this.progress(partition, commit, highWatermark, at);
        if (this.size < sizeMax || this.#partitions.has(partition))
          this.#partitions.set(partition, { commits, lag: own, caughtUpAt, highWatermark, at });
        lag += own;
        sums.partitions++;
        sums.committed += highWatermark - own;
        sums.ends += highWatermark;
      }
    }
    if (this.lags.length === LAGS_MAX) this.lags.shift();
    this.lags.push(isKnown ? lag : UNKNOWN);
    this.lagsEndAt = at;
    if (isKnown) this.#addSums(sums);
  }

  /**
   * Combines a partition's sampled history with its current state. Without a history, only the latest commit is known.
   */
  progress(partition: number, { offset, commitTimestamp: at }: Commit, highWatermark: number, now: number): Progress {
    const lag = Math.max(0, highWatermark - offset);
    const before = this.#partitions.get(partition);
    if (before === undefined) return { commits: [{ offset, at, lag }], lag, caughtUpAt: lag === 0 ? now : at };
    // Use the previous sample's high watermark: records written since then may be newer than the commit.
    const seen: SeenCommit = { offset, at, lag: Math.max(0, before.highWatermark - offset) };
    const last = before.commits.at(-1)!;
    const isNew = last.at !== at || last.offset !== offset;
    const commits = isNew ? before.commits.slice(1 - COMMITS_MAX).concat(seen) : before.commits;
    const previouslyCaughtUpAt = seen.lag === 0 ? before.at : before.caughtUpAt;
    return { commits, lag, caughtUpAt: lag === 0 ? now : previouslyCaughtUpAt };
  }

  /** Adds a sample for `rates`. Drops the earlier ones after an offset reset or a change in the partition count. */
  #addSums(sums: Sums): void {
    const last = this.#sums.at(-1);
    const isContinuous =
      last?.partitions === sums.partitions &&
      last.committed <= sums.committed &&
      last.ends <= sums.ends &&
      last.at < sums.at;
    this.#sums = isContinuous ? this.#sums.slice(1 - SUMS_MAX).concat(sums) : [sums];
  }
}
