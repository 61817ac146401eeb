import { Errors, type TopicId } from '@moldau/core';
import type { DecompressionMeter } from '@moldau/records';
import type { BatchInspection } from '@moldau/storage';
import type { RequestContext } from '../requests/api-handler.ts';
import type { ApiBroker } from './api-broker.ts';

/** Once the batches of one Produce request have decompressed to this size, its remaining batches are rejected. */
export const REQUEST_DECOMPRESSED_BYTES_MAX = 128 * 1024 * 1024;

/** Clients retry this error. KafkaJS retries the whole request, and so repeats the accepted batches (docs/limits.md). */
const OVER_BUDGET: BatchInspection = {
  error: Errors.REQUEST_TIMED_OUT,
  message: `not written: the request decompresses to over ${REQUEST_DECOMPRESSED_BYTES_MAX} bytes`,
};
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
 * Sets the `inspection` of each batch, which is the expensive part of an append. Yields between batches when requests have used up
 * their share of the event-loop iteration; the client's later requests wait meanwhile. `done` may be called before this returns.
 */
export function inspectBatches(
  { replicas, turns }: Pick<ApiBroker, 'replicas' | 'turns'>,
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
      if (log === undefined) batch.inspection = NO_REPLICA;
      else if (meter.bytes >= REQUEST_DECOMPRESSED_BYTES_MAX) batch.inspection = OVER_BUDGET;
      else batch.inspection = log.inspect?.(batch.batches, meter);
      if (next < produced.length && turns.isOver()) return context.continueWith(inspectSome);
    }
    done();
  };
  inspectSome();
}
