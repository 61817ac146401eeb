import { Errors, type ProducerId, type Timestamp } from '@moldau/core';
import { encodeBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import { validateProducedRecords } from './validate-produced-records.ts';

const records = [{ timestamp: 0 as Timestamp, value: Buffer.from('a') }];
const plain = encodeBatch({ records });
const zstd = encodeBatch({ records, compression: 'zstd' });
const transactional = encodeBatch({
  records,
  transactional: true,
  producerId: 1 as ProducerId,
  producerEpoch: 0,
  baseSequence: 0,
});

test.each([
  ['a batch', plain, 3, false, undefined],
  ['nothing', Buffer.alloc(0), 13, false, Errors.INVALID_RECORD],
  ['a batch cut short', plain.subarray(0, -1), 13, false, Errors.INVALID_RECORD],
  ['two batches', Buffer.concat([plain, plain]), 13, false, Errors.INVALID_RECORD],
  ['zstd from a client that may know it', zstd, 7, false, undefined],
  ['zstd from a client that cannot know it', zstd, 6, false, Errors.UNSUPPORTED_COMPRESSION_TYPE],
  ['a transaction', transactional, 13, true, undefined],
  ['a transaction without an id', transactional, 13, false, Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED],
])('%s', (_, batch, version, hasTransactionalId, error) => {
  expect(validateProducedRecords(batch, version, hasTransactionalId)?.error).toBe(error);
});
