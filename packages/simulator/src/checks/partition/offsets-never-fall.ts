import type { Offset } from '@moldau/core';
import { groupRecords, type RequestInputOf } from '@moldau/kafka-protocol';
import { decodeBatch, decodeControlRecord, isControl, isTransactional, producerIdOf } from '@moldau/records';
import { toleratesDelayedCommits } from '../../client/rising-groups.ts';
import type { Commit } from './commit.ts';
import type { PartitionCheck, Replica } from './partition-check.ts';

interface OffsetCommit {
  /** Identifies the consumer group and the topic partition. */
  readonly key: string;
  readonly offset: number;
  /** The offset of the commit record in `__consumer_offsets`. */
  readonly at: number;
  /** Whether its client has given it up, and its group tolerates that it takes effect after a later commit. */
  readonly mayBeLate: boolean;
}

/** The commits that SDK clients have sent over Kafka's protocol, and whose connections ended without a response. */
export class AbandonedCommits {
  readonly #keys = new Set<string>();

  add({ groupId, topics }: RequestInputOf<'offsetCommit'>): void {
    if (!toleratesDelayedCommits(groupId)) return;
    for (const { partitionIndex, committedOffset } of topics.flatMap(({ partitions }) => partitions))
      this.#keys.add(`${groupId} ${partitionIndex} ${committedOffset}`);
  }

  has(group: string, partition: number, offset: number): boolean {
    return this.#keys.has(`${group} ${partition} ${offset}`);
  }
}

/**
 * G10: a group's committed offset never decreases. The check reads the committed records of one partition of
 * `__consumer_offsets`, so it sees every offset commit that takes effect.
 */
export class OffsetsNeverFall implements PartitionCheck {
  readonly name = 'G10 a committed offset never falls';
  compared = 0;
  readonly #isChecked: (group: string) => boolean;
  readonly #abandoned: AbandonedCommits;
  readonly #current = new Map<string, OffsetCommit>();
  /** The commits of open transactions, by producer id. */
  readonly #pending = new Map<number, OffsetCommit[]>();
  #committedTo = 0 as Offset;

  /** `isChecked` selects the groups that never seek and whose offsets are never reset. */
  constructor(isChecked: (group: string) => boolean, abandoned = new AbandonedCommits()) {
    this.#abandoned = abandoned;
    this.#isChecked = isChecked;
  }

  committed({ log }: Replica, { highWatermark }: Commit): string | undefined {
    for (const mark of log.between(this.#committedTo, highWatermark)) {
      const batch = log.batchAt(mark);
      // A batch that was compacted away before any check saw it may have been an abort marker.
      if (batch === undefined || mark.baseOffset > this.#committedTo) this.#pending.clear();
      this.#committedTo = mark.endOffset;
      const problem = batch && this.add(batch);
      if (problem !== undefined) return problem;
    }
    return undefined;
  }

  /** Applies the next committed batch. Returns a description of the violation if the batch lowers a group's offset. */
  add(batch: Buffer): string | undefined {
    if (!isTransactional(batch)) return this.#apply(this.#commitsIn(batch));
    const producerId = producerIdOf(batch);
    const pending = this.#pending.get(producerId) ?? [];
    if (!isControl(batch)) return void this.#pending.set(producerId, [...pending, ...this.#commitsIn(batch)]);
    this.#pending.delete(producerId);
    return decodeControlRecord(batch)?.type === 'commit' ? this.#apply(pending) : undefined;
  }

  #commitsIn(batch: Buffer): OffsetCommit[] {
    return decodeBatch(batch).flatMap(({ key, value, offset: at }) => {
      const record = groupRecords.decode(key, value);
      if (record?.type !== 'OffsetCommit' || !this.#isChecked(record.key.group)) return [];
      const { group, topic, partition } = record.key;
      const offset = record.value?.offset ?? -1;
      const mayBeLate = this.#abandoned.has(group, partition, offset);
      return [{ key: `group ${group} in ${topic}-${partition}`, offset, at, mayBeLate }];
    });
  }

  #apply(commits: readonly OffsetCommit[]): string | undefined {
    for (const commit of commits) {
      const current = this.#current.get(commit.key);
      // A transactional offset commit does not replace one that comes later in the log.
      if (current !== undefined && current.at > commit.at) continue;
      this.compared++;
      this.#current.set(commit.key, commit);
      if (current !== undefined && commit.offset < current.offset && !commit.mayBeLate)
        return `the offset of ${commit.key} falls from ${current.offset} to ${commit.offset}`;
    }
    return undefined;
  }
}
