import type { ClusterImage, TopicImage } from '@moldau/metadata';
import { countsFor } from './fetch-offsets.ts';
import type { Group } from './group.ts';
import type { Groups } from './groups.ts';
import type { CommittedOffset, OffsetStore } from './offset-store.ts';

/** What one group has committed in one topic. */
export interface TopicCommits {
  readonly topic: TopicImage;
  of(partition: number): Pick<CommittedOffset, 'offset' | 'commitTimestamp'> | undefined;
}

/**
 * The groups of a shard for those who watch them. It shows memory as it is, with no proof of leadership and with commits that are
 * still on their way to the replicas. So no consumer may be told where to read by it.
 */
export class GroupSurvey {
  readonly #groups: Groups;
  readonly #offsets: OffsetStore;
  readonly #image: ClusterImage;

  constructor(groups: Groups, offsets: OffsetStore, image: ClusterImage) {
    this.#groups = groups;
    this.#offsets = offsets;
    this.#image = image;
  }

  /** Pending ones count. */
  get hasOffsets(): boolean {
    return this.#offsets.groups().next().done !== true;
  }

  /** All of them, or those of `ids` that are here. */
  groups(ids?: readonly string[]): Iterable<Group> {
    return ids === undefined ? this.#groups : ids.flatMap((id) => this.#groups.get(id) ?? []);
  }

  *topicsOf(groupId: string): Generator<TopicCommits> {
    for (const [name, partitions] of this.#offsets.topicsOf(groupId)) {
      const topic = this.#image.topicNamed(name);
      if (topic === undefined || !partitions.values().some((committed) => countsFor(topic, committed))) continue;
      const of = (partition: number) => {
        const committed = partitions.get(partition);
        return committed && committed.offset >= 0 && countsFor(topic, committed) ? committed : undefined;
      };
      yield { topic, of };
    }
  }
}
