import type { Yield } from '@moldau/core';
import type { ReplicaFiles } from '../directory/replica-files.ts';
import { ProducerState } from '../producers/producer-state.ts';
import { scanBatches } from '../segment/scan-batches.ts';

/** A batch that its producer still sends again was written a moment before the stop. */
const RECALLED_BYTES = 8 * 1024 * 1024;

/**
 * Finds the newest batches of each producer at the end of a log, where no file tells them: Kafka keeps the last one only,
 * and by that a batch sent again cannot be told from one that was never written (I4). Answers how much was read.
 */
export async function recallProducers(
  files: ReplicaFiles,
  producers: ProducerState,
  intervalBytes: number,
  pause: Yield,
): Promise<number> {
  const recent = new ProducerState();
  const beginning = Math.max(files.bytes - RECALLED_BYTES, 0);
  let position = 0;
  for (const segment of files.segments) {
    const skipped = beginning - position;
    position += segment.bytes;
    if (position <= beginning) continue;
    await files.loadClosed(segment, intervalBytes);
    const near = segment.offsets.findPosition(skipped)?.relativeOffset ?? -1;
    const from = await files.locate(segment, near, intervalBytes);
    const replay = (batch: Buffer, at: number) => {
      recent.replay(batch, at);
      return true;
    };
    await segment.file.use((file) => scanBatches(file, { from, to: segment.bytes, whole: false }, replay, pause));
  }
  producers.recall(recent);
  return files.bytes - beginning;
}
