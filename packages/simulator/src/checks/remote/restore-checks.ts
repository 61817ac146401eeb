import type { Uuid } from '@moldau/core';
import type { ClusterImage } from '@moldau/metadata';
import type { RestoreOutcome } from '@moldau/operations';
import { failIncomplete, failUnshown } from '../procedure-checks.ts';

/** What a tiered topic had when its cluster was lost, according to its committed pointers. */
export interface LostTopic {
  readonly name: string;
  readonly remoteId: Uuid;
  readonly partitions: readonly LostPartition[];
}

export interface LostPartition {
  readonly partition: number;
  readonly startOffset: number;
  readonly endOffset: number;
  /** The manifest and the objects that it names. Empty if the store has no record of the partition. */
  readonly keys: readonly string[];
  /** The committed batches from `startOffset` on. They may go beyond `endOffset`. */
  readonly batches: readonly Buffer[];
}

/** PR1: the committed metadata has this topic under `name`, with all the uploaded offsets of these partitions. */
export function checkRestored(image: ClusterImage, name: string, partitions: readonly LostPartition[]): void {
  const topic = image.topicNamed(name);
  for (const { partition, startOffset, endOffset, keys } of partitions) {
    if (keys.length === 0) continue;
    if (topic === undefined) failIncomplete(`a restore neither brings back topic ${name} nor leaves it out`);
    const { startOffset: from = 0, endOffset: to = 0 } = image.remote.pointer(topic.id, partition) ?? {};
    if (from > startOffset || to < endOffset)
      failIncomplete(
        `${name}-${partition} is restored with the offsets ${from} to ${to}, but ${startOffset} to ${endOffset} were uploaded`,
      );
  }
}

/**
 * PR2: the dry run has named each topic that exists now and did not in `before`, with its offsets, and each topic that
 * borrows from a prefix which it has taken over.
 */
export function checkPredicted(image: ClusterImage, before: ReadonlySet<string>, dryRun: RestoreOutcome): void {
  const { topics, remote } = image;
  for (const { topicId, inheritedIds } of remote.topics.values()) {
    const { name, partitions } = topics.get(topicId)!;
    if (before.has(name)) continue;
    const shown = dryRun.topics.find((each) => each.name === name);
    if (shown === undefined) failUnshown(`a restore creates topic ${name}, which its dry run did not`);
    const offsets = ({ startOffset = 0, endOffset = 0 } = {}) => `${startOffset} to ${endOffset}`;
    const real = partitions.map(({ partition }) => offsets(remote.pointer(topicId, partition)));
    if (String(real) !== String(shown.partitions.map(offsets)))
      failUnshown(`${name} is restored with the offsets [${real}] instead of [${shown.partitions.map(offsets)}]`);
    for (const borrower of remote.topics.values()) {
      const drill = topics.get(borrower.topicId)!.name;
      const isNamed = dryRun.warnings.some((warning) => warning.includes(`'${drill}'`));
      if (!isNamed && borrower.borrowedIds.some((id) => inheritedIds.includes(id)))
        failUnshown(`the take-over of ${name} endangers topic ${drill}, of which its dry run did not warn`);
    }
  }
}
