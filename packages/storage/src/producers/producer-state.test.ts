import { Errors, type Instant, type Offset } from '@moldau/core';
import { encodeControlBatch, stampBatch } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import { batchOf, idempotent } from '../testing/sample-batches.ts';
import { at, inEpoch } from '../testing/sample-log.ts';
import { ProducerState } from './producer-state.ts';

const DAY = 86_400_000;

/** The state after consecutive batches of producer 7 with these sequence numbers. */
function after(...sequences: number[]): ProducerState {
  const state = new ProducerState();
  for (const [offset, sequence] of sequences.entries()) write(state, idempotent(7, sequence), offset);
  return state;
}

function write(state: ProducerState, batch: Buffer, offset: number): void {
  stampBatch(batch, 0, at(offset), inEpoch(1));
  state.replay(batch, 0);
}

const check = (state: ProducerState, sequence: number, epoch = 0) => state.check(idempotent(7, sequence, 1, epoch), 0);

describe('an idempotent producer', () => {
  test('continues with the next sequence number, and with 0 in a new epoch', () => {
    const state = after(0, 1, 2);
    expect(check(state, 3)).toBe(Errors.NONE);
    expect(check(state, 4)).toBe(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
    expect(check(state, 0, 1)).toBe(Errors.NONE);
    expect(check(state, 3, 1)).toBe(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
    write(state, idempotent(7, 0, 1, 1), 3);
    expect(check(state, 3)).toBe(Errors.INVALID_PRODUCER_EPOCH);
  });

  test('gets the original result for a retry of its last five batches, but not of older ones (I4)', () => {
    const state = after(0, 1, 2, 3, 4, 5, 6);
    state.settledOffset = at(7);
    write(state, idempotent(7, 7), 7);
    for (const sequence of [3, 4, 5, 6, 7]) expect(check(state, sequence)).toMatchObject({ lastOffset: sequence });
    expect(check(state, 1)).toBe(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
  });

  test('may start at any sequence number', () => {
    const state = after(30, 31);
    expect(check(state, 30)).toMatchObject({ lastOffset: 0 });
    expect(check(state, 10)).toBe(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
  });

  test('wraps to 0 after the largest sequence number (I7)', () => {
    const state = after(2 ** 31 - 1);
    expect(check(state, 0)).toBe(Errors.NONE);
    expect(check(state, 2 ** 31 - 1)).toMatchObject({ lastOffset: 0 });
  });

  test('returns to its earlier state when the log is truncated', () => {
    const state = after(...Array.from({ length: 20 }, (_, i) => i));
    state.truncateTo(at(11));
    expect(state.lastBatches(at(99))).toEqual(after(...Array.from({ length: 11 }, (_, i) => i)).lastBatches(at(99)));
    expect(check(state, 11)).toBe(Errors.NONE);
    state.truncateTo(at(0));
    expect(state.size).toBe(0);
  });

  test('expires after an idle day by the broker clock, whatever timestamps its records have', () => {
    const state = new ProducerState();
    write(state, batchOf(1, { producerId: 7 as never, producerEpoch: 0, baseSequence: 0, timestamp: 0 }), 0);
    state.expire(0 as Instant, DAY);
    state.expire((DAY - 1) as Instant, DAY);
    expect(state.size).toBe(1);
    write(state, idempotent(7, 1), 1);
    state.expire(DAY as Instant, DAY);
    expect(state.size).toBe(1);
    state.expire((2 * DAY) as Instant, DAY);
    expect(state.size).toBe(0);
  });
});

describe('a snapshot', () => {
  test('has the state at its offset, even if the log is longer', () => {
    const state = after(0, 1, 2, 3, 4, 5, 6, 7, 8, 9);
    const decoded = ProducerState.decode(state.encode(at(4)), at(4))!;
    expect(decoded.lastBatches(at(99))).toEqual(after(0, 1, 2, 3).lastBatches(at(99)));
    expect(check(decoded, 4)).toBe(Errors.NONE);
    expect(check(decoded, 3)).toMatchObject({ lastOffset: 3 });
    expect(check(decoded, 2)).toBe(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
  });

  test.each([
    ['from its beginning', [0, 1, 2, 3, 4, 5, 6, 7, 8, 9]],
    ['from the middle of its sequences', [30, 31]],
  ])('with its recent batches gives the same results for a producer known %s', (_, sequences) => {
    const state = after(...sequences);
    const end = at(sequences.length);
    const restarted = ProducerState.decode(state.encode(end), end)!;
    restarted.mergeOlderBatches(ProducerState.decode(state.encodeRecent(end)!, end)!);
    state.settledOffset = end;
    for (const each of [state, restarted]) write(each, idempotent(7, sequences.at(-1)! + 1), end);
    for (let sequence = 0; sequence < 40; sequence++) {
      expect([sequence, check(restarted, sequence)]).toEqual([sequence, check(state, sequence)]);
    }
  });

  test('ignores recent batches from a file with a different history', () => {
    const state = after(4, 5, 6);
    const restarted = ProducerState.decode(state.encode(at(3)), at(3))!;
    restarted.mergeOlderBatches(ProducerState.decode(after(2, 3, 4, 5).encodeRecent(at(4))!, at(3))!);
    expect(check(restarted, 4)).toBe(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
  });

  test('is rejected if a byte is wrong or missing', () => {
    const bytes = after(0, 1).encode(at(2));
    for (let i = 0; i < bytes.length; i++) {
      const corrupted = Buffer.from(bytes);
      corrupted[i]! ^= 0x10;
      expect(ProducerState.decode(corrupted, at(2))).toBeUndefined();
      expect(ProducerState.decode(bytes.subarray(0, i), at(2))).toBeUndefined();
    }
  });
});

test('a transaction is open from its first batch to its marker, and keeps its producer from expiring', () => {
  const state = new ProducerState();
  const inTransaction = { producerId: 7 as never, producerEpoch: 0, transactional: true };
  write(state, batchOf(2, { ...inTransaction, baseSequence: 0 }), 10);
  write(state, batchOf(1, { ...inTransaction, baseSequence: 2 }), 12);
  const last = () => state.lastBatches(99 as Offset).get(7 as never)!;
  expect(last().transactionStart).toBe(10);
  state.expire(0 as Instant, DAY);
  state.expire((9 * DAY) as Instant, DAY);
  expect(state.size).toBe(1);
  const marker = encodeControlBatch({
    type: 'commit',
    producerId: 7 as never,
    producerEpoch: 0,
    coordinatorEpoch: 3,
    timestamp: 0 as never,
  });
  write(state, marker, 13);
  expect(last()).toMatchObject({ transactionStart: -1, coordinatorEpoch: 3, lastSequence: 2 });
});
