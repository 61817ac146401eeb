import {
  type ErrorCode,
  Errors,
  type LeaderEpoch,
  NO_OFFSET,
  type Offset,
  type Timestamp,
  type TopicConfiguration,
} from '@moldau/core';
import { batchBytes, checkProducedBatch, HEADER_BYTES, nextOffset, stampBatch } from '@moldau/records';
import type { ProducerState } from '../producers/producer-state.ts';
import {
  type BatchInspection,
  checkInternalBatches,
  prepareProducedBatch,
  type RecordError,
  type Rejection,
} from './prepare-append.ts';

/**
 * The source of an append. `client`: one untrusted batch. `coordinator`: batches from the coordinator of this
 * partition, possibly on behalf of a producer. `marker`: a transaction marker. `node`: batches that this node built,
 * which may include control records.
 */
export type AppendOrigin = 'client' | 'coordinator' | 'marker' | 'node';

export interface LeaderAppend {
  readonly error: ErrorCode;
  readonly message?: string;
  /** The offset of the first record, or -1 on error. For a duplicate, the offset of the original batch. */
  readonly baseOffset: Offset;
  /** The batch is committed once the high watermark reaches this offset. */
  readonly nextOffset: Offset;
  /** -1 if the topic uses CreateTime. */
  readonly logAppendTime: Timestamp;
  /** The log already has the batch. It is acknowledged like the original, and no earlier than the original (I4). */
  readonly duplicate: boolean;
  readonly recordErrors?: readonly RecordError[];
}

interface LeaderLog {
  readonly settings: TopicConfiguration;
  readonly producers: ProducerState;
  readonly directory: { producerExpirationMs(): number };
}

const NO_TIMESTAMP = -1 as Timestamp;

/** Validates batches. Returns them ready for offset assignment, or the result if they are rejected or duplicates. */
export function prepareLeaderAppend(
  batches: Buffer,
  origin: AppendOrigin,
  wall: Timestamp,
  { settings, producers, directory }: LeaderLog,
  transactionVersion: number,
  inspection?: BatchInspection,
): Buffer | LeaderAppend {
  if (origin !== 'client') {
    const rejection = checkInternalBatches(batches, settings);
    if (rejection !== undefined) return rejectAppend(rejection);
    if (origin === 'marker') return prepareMarker(batches, producers, transactionVersion);
    return (origin === 'coordinator' && checkCoordinatorBatches(batches, producers)) || batches;
  }
  const prepared = prepareProducedBatch(batches, wall, settings, inspection);
  // Accept a duplicate even if it now fails validation, because the topic's limits or the time have changed. If it were
  // rejected, the producer would split the batch and write its records a second time (I1).
  if (!Buffer.isBuffer(prepared) && !isDuplicate(batches, producers)) return rejectAppend(prepared);
  const result = producers.check(batches, 0, transactionVersion, wall - directory.producerExpirationMs());
  if (result === Errors.NONE) return prepared as Buffer;
  if (typeof result === 'number')
    return rejectAppend({
      error: result,
      message: "the batch conflicts with the producer's sequence, epoch or transaction",
    });
  return {
    error: Errors.NONE,
    baseOffset: (result.lastOffset - result.offsetDelta) as Offset,
    nextOffset: (result.lastOffset + 1) as Offset,
    logAppendTime: appendTime(result.timestamp, settings),
    duplicate: true,
  };
}

/** Whether the log already has this batch, which may be malformed. */
function isDuplicate(batch: Buffer, producers: ProducerState): boolean {
  if (batch.length < HEADER_BYTES || typeof producers.check(batch, 0) === 'number') return false;
  return checkProducedBatch(batch, 0, batch.length) === undefined;
}

function checkCoordinatorBatches(batches: Buffer, producers: ProducerState): LeaderAppend | undefined {
  for (let at = 0; at < batches.length; at += batchBytes(batches, at)) {
    const error = producers.checkCoordinatorBatch(batches, at);
    if (error !== Errors.NONE)
      return rejectAppend({ error, message: "the batch conflicts with the producer's epoch or transaction" });
  }
  return undefined;
}

function prepareMarker(marker: Buffer, producers: ProducerState, transactionVersion: number): Buffer | LeaderAppend {
  const result = producers.checkMarker(marker, transactionVersion);
  if (result === Errors.NONE) return marker;
  if (typeof result === 'number')
    return rejectAppend({ error: result, message: 'the transaction marker is invalid or has a stale epoch' });
  const { at: baseOffset } = result;
  return {
    error: Errors.NONE,
    baseOffset,
    nextOffset: (baseOffset + 1) as Offset,
    logAppendTime: NO_TIMESTAMP,
    duplicate: true,
  };
}

/** Assigns offsets, starting at `baseOffset`, and the leader epoch to the batches. */
export function stampAppend(
  batches: Buffer,
  baseOffset: Offset,
  epoch: LeaderEpoch,
  wall: Timestamp,
  settings: TopicConfiguration,
): LeaderAppend {
  let next = baseOffset;
  for (let at = 0; at < batches.length; at += batchBytes(batches, at)) {
    stampBatch(batches, at, next, epoch);
    next = nextOffset(batches, at);
  }
  const logAppendTime = appendTime(wall, settings);
  return { error: Errors.NONE, baseOffset, nextOffset: next, logAppendTime, duplicate: false };
}

export function rejectAppend(rejection: Rejection): LeaderAppend {
  return { ...rejection, baseOffset: NO_OFFSET, nextOffset: NO_OFFSET, logAppendTime: NO_TIMESTAMP, duplicate: false };
}

function appendTime(time: Timestamp, settings: TopicConfiguration): Timestamp {
  return settings['message.timestamp.type'] === 'LogAppendTime' ? time : NO_TIMESTAMP;
}
