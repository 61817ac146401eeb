import type { Offset, ProducerId, Timestamp } from '@moldau/core';
import { encodeBatch, encodeControlBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import { readTransactions } from './transaction-log.ts';

const timestamp = 0 as Timestamp;
type Entry = readonly [producer: number, epoch: number, end?: 'commit' | 'abort'];

/** Each entry is a record or a transaction marker. */
function read(hasOwnEpoch: boolean, ...entries: readonly Entry[]) {
  const batches = entries.map(([producer, producerEpoch, type], offset) => {
    const location = { baseOffset: offset as Offset, producerId: producer as ProducerId, producerEpoch };
    return type === undefined
      ? encodeBatch({ ...location, records: [{ timestamp, value: null }], baseSequence: 0, transactional: true })
      : encodeControlBatch({ ...location, type, coordinatorEpoch: 0, timestamp });
  });
  const starts = batches.map((_, i) => Buffer.concat(batches.slice(0, i)).length);
  const { counted, openSince, problem } = readTransactions(Buffer.concat(batches), () => hasOwnEpoch);
  return { counted: counted.map((at) => starts.indexOf(at)), openSince, problem };
}

test('committed batches are returned in log order', () => {
  const entries: Entry[] = [[1, 0], [2, 0], [1, 0], [2, 1, 'commit'], [1, 1, 'commit'], [2, 1], [2, 2, 'abort']]; // biome-ignore format: a log
  expect(read(true, ...entries)).toEqual({ counted: [0, 1, 2], openSince: undefined, problem: undefined });
});

test('a transaction without a marker is open', () => {
  expect(read(true, [1, 0], [1, 1, 'abort'], [2, 0], [1, 1])).toMatchObject({ counted: [], openSince: 2 });
});

test('a record of a newer epoch in an open transaction is a violation', () => {
  expect(read(true, [1, 0], [1, 1], [1, 1, 'abort']).problem).toContain('offset 1 of producer 1 has epoch 1');
});

test('a marker ends the transaction that it was written for', () => {
  expect(read(true, [1, 1], [1, 1, 'commit']).problem).toContain('ends a transaction of epoch 1');
  expect(read(false, [1, 1], [1, 1, 'commit']).problem).toBeUndefined();
  expect(read(false, [1, 1], [1, 2, 'abort']).problem).toBeUndefined();
  expect(read(false, [1, 1], [1, 2, 'commit']).problem).toContain('ends a transaction of epoch 1');
});
