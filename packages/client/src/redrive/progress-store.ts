import { type MoldauError, redriveGroup } from '@moldau/core';
import type { Admin } from '../admin.ts';
import { commitDetails } from '../consumer/group/commit-details.ts';
import type { Consumer } from '../consumer.ts';
import type { LibraryClient } from '../library-client.ts';
import { type OffsetRanges, unionOf } from './offset-ranges.ts';
import { encodeProgress, type LetterTopic, needsMetadata, type Progress, readProgress } from './redrive-progress.ts';
import { RedriveStoppedError } from './redrive-stopped-error.ts';

const YEAR_MS = 365 * 86_400_000;
/**
 * The retention of the group's offsets. Dead letters can outlive `offsets.retention.minutes`, and would be sent again
 * if the offsets expired.
 */
const PROGRESS_KEPT_MS = 100 * YEAR_MS;

/**
 * The progress of one execution. It commits as the member that owns the partition, and by the topic's id. So it
 * overwrites neither the progress of another redrive, nor that of a new topic of the same name.
 */
export class ProgressStore {
  readonly #admin: Admin;
  readonly #isKafka: boolean;
  readonly #source: LetterTopic;
  readonly #progress: Progress = new Map();
  readonly #committed = new Set<number>();
  /** The length of metadata that the coordinator has accepted. */
  #reserved = 0;

  constructor({ admin, ports }: LibraryClient, source: LetterTopic) {
    this.#admin = admin;
    this.#isKafka = ports.isKafka === true;
    this.#source = source;
  }

  handled(partition: number): OffsetRanges {
    return this.#progress.get(partition) ?? [];
  }

  add(partition: number, handled: OffsetRanges): void {
    this.#progress.set(partition, unionOf(this.handled(partition), handled));
  }

  /** Adds what other redrives have stored. */
  async refresh(): Promise<void> {
    const stored = await readProgress(this.#admin, this.#source);
    await this.checkTopic();
    for (const [partition, handled] of stored) this.add(partition, handled);
  }

  /** Throws a RedriveStoppedError if the topic of the plan no longer exists. */
  async checkTopic(): Promise<void> {
    const { topic, topicId } = this.#source;
    const found = (await this.#admin.metadata({ topics: [topic] })).topics.find(({ name }) => name === topic);
    if (found?.id === topicId) return;
    if (found?.error !== undefined && found.error.error !== 'UNKNOWN_TOPIC_OR_PARTITION') throw found.error;
    throw new RedriveStoppedError(`topic ${topic} was deleted after the redrive was planned; start a new redrive`);
  }

  /**
   * Throws a RedriveStoppedError unless the group can store `length` characters, and the progress `after` the next
   * letters. It commits padded metadata, because a client may not be allowed to read the brokers' limit.
   */
  async reserve(consumer: Consumer, after: Progress, length: number): Promise<void> {
    for (const [partition, added] of after) {
      const handled = unionOf(this.handled(partition), added);
      const own = needsMetadata(handled) ? encodeProgress(this.#source.topicId, handled).metadata.length : 0;
      const needed = Math.max(own, length);
      if (needed <= this.#reserved) continue;
      await this.#commit(consumer, [partition], (metadata) => metadata.padEnd(needed)).catch((error: MoldauError) => {
        if (error.error !== 'OFFSET_METADATA_TOO_LARGE') throw error;
        throw new RedriveStoppedError(
          `the redrive needs offset.metadata.max.bytes=${needed} to store its progress; raise that setting, or select fewer letters, or all`,
        );
      });
      this.#reserved = needed;
    }
  }

  async commit(consumer: Consumer, partitions: readonly number[]): Promise<void> {
    await this.#commit(consumer, partitions, (metadata) => metadata).catch((error: MoldauError) => {
      if (error.error !== 'OFFSET_METADATA_TOO_LARGE') throw error;
      return this.#commit(consumer, partitions, (metadata, handled) => (needsMetadata(handled) ? metadata : ''));
    });
  }

  /**
   * A coordinator of version 0.1.0 drops the metadata and the retention of a member's commit, and Kafka's drops the
   * retention, so this stores them from outside the group. While another redrive is in the group, that is left to it.
   */
  async completeOldCommits(): Promise<void> {
    if (this.#committed.size === 0) return;
    const { topic, topicId } = this.#source;
    const group = redriveGroup(topic);
    const stored = await this.#admin.groupOffsets(group);
    const own = stored.filter((each) => each.topic === topic && this.#committed.has(each.partition));
    if (!own.some(({ metadata }) => metadata === '' || this.#isKafka)) return;
    if ((await this.#admin.describeGroups([group]))[0]!.members.length > 0) return;
    await this.refresh();
    const offsets = Array.from(this.#progress, ([partition, handled]) => {
      const { offset, metadata } = encodeProgress(topicId, handled);
      return { topic, partition, offset, metadata: needsMetadata(handled) ? metadata : '' };
    });
    for (const { error } of await this.#admin.alterGroupOffsets(group, offsets, { retentionMs: PROGRESS_KEPT_MS }))
      if (error !== undefined && error.error !== 'UNKNOWN_MEMBER_ID') throw error;
  }

  #commit(
    consumer: Consumer,
    partitions: readonly number[],
    adjust: (metadata: string, handled: OffsetRanges) => string,
  ): Promise<void> {
    const { topic, topicId } = this.#source;
    const offsets = partitions.map((partition) => {
      const handled = this.handled(partition);
      const { offset, metadata } = encodeProgress(topicId, handled);
      this.#committed.add(partition);
      const details = { topicId, metadata: adjust(metadata, handled), retentionMs: PROGRESS_KEPT_MS };
      return { topic, partition, offset, [commitDetails]: details };
    });
    return consumer.commit(offsets);
  }
}
