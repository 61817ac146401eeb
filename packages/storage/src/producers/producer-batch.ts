import { NO_OFFSET, type Offset, type Timestamp } from '@moldau/core';
import {
  baseOffset,
  baseSequenceOf,
  decodeControlRecord,
  isControl,
  isTransactional,
  lastOffset,
  lastOffsetDelta,
  lastSequenceOf,
  maxTimestamp,
  producerEpochOf,
} from '@moldau/records';

/** All there is to know about a producer after one of its batches. */
export interface ProducerBatch {
  /** Last offset of the batch or transaction marker that led to this state. */
  readonly at: Offset;
  readonly epoch: number;
  /** The newest data batch of the epoch; sequences are -1 when there is none. */
  readonly firstSequence: number;
  readonly lastSequence: number;
  readonly lastOffset: Offset;
  readonly offsetDelta: number;
  readonly timestamp: Timestamp;
  readonly coordinatorEpoch: number;
  /** First offset of the open transaction, or -1. */
  readonly transactionStart: Offset;
}

/** What is known of the producer once that batch is in the log. */
export function producerAfter(before: ProducerBatch | undefined, batch: Buffer, at: number): ProducerBatch {
  const epoch = producerEpochOf(batch, at);
  if (isControl(batch, at)) return afterMarker(before, epoch, batch, at);
  const open = before?.transactionStart ?? NO_OFFSET;
  return {
    at: lastOffset(batch, at),
    epoch,
    firstSequence: baseSequenceOf(batch, at),
    lastSequence: lastSequenceOf(batch, at),
    lastOffset: lastOffset(batch, at),
    offsetDelta: lastOffsetDelta(batch, at),
    timestamp: maxTimestamp(batch, at),
    coordinatorEpoch: before?.coordinatorEpoch ?? -1,
    transactionStart: open === NO_OFFSET && isTransactional(batch, at) ? baseOffset(batch, at) : open,
  };
}

/** Only a marker ends a transaction. With a new epoch (KIP-890) sequences begin again at 0. */
function afterMarker(before: ProducerBatch | undefined, epoch: number, batch: Buffer, at: number): ProducerBatch {
  const marker = decodeControlRecord(batch, at);
  const same = before?.epoch === epoch ? before : undefined;
  return {
    at: lastOffset(batch, at),
    epoch,
    firstSequence: same?.firstSequence ?? -1,
    lastSequence: same?.lastSequence ?? -1,
    lastOffset: same?.lastOffset ?? NO_OFFSET,
    offsetDelta: same?.offsetDelta ?? 0,
    timestamp: maxTimestamp(batch, at),
    coordinatorEpoch: marker !== undefined && 'coordinatorEpoch' in marker ? marker.coordinatorEpoch : -1,
    transactionStart: NO_OFFSET,
  };
}
