import { Errors, type LeaderEpoch, type Offset, type ProducerId, type Timestamp } from '@moldau/core';
import { encodeBatch, encodeControlBatch, stampBatch } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import { ProducerState } from './producer-state.ts';

const PRODUCER = { producerId: 7 as ProducerId };
const DONE = 'done before';

function data(producerEpoch: number): Buffer {
  const records = [{ timestamp: 0 as Timestamp, value: Buffer.from('a') }];
  return encodeBatch({ ...PRODUCER, records, producerEpoch, baseSequence: 0, transactional: true });
}

function marker(producerEpoch: number, coordinatorEpoch: number): Buffer {
  return encodeControlBatch({
    ...PRODUCER,
    type: 'commit',
    producerEpoch,
    coordinatorEpoch,
    timestamp: 0 as Timestamp,
  });
}

/** The result of checking `next` after the batches in `before`. */
function check(before: readonly Buffer[], next: Buffer, transactionVersion: number): number | typeof DONE {
  const producers = new ProducerState();
  for (const [offset, batch] of before.entries()) {
    stampBatch(batch, 0, offset as Offset, 1 as LeaderEpoch);
    producers.replay(batch, 0);
  }
  const said = producers.checkMarker(next, transactionVersion);
  return typeof said === 'number' ? said : DONE;
}

const open = [marker(3, 5), data(3)];
const ended = [data(3), marker(3, 5)];
const { NONE, INVALID_PRODUCER_EPOCH, TRANSACTION_COORDINATOR_FENCED } = Errors;

describe.each([0, 2])('a marker of transaction version %i', (version) => {
  test.each([
    ['of a producer that is unknown here is taken', [], marker(0, 0), NONE],
    ['of an older coordinator is rejected', open, marker(4, 4), TRANSACTION_COORDINATOR_FENCED],
    ['of an older epoch is rejected', open, marker(2, 5), INVALID_PRODUCER_EPOCH],
    ['of a newer epoch ends what is open', open, marker(4, 5), NONE],
    ['of a newer epoch is taken where nothing is open', ended, marker(4, 5), NONE],
  ] as const)('%s', (_, before, next, expected) => {
    expect(check(before, next, version)).toBe(expected);
  });
});

test('a marker of the same epoch ends the open transaction, or refers to the previous one', () => {
  expect(check(open, marker(3, 5), 0)).toBe(NONE);
  expect(check(open, marker(3, 5), 2)).toBe(INVALID_PRODUCER_EPOCH);
});

test('a repeated marker of transaction version 2 changes nothing', () => {
  expect(check(ended, marker(3, 5), 2)).toBe(DONE);
  expect(check(ended, marker(3, 6), 2)).toBe(DONE);
});

test('a marker of an earlier version is always appended, because a deposed leader may lack its transaction', () => {
  expect(check(ended, marker(3, 5), 0)).toBe(NONE);
  expect(check(ended, marker(3, 5), 1)).toBe(NONE);
  expect(check(ended, marker(3, 6), 0)).toBe(NONE);
});

describe('a data batch', () => {
  const said = (before: readonly Buffer[], next: Buffer, version = 0) => {
    const producers = new ProducerState();
    for (const [offset, batch] of before.entries()) {
      stampBatch(batch, 0, offset as Offset, 1 as LeaderEpoch);
      producers.replay(batch, 0);
    }
    return producers.check(next, 0, version);
  };
  const plain = (producerEpoch: number, baseSequence: number) => {
    const records = [{ timestamp: 0 as Timestamp, value: Buffer.from('a') }];
    return encodeBatch({ ...PRODUCER, records, producerEpoch, baseSequence });
  };

  test('of a newer epoch must wait for the marker of the older one', () => {
    expect(said([data(3)], data(4))).toBe(Errors.CONCURRENT_TRANSACTIONS);
    expect(said([data(3), marker(4, 5)], data(4))).toBe(NONE);
    // A newer epoch alone does not end a transaction, however its batch got into the log.
    expect(said([data(3), data(4)], data(5))).toBe(Errors.CONCURRENT_TRANSACTIONS);
  });

  test('outside a transaction is rejected while one is open', () => {
    expect(said([data(3)], plain(3, 1))).toBe(Errors.INVALID_TXN_STATE);
    expect(said([data(3), marker(3, 5)], plain(3, 1))).toBe(NONE);
  });

  test('of an unknown producer must start at sequence 0 under transaction version 2', () => {
    expect(said([], data(3), 2)).toBe(NONE);
    const later = encodeBatch({ ...PRODUCER, records: [], producerEpoch: 3, baseSequence: 7, transactional: true });
    expect([said([], later, 2), said([], later, 0)]).toEqual([Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, NONE]);
    expect(said([], plain(3, 7), 2)).toBe(NONE);
  });

  test('that a coordinator writes for a producer needs no sequence, only the right epoch', () => {
    const producers = new ProducerState();
    producers.replay(data(3), 0);
    const own = (producerEpoch: number) =>
      encodeBatch({ ...PRODUCER, records: [], producerEpoch, transactional: true });
    expect([2, 3, 4].map((epoch) => producers.checkCoordinatorBatch(own(epoch), 0))).toEqual([
      INVALID_PRODUCER_EPOCH,
      NONE,
      Errors.CONCURRENT_TRANSACTIONS,
    ]);
  });
});
