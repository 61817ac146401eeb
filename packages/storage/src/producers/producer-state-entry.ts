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

/** The last sequence of a producer that may have written batches which no longer exist. */
export const UNKNOWN_SEQUENCE = -2;

/** The state of a producer after one of its batches. */
export interface ProducerStateEntry {
  /** The last offset of the batch or transaction marker that led to this state. */
  readonly at: Offset;
  readonly epoch: number;
  /** These fields describe the latest data batch of the epoch. The sequences are -1 if there is none. */
  readonly firstSequence: number;
  readonly lastSequence: number;
  readonly lastOffset: Offset;
  readonly offsetDelta: number;
  readonly timestamp: Timestamp;
  readonly coordinatorEpoch: number;
  /** The first offset of the open transaction, or -1. */
  readonly transactionStart: Offset;
}

/** The state of the producer after the batch is appended. */
export function producerAfter(before: ProducerStateEntry | undefined, batch: Buffer, at: number): ProducerStateEntry {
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

/** A marker ends the transaction. If it bumps the epoch (KIP-890), sequence numbers restart at 0. */
function afterMarker(
  before: ProducerStateEntry | undefined,
  epoch: number,
  batch: Buffer,
  at: number,
): ProducerStateEntry {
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
