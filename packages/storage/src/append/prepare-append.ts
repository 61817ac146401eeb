import { type ErrorCode, Errors, MoldauError, type Timestamp, type TopicConfiguration } from '@moldau/core';
import {
  baseTimestamp,
  batchBytes,
  type Compression,
  checkBatch,
  checkProducedBatch,
  compressionOf,
  type DecompressionMeter,
  hasLogAppendTime,
  maxTimestamp,
  type RecordSummary,
  recompressBatch,
  scanRecords,
  stampAppendTime,
  stampMaxTimestamp,
  summarizeRecords,
} from '@moldau/records';
import { formatTimestamp } from '../log/format-timestamp.ts';

export interface RecordError {
  readonly batchIndex: number;
  readonly message: string;
}

export interface Rejection {
  readonly error: ErrorCode;
  readonly message: string;
  readonly recordErrors?: readonly RecordError[];
}

/** The most record errors reported for one batch. The first ones are enough to show the client the problem. */
const RECORD_ERRORS_MAX = 1000;
/** The size limit for decompressing a batch only to validate its records. Each MiB takes up to 3 ms. */
const VALIDATION_BYTES_MAX = 8 * 1024 * 1024;
/** Once the batches of one Produce request have decompressed to this size, no more of them are decompressed. */
const REQUEST_DECOMPRESSED_BYTES_MAX = 128 * 1024 * 1024;
/**
 * The retriable rejection of batches beyond that limit. KafkaJS then resends the whole request, including the batches
 * that were accepted (docs/reference/limits.md).
 */
const OVER_BUDGET: Rejection = {
  error: Errors.REQUEST_TIMED_OUT,
  message: `this batch was not written, because its request decompresses to over ${REQUEST_DECOMPRESSED_BYTES_MAX} bytes`,
};
const NO_TIME = Number.POSITIVE_INFINITY as Timestamp;

/** Checks only the format, checksum and size of batches that this node built. Control batches are allowed. */
export function checkInternalBatches(batches: Buffer, settings: TopicConfiguration): Rejection | undefined {
  if (batches.length === 0) return reject(Errors.INVALID_RECORD, 'the append contains no record batch');
  for (let at = 0; at < batches.length; at += batchBytes(batches, at)) {
    const fault = checkBatch(batches, at, batches.length);
    if (fault !== undefined) return reject(fault.error, fault.reason);
    const rejection = checkSegment(batchBytes(batches, at), settings);
    if (rejection !== undefined) return rejection;
  }
  return undefined;
}

/** The result of the checks that depend on neither the time nor the state of the log. */
export type BatchInspection = Rejection | InspectedBatch;

interface InspectedBatch {
  readonly summary: RecordSummary;
  /** The batch in the topic's compression, usually the original buffer, or the reason to reject its records. */
  readonly stored: Buffer | Rejection;
}

/**
 * Runs the expensive checks of a producer's batch: checksum, decompression and record validation. Recompresses it if
 * the topic requires that. `meter` counts the decompressed bytes of all batches in the request.
 */
export function inspectProducedBatch(
  batch: Buffer,
  settings: TopicConfiguration,
  meter?: DecompressionMeter,
): BatchInspection {
  const fault = checkProducedBatch(batch, 0, batch.length);
  if (fault !== undefined) return reject(fault.error, fault.reason);
  if (batchBytes(batch) !== batch.length)
    return reject(Errors.INVALID_RECORD, 'expected a single record batch for the partition');
  const rejection = checkSize(batch, settings);
  if (rejection !== undefined) return rejection;
  try {
    return inspectRecords(batch, settings, meter);
  } catch (error) {
    if (error instanceof MoldauError) return reject(error.code, error.message);
    throw error;
  }
}

function inspectRecords(batch: Buffer, settings: TopicConfiguration, meter?: DecompressionMeter): BatchInspection {
  const isCompacted = settings['cleanup.policy'].includes('compact');
  const compression = wantedCompression(batch, settings);
  const limit = settings['max.decompressed.message.bytes'];
  const needsRecords = isCompacted || compression !== undefined;
  if (meter !== undefined && meter.bytes >= REQUEST_DECOMPRESSED_BYTES_MAX && compressionOf(batch) !== 'none')
    return needsRecords ? OVER_BUDGET : { summary: summarizeHeader(batch), stored: batch };
  const summary = validateRecords(batch, needsRecords, limit, meter);
  if (isCompacted && summary.withoutKey > 0) return { summary, stored: rejectKeylessRecords(batch) };
  if (compression === undefined) return { summary, stored: batch };
  const recompressed = recompressBatch(batch, compression, settings['max.message.bytes']);
  return { summary, stored: checkSize(recompressed, settings) ?? recompressed };
}

