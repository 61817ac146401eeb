import { Errors } from '@moldau/core';
import { type BatchFault, batchBytes, compressionOf, HEADER_BYTES, isTransactional, magicOf } from '@moldau/records';

/** The first Produce version that supports zstd (KIP-110). */
const ZSTD_SINCE = 7;
const CURRENT_MAGIC = 2;

/** Runs the checks that do not depend on the target log. The log validates the rest. */
export function validateProducedRecords(
  records: Buffer,
  apiVersion: number,
  hasTransactionalId: boolean,
): BatchFault | undefined {
  if (records.length < HEADER_BYTES || batchBytes(records) > records.length)
    return { error: Errors.INVALID_RECORD, reason: 'the records do not contain a complete record batch' };
  if (magicOf(records) !== CURRENT_MAGIC) return undefined;
  if (batchBytes(records) < records.length)
    return {
      error: Errors.INVALID_RECORD,
      reason: 'a Produce request may contain only one record batch per partition',
    };
  if (apiVersion < ZSTD_SINCE && compressionOf(records) === 'zstd')
    return {
      error: Errors.UNSUPPORTED_COMPRESSION_TYPE,
      reason: `zstd compression requires Produce v${ZSTD_SINCE} or later`,
    };
  if (isTransactional(records) && !hasTransactionalId)
    return {
      error: Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
      reason: 'transactional records require a transactional id',
    };
  return undefined;
}
