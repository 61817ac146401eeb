import { Errors, type TopicId } from '@moldau/core';
import type { DecompressionMeter } from '@moldau/records';
import type { BatchInspection } from '@moldau/storage';
import type { RequestContext } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';

const NO_REPLICA: BatchInspection = {
  error: Errors.UNKNOWN_TOPIC_OR_PARTITION,
  message: 'this broker has no replica of the partition',
};

export interface ProducedBatch {
  readonly topicId: TopicId;
  readonly partition: number;
  readonly batches: Buffer;
  inspection?: BatchInspection | undefined;
}

/**
 * Runs the expensive checks of each batch, such as checksum and decompression, and stores the result in its
 * `inspection`. When requests have used up their share of the event-loop iteration, it continues in a later one, and
 * the client's next requests wait. `done` may be called before this returns.
 */
export function inspectBatches(
  { replicas, requestScheduler }: Pick<ApiBroker, 'replicas' | 'requestScheduler'>,
  produced: readonly ProducedBatch[],
  context: Pick<RequestContext, 'continueWith'>,
  done: () => void,
): void {
  const meter: DecompressionMeter = { bytes: 0 };
  let next = 0;
  const inspectSome = (): void => {
    while (next < produced.length) {
      const batch = produced[next++]!;
      const log = replicas.partition(batch.topicId, batch.partition)?.log;
      batch.inspection = log === undefined ? NO_REPLICA : log.inspect?.(batch.batches, meter);
      if (next < produced.length && requestScheduler.isSliceExhausted()) return context.continueWith(inspectSome);
    }
    done();
  };
  inspectSome();
}
