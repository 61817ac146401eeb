import { Errors, type LeaderEpoch, type Offset, type ProducerId, type Timestamp } from '@moldau/core';
import { encodeBatch, encodeControlBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import { ProducerState } from './producer-state.ts';
import { FAILOVER_COORDINATOR_EPOCH } from './promotion.ts';

const PROMOTED = 5 as LeaderEpoch;
const timestamp = 1 as Timestamp;

function position(offset: number, leaderEpoch: number, producerId: number, producerEpoch: number) {
  const producer = { producerId: producerId as ProducerId, producerEpoch };
  return { baseOffset: offset as Offset, leaderEpoch: leaderEpoch as LeaderEpoch, ...producer };
}

function data(at: ReturnType<typeof position>): Buffer {
  return encodeBatch({ records: [{ timestamp, key: null, value: null }], ...at, baseSequence: 0, transactional: true });
}

function marker(at: ReturnType<typeof position>, coordinatorEpoch: number): Buffer {
  return encodeControlBatch({ type: 'abort', coordinatorEpoch, timestamp, ...at });
}

/** The source's producer 1 has ended a transaction with an epoch bump, and that of producer 2 is aborted at the failover. */
function promoted(): ProducerState {
  const state = new ProducerState();
  for (const batch of [data(position(0, 1, 1, 8)), marker(position(1, 1, 1, 9), 50), data(position(2, 1, 2, 9))])
    state.replay(batch, 0);
  state.promotion = { epoch: PROMOTED };
  state.replay(marker(position(3, PROMOTED, 2, 9), FAILOVER_COORDINATOR_EPOCH), 0);
  return state;
}

test("neither the source's epochs nor the failover's markers fence this cluster's producers and coordinators", () => {
  const state = promoted();
  for (const id of [1, 2]) {
    const batch = data(position(2 + 2 * id, PROMOTED, id, 0));
    expect(state.check(batch, 0)).toBe(Errors.NONE);
    state.replay(batch, 0);
    expect(state.checkMarker(marker(position(0, 0, id, 1), 0), 2)).toBe(Errors.NONE);
  }
  expect(state.promotion).toEqual({ epoch: PROMOTED, producersFrom: 4 });
});

test("a snapshot has the source's producers only if it lies below the first local one", () => {
  const state = promoted();
  state.replay(data(position(4, PROMOTED, 3, 0)), 0);
  const idsAt = (offset: number) => [
    ...ProducerState.decode(state.encode(offset as Offset), offset as Offset)!
      .lastBatches(offset as Offset)
      .keys(),
  ];
  expect([idsAt(3), idsAt(5)]).toEqual([[1, 2], [3]]);
});

test("a truncation below the first local batch reopens the source's transactions", () => {
  const state = promoted();
  state.replay(data(position(4, PROMOTED, 2, 0)), 0);
  state.truncateTo(3 as Offset);
  expect(state.promotion).toEqual({ epoch: PROMOTED });
  expect([state.transactions?.isOpen(2 as ProducerId), state.knows(2 as ProducerId)]).toEqual([true, false]);
});

test.each([
  [0, true],
  [1, false],
])(
  'a plain batch ends a transaction of its producer id only if that is deleted (log start offset %i)',
  (start, isOpen) => {
    const state = new ProducerState();
    state.replay(data(position(0, 1, 2, 9)), 0);
    const records = [{ timestamp, key: null, value: null }];
    state.replay(encodeBatch({ records, ...position(1, 2, 2, 0), baseSequence: 0 }), 0, start as Offset);
    expect(state.transactions?.isOpen(2 as ProducerId)).toBe(isOpen);
  },
);

test("a writable log forgets no transaction of this cluster's producers", () => {
  const state = promoted();
  state.replay(data(position(4, PROMOTED, 3, 0)), 0);
  expect(state.forgetTransactionsBelow(5 as Offset, 'source')).toBe(false);
  expect(state.forgetTransactionsBelow(4 as Offset, 'all')).toBe(false);
  expect(state.forgetTransactionsBelow(5 as Offset, 'all')).toBe(true);
});

test('a truncation reopens a transaction that no last batch of the loaded snapshot has', () => {
  const records = [{ timestamp, key: null, value: null }];
  const plain = encodeBatch({ records, ...position(1, 2, 2, 9), baseSequence: 0 });
  const end = 2 as Offset;
  const stored = new ProducerState();
  stored.replay(data(position(0, 1, 2, 9)), 0);
  stored.replay(plain, 0, 1 as Offset);
  const state = ProducerState.decode(stored.encodeRecent(end)!, end)!;
  state.truncateTo(1 as Offset);
  expect(state.transactions?.isOpen(2 as ProducerId)).toBe(true);
  state.replay(plain, 0, 1 as Offset);
  expect(state.transactions?.isOpen(2 as ProducerId)).toBe(false);
});
