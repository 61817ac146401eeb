import { NO_OFFSET } from '@moldau/core';
import type { TopicImage } from '@moldau/metadata';
import type { CommittedOffset } from './offset-store.ts';

/**
 * The position that a committed offset stands for. One that a mirror has copied is lowered to each later cut of the
 * partition, and to the end of the copy at its promotion (MI7). Rewriting it instead would take a round trip to a source
 * that may be lost, while the metadata that orders a cut also lowers the offsets of all groups.
 */
export function effectiveOffset(topic: TopicImage, partition: number, committed: CommittedOffset): number {
  const mirror = committed.isCopied ? topic.partitions[partition]?.mirror : undefined;
  if (mirror === undefined) return committed.offset;
  const { cuts, promotedOffset } = mirror;
  let offset = promotedOffset === NO_OFFSET ? committed.offset : Math.min(committed.offset, promotedOffset);
  for (const cut of cuts) if (cut.leaderEpoch > committed.copiedInEpoch) offset = Math.min(offset, cut.offset);
  return offset;
}
