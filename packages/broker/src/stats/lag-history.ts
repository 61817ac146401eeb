import type { GroupSurvey, TopicCommits } from '@moldau/coordinator';
import { IdMap } from '@moldau/coordinator';
import type { TopicImage } from '@moldau/metadata';
import type { ClusterOffsets } from './leader-offsets.ts';
import { HOUR_MS, TopicProgress } from './topic-progress.ts';

/** How many (group, topic) pairs keep an hour of lag history, and how many partitions keep their recent commits. */
const LIMITS = { pairs: 2000, partitions: 20_000 };

/** A (group, topic) pair whose lag is sampled. */
export interface TrackedPair {
  readonly commits: TopicCommits;
  readonly progress: TopicProgress;
}

/**
 * The lag history of the groups that one broker coordinates. At the limits, recently committing groups have priority.
 */
export class LagHistory {
  readonly #limits: typeof LIMITS;
  #pairs = new IdMap<TopicProgress>();

  constructor(limits = LIMITS) {
    this.#limits = limits;
  }

  of(groupId: string, topic: TopicImage): TopicProgress | undefined {
    return this.#pairs.get(keyOf(groupId, topic));
  }

  /** Selects the pairs to sample, up to the limit, and drops the history of all others. Yields after each pair. */
  *choose(surveys: readonly GroupSurvey[], now: number): Generator<undefined, TrackedPair[]> {
    const { pairs: max } = this.#limits;
    // In order of priority: tracked and active, new and active, tracked and idle, new and idle.
    const ranks: [string, TopicCommits][][] = [[], [], [], []];
    for (const survey of surveys)
      for (const { id } of survey.groups())
        for (const commits of survey.topicsOf(id)) {
          const key = keyOf(id, commits.topic);
          const rank = ranks[(committedSince(commits, now - HOUR_MS) ? 0 : 2) + (this.#pairs.has(key) ? 0 : 1)]!;
          if (rank.length < max) rank.push([key, commits]);
          yield;
        }
    const previous = this.#pairs;
    this.#pairs = new IdMap();
    return ranks
      .flat()
      .slice(0, max)
      .map(([key, commits]) => {
        const progress = previous.get(key) ?? new TopicProgress();
        this.#pairs.set(key, progress);
        return { commits, progress };
      });
  }

  /** Records one sample for each pair, and yields after each. */
  *sample(tracked: readonly TrackedPair[], offsets: ClusterOffsets, now: number): Generator<undefined, void> {
    let capacity = tracked.reduce((left, { progress }) => left - progress.size, this.#limits.partitions);
    for (const { commits, progress } of tracked) {
      const { size } = progress;
      progress.sample(commits, offsets.get(commits.topic.name)?.highWatermarks ?? [], now, capacity);
      capacity -= progress.size - size;
      yield;
    }
  }
}

/** The map key of a pair. It needs no separator, as topic ids have a fixed length. A recreated topic gets a new key. */
function keyOf(groupId: string, topic: TopicImage): string {
  return topic.id + groupId;
}

function committedSince({ topic, of }: TopicCommits, since: number): boolean {
  return topic.partitions.some(({ partition }) => (of(partition)?.commitTimestamp ?? since) > since);
}
