import { NO_EPOCH, type Offset, type Yield } from '@moldau/core';
import { baseOffset, HEADER_BYTES, leaderEpochOf, nextOffset } from '@moldau/records';
import { LeaderEpochCache } from '../log/leader-epoch-cache.ts';
import type { LogSegment } from '../segment/log-segment.ts';
import { type BatchVisitor, readAt, scanBatches } from '../segment/scan-batches.ts';

/**
 * Rebuilds the leader epochs below `upTo` from the batch headers. Epochs never decrease, so it skips a segment that
 * begins in the same epoch as the next one. Returns undefined if a header is corrupt.
 */
export async function rebuildEpochs(
  segments: readonly LogSegment[],
  upTo: Offset,
  pause: Yield,
): Promise<LeaderEpochCache | undefined> {
  const epochs = new LeaderEpochCache();
  const below = segments.filter((segment) => segment.baseOffset < upTo);
  for (const [i, segment] of below.entries()) {
    const next = await below[i + 1]?.file.use((file) => readAt(file, 0, HEADER_BYTES));
    const nextEpoch = next?.length === HEADER_BYTES ? leaderEpochOf(next) : undefined;
    let isDone = false;
    const visit: BatchVisitor = (batch, at) => {
      const epoch = leaderEpochOf(batch, at);
      if (baseOffset(batch, at) >= upTo) isDone = true;
      if (isDone || epoch < epochs.latest) return false;
      epochs.assign(epoch, epochs.latest === NO_EPOCH ? below[0]!.baseOffset : baseOffset(batch, at));
      isDone = epoch === nextEpoch || nextOffset(batch, at) >= upTo;
      return !isDone;
    };
    const range = { from: 0, to: segment.bytes, whole: false };
    const end = await segment.file.use((file) => scanBatches(file, range, visit, pause));
    if (!isDone && end < segment.bytes) return undefined;
  }
  return epochs;
}
