import type { Offset } from '@moldau/core';
import { groupRecords } from '@moldau/kafka-protocol';
import { decodeBatch, isTransactional } from '@moldau/records';
import type { Commit } from '../partition/commit.ts';
import type { PartitionCheck, Replica } from '../partition/partition-check.ts';
import type { GroupCommits } from './group-commits.ts';

/**
 * MI7: a copied group offset is never above the copied data, has no leader epoch, and never replaces an offset that was
 * committed here. The check reads the committed records of one partition of `__consumer_offsets`.
 */
export class CopiedOffsets implements PartitionCheck {
  readonly name = 'MI7 copied group offsets stay within the copy';
  compared = 0;
  readonly #copiedTo: (topicId: string, partition: number) => number;
  readonly #commits: GroupCommits;
  /** The groups and partitions whose last offset was committed here. */
  readonly #local = new Set<string>();
  #committedTo = 0 as Offset;

  /** `copiedTo` returns the highest offset that a partition has ever committed. */
  constructor(copiedTo: (topicId: string, partition: number) => number, commits: GroupCommits) {
    this.#commits = commits;
    this.#copiedTo = copiedTo;
  }

  committed({ log }: Replica, { highWatermark }: Commit): string | undefined {
    for (const mark of log.between(this.#committedTo, highWatermark)) {
      const batch = log.batchAt(mark);
      // A batch that was compacted away before the check saw it may have deleted an offset.
      if (batch === undefined || mark.baseOffset > this.#committedTo) {
        this.#local.clear();
        this.#commits.missedBatch();
      }
      this.#committedTo = mark.endOffset;
      const problem = batch && !isTransactional(batch) ? this.#add(batch) : undefined;
      if (problem !== undefined) return problem;
    }
    return undefined;
  }

  #add(batch: Buffer): string | undefined {
    for (const { key, value } of decodeBatch(batch)) {
      const record = groupRecords.decode(key, value);
      if (record?.type !== 'OffsetCommit') continue;
      this.#commits.add(record);
      const { group, topic, partition } = record.key;
      const what = `the offset of group '${group}' for ${topic}-${partition}`;
      const commit = record.value;
      const known = `${what} ${commit?.topicId}`;
      if (!commit) for (const each of this.#local) if (each.startsWith(`${what} `)) this.#local.delete(each);
      if (commit && !commit.isCopied) this.#local.add(known);
      if (!commit?.isCopied) continue;
      this.compared++;
      const copiedTo = this.#copiedTo(commit.topicId, partition);
      if (commit.offset > copiedTo) return `${what} is ${commit.offset}, but the copy ends at ${copiedTo}`;
      if (commit.leaderEpoch !== -1) return `${what} has the source's leader epoch ${commit.leaderEpoch}`;
      if (this.#local.has(known)) return `${what} was committed here, and is replaced by that of the source`;
    }
    return undefined;
  }
}
