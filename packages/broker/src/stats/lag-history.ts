import type { GroupSurvey, TopicCommits } from '@moldau/coordinator';
import { IdMap } from '@moldau/coordinator';
import type { TopicImage } from '@moldau/metadata';
import type { ClusterOffsets } from './leader-offsets.ts';
import { HOUR_MS, TopicProgress } from './topic-progress.ts';

/** Pairs of group and topic that have an hour of lag, and their partitions that have a window of commits. */
const LIMITS = { pairs: 2000, partitions: 20_000 };

/** A pair that is to be sampled. */
export interface TrackedPair {
  readonly commits: TopicCommits;
  readonly progress: TopicProgress;
}

/** The progress of the groups that one broker coordinates. Where there are too many, those that commit come first. */
export class LagHistory {
  readonly #limits: typeof LIMITS;
  #pairs = new IdMap<TopicProgress>();

  constructor(limits = LIMITS) {
    this.#limits = limits;
  }

  of(groupId: string, topic: TopicImage): TopicProgress | undefined {
    return this.#pairs.get(keyOf(groupId, topic));
  }

  /** Forgets pairs that are gone, and takes in others while there is room. Yields after each pair. */
  *choose(surveys: readonly GroupSurvey[], now: number): Generator<undefined, TrackedPair[]> {
    const { pairs: max } = this.#limits;
    // By rank: known and at work, new and at work, known and at rest, new and at rest.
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

  /** Yields after each pair. */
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

/** All ids are of one length. A topic that was made again under its name begins anew. */
function keyOf(groupId: string, topic: TopicImage): string {
  return topic.id + groupId;
}

function committedSince({ topic, of }: TopicCommits, since: number): boolean {
  return topic.partitions.some(({ partition }) => (of(partition)?.commitTimestamp ?? since) > since);
}
