import type { Offset, Yield } from '@moldau/core';
import type { ReplicaFiles } from '../directory/replica-files.ts';
import { ProducerState } from '../producers/producer-state.ts';
import { scanBatches } from '../segment/scan-batches.ts';

/**
 * How much of the log end is scanned. A batch that a producer still retries was written shortly before the shutdown.
 */
const SCAN_BYTES = 8 * 1024 * 1024;

/**
 * Rebuilds each producer's recent batches from the end of the log when the `.producers` file is missing. Kafka's
 * snapshot has only the last batch, which is not enough to detect every duplicate (I4). Returns the bytes scanned.
 */
export async function restoreRecentBatches(
  files: ReplicaFiles,
  producers: ProducerState,
  startOffset: Offset,
  intervalBytes: number,
  pause: Yield,
): Promise<number> {
  const recent = new ProducerState();
  const beginning = Math.max(files.bytes - SCAN_BYTES, 0);
  let position = 0;
  for (const segment of files.segments) {
    const skipped = beginning - position;
    position += segment.bytes;
    if (position <= beginning) continue;
    await files.ensureIndexes(segment, intervalBytes);
    const near = segment.offsets.findPosition(skipped)?.relativeOffset ?? -1;
    const from = await files.locate(segment, near, intervalBytes);
    const replay = (batch: Buffer, at: number) => {
      recent.replay(batch, at, startOffset);
      return true;
    };
    await segment.file.use((file) => scanBatches(file, { from, to: segment.bytes, whole: false }, replay, pause));
  }
  producers.mergeOlderBatches(recent);
  return files.bytes - beginning;
}