/** Returns a producer's batch as the topic stores it, usually in the original buffer, or the reason to reject it. */
export function prepareProducedBatch(
  batch: Buffer,
  wall: Timestamp,
  settings: TopicConfiguration,
  inspection: BatchInspection = inspectProducedBatch(batch, settings),
): Buffer | Rejection {
  if ('error' in inspection) return inspection;
  const { summary, stored } = inspection;
  const prepared = checkTimes(batch, summary, wall, settings) ?? stored;
  if (!Buffer.isBuffer(prepared)) return prepared;
  if (settings['message.timestamp.type'] === 'LogAppendTime') stampAppendTime(prepared, 0, wall);
  // KafkaJS omits records without an explicit timestamp from the header's maximum timestamp.
  else if (summary.newest !== maxTimestamp(prepared)) stampMaxTimestamp(prepared, 0, summary.newest);
  return prepared;
}

/**
 * Checks that consumers can parse the records, and summarizes them. A batch so large that decompressing it would stall
 * other requests is summarized from its header, unless the topic's settings require reading every record.
 */
function validateRecords(
  batch: Buffer,
  needsRecords: boolean,
  limit: number,
  meter?: DecompressionMeter,
): RecordSummary {
  const maxBytes = needsRecords ? limit : Math.min(limit, VALIDATION_BYTES_MAX);
  try {
    return summarizeRecords(batch, 0, { maxBytes, meter });
  } catch (error) {
    if (!(error instanceof MoldauError) || error.code !== Errors.MESSAGE_TOO_LARGE) throw error;
    if (maxBytes === limit)
      throw new MoldauError(
        'MESSAGE_TOO_LARGE',
        `the decompressed batch exceeds max.decompressed.message.bytes=${limit}`,
      );
    return summarizeHeader(batch);
  }
}

function summarizeHeader(batch: Buffer): RecordSummary {
  const first = baseTimestamp(batch);
  return { newest: maxTimestamp(batch), oldest: first < 0 ? NO_TIME : first, withoutKey: 0 };
}

function checkSize(batch: Buffer, settings: TopicConfiguration): Rejection | undefined {
  const limit = settings['max.message.bytes'];
  if (batch.length <= limit) return checkSegment(batch.length, settings);
  return reject(Errors.MESSAGE_TOO_LARGE, `a batch of ${batch.length} bytes is above max.message.bytes=${limit}`);
}

function checkSegment(bytes: number, settings: TopicConfiguration): Rejection | undefined {
  const limit = settings['segment.bytes'];
  if (bytes <= limit) return undefined;
  return reject(Errors.RECORD_LIST_TOO_LARGE, `a batch of ${bytes} bytes is above segment.bytes=${limit}`);
}

/** Checks the timestamps against the topic's limits. A topic with LogAppendTime ignores the producer's timestamps. */
function checkTimes(
  batch: Buffer,
  { newest, oldest }: RecordSummary,
  wall: Timestamp,
  settings: TopicConfiguration,
): Rejection | undefined {
  if (settings['message.timestamp.type'] === 'LogAppendTime') return undefined;
  if (hasLogAppendTime(batch))
    return reject(
      Errors.INVALID_TIMESTAMP,
      "the batch's timestamp type is LogAppendTime, but this topic uses CreateTime",
    );
  if (!Number.isSafeInteger(newest))
    return reject(
      Errors.INVALID_TIMESTAMP,
      `timestamp ${newest} is beyond 2^53, which no topic with CreateTime accepts; send milliseconds, or use LogAppendTime`,
    );
  const isAhead = newest > wall + settings['message.timestamp.after.max.ms'];
  const isBehind = oldest < wall - settings['message.timestamp.before.max.ms'];
  if (!isAhead && !isBehind) return undefined;
  const time = isAhead ? newest : oldest;
  const limit = isAhead ? 'message.timestamp.after.max.ms ahead of' : 'message.timestamp.before.max.ms behind';
  const clocks = `record: ${formatTimestamp(time)}, broker: ${formatTimestamp(wall)}`;
  return reject(Errors.INVALID_TIMESTAMP, `timestamp ${time} is more than ${limit} the broker's clock (${clocks})`);
}

/** The codec to recompress the batch with, or undefined if it can be stored as it is. */
function wantedCompression(batch: Buffer, settings: TopicConfiguration): Compression | undefined {
  const type = settings['compression.type'];
  if (type === 'producer') return undefined;
  const wanted = type === 'uncompressed' ? 'none' : type;
  return wanted === compressionOf(batch) ? undefined : wanted;
}

/** Rejects a batch for a compacted topic and lists its records without a key, which compaction could never replace. */
function rejectKeylessRecords(batch: Buffer): Rejection {
  const recordErrors: RecordError[] = [];
  let batchIndex = 0;
  scanRecords(batch, 0, (_offset, _timestamp, hasKey) => {
    if (!hasKey) recordErrors.push({ batchIndex, message: 'a record of a compacted topic needs a key' });
    batchIndex++;
    return recordErrors.length < RECORD_ERRORS_MAX;
  });
  return { ...reject(Errors.INVALID_RECORD, 'records of a compacted topic need keys'), recordErrors };
}

function reject(error: ErrorCode, message: string): Rejection {
  return { error, message };
}
