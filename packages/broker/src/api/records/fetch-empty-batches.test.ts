import type { LeaderEpoch, Offset, ProducerId, Timestamp, TopicId } from '@moldau/core';
import { baseOffset, encodeBatch, recordCountOf, splitBatches, stampBatch } from '@moldau/records';
import { encodeMarker } from '@moldau/replication';
import { expect, test } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';
import { fetchRequest } from '../../testing/requests.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const TRANSACTION = { producerId: 7 as ProducerId, producerEpoch: 0, baseSequence: 0, transactional: true };
const records = [{ timestamp: 0 as Timestamp, value: Buffer.from('value') }];
const abort = { ...TRANSACTION, coordinatorEpoch: 0, transactionVersion: 1, committed: false };

const batches: Record<string, () => Buffer> = {
  r: () => encodeBatch({ records }),
  _: () => encodeBatch({ records: [], lastOffsetDelta: 0 }),
  T: () => encodeBatch({ ...TRANSACTION, records }),
  t: () => encodeBatch({ ...TRANSACTION, records: [], lastOffsetDelta: 0 }),
  A: () => encodeMarker(abort, 0 as Timestamp),
};

/** A log with one batch and one offset for each letter of `shape`. */
function logOf(shape: string) {
  const cluster = new BrokerCluster();
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1] });
  const client = cluster.broker().connect();
  const log = cluster.broker().log(WEB);
  const append = (letters: string) => {
    for (const letter of letters) {
      const batch = batches[letter]!();
      stampBatch(batch, 0, log.endOffset, 0 as LeaderEpoch);
      log.appendCompacted(batch);
    }
  };
  append(shape);
  const call = (fetchOffset: number, { partitionMaxBytes = 10_000, isolationLevel = 0, wantsCompaction = false }) => {
    const topics = [{ topicId: WEB, partitions: [{ partition: 0, fetchOffset, partitionMaxBytes }] }];
    const request = { maxWaitMs: 0, minBytes: 1, isolationLevel, wantsCompaction, topics };
    return client.call('fetch', request).responses[0]!.partitions[0]!;
  };
  /** The offsets of the returned batches, with `_` before those of empty ones. */
  const fetch = (fetchOffset: number, options: Parameters<typeof call>[1] = {}) =>
    splitBatches(call(fetchOffset, options).records as Buffer)
      .map((batch) => `${recordCountOf(batch) === 0 ? '_' : ''}${baseOffset(batch)}`)
      .join(' ');
  const send = (fetchOffset: number) => cluster.broker().connect().send('fetch', fetchRequest(WEB, fetchOffset));
  return { cluster, log, append, call, fetch, send };
}

test.each([
  ['___r', '3'],
  ['r__r_r', '0 3 5'],
  ['r___', '0 _3'],
  ['___', '_2'],
])('a consumer gets an empty batch only at the end of a response: %s', (shape, expected) => {
  expect(logOf(shape).fetch(0)).toBe(expected);
});

test.each([1, 61, 130])('a fetch of %d bytes passes empty batches, and reaches the end of the log', (limit) => {
  const { fetch } = logOf('_____r_____');
  for (const from of [0, 3, 0, 5]) expect(fetch(from, { partitionMaxBytes: limit })).toBe('5');
  for (const from of [6, 10, 6]) expect(fetch(from, { partitionMaxBytes: limit })).toBe('_10');
});

test('a read_committed fetch keeps aborted transactions and their markers, and ends at the last stable offset', () => {
  const { fetch, call } = logOf('ttTttAr__Tr');
  expect(fetch(7, { partitionMaxBytes: 1 })).toBe('9');
  expect(fetch(7, { isolationLevel: 1, partitionMaxBytes: 1 })).toBe('_8');
  expect(fetch(0, { isolationLevel: 1 })).toBe('2 5 6 _8');
  const small = { isolationLevel: 1, partitionMaxBytes: 1 };
  expect([fetch(0, small), fetch(3, small)]).toEqual(['2', '5']);
  expect(call(0, small).abortedTransactions).toMatchObject([{ producerId: 7, firstOffset: 0 }]);
});

test('records that replace empty batches after a truncation are not skipped', () => {
  const { log, append, fetch } = logOf('___r');
  expect(fetch(0, { partitionMaxBytes: 1 })).toBe('3');
  log.truncateTo(1 as Offset);
  append('rrr');
  expect(fetch(0, { partitionMaxBytes: 1 })).toBe('1');
});

test('two consumers pass empty batches of which the cache holds one at a time', () => {
  const { cluster, log, send } = logOf('____r____r');
  const read = log.read.bind(log);
  const loads: number[] = [];
  let cached = -1;
  Object.assign(log, {
    read: (from: Offset, upTo: Offset) => (from === cached ? read(from, upTo, 1, true) : { kind: 'cold' }),
    load: (from: Offset, _bytes: number, done: (error: null) => void) =>
      cluster.world.after(1, cluster.broker().node, () => {
        cached = from;
        loads.push(from);
        done(null);
      }),
  });
  send(0);
  send(5);
  cluster.run(100);
  expect(loads.toSorted()).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
});

test('a mirror gets every batch', () => {
  const { fetch } = logOf('__r__');
  expect(fetch(0, { partitionMaxBytes: 1 })).toBe('2');
  expect(fetch(0, { wantsCompaction: true })).toBe('_0 _1 2 _3 _4');
  expect(fetch(0, { wantsCompaction: true, partitionMaxBytes: 1 })).toBe('_0');
});
