import { describe, expect, test } from 'vitest';
import type { AnomalyKind } from './anomaly.ts';
import { checkHistory } from './check-history.ts';
import type { EventOf, HistoryEvent, ReadRecord, TransactionOutcome } from './events.ts';
import { IndexedHistory } from './indexed-history.ts';

type Events = HistoryEvent | readonly HistoryEvent[];

function kindsIn(...events: Events[]): AnomalyKind[] {
  return checkHistory(new IndexedHistory(events.flat())).map(([kind]) => kind);
}

/** A send to `t-0`, acknowledged when it has an offset. */
function send(value: string, offset?: number, more: Partial<EventOf<'send'>> = {}): HistoryEvent[] {
  const sent: HistoryEvent = { type: 'send', client: 'producer', partition: 't-0', value, ...more };
  return offset === undefined ? [sent] : [sent, { type: 'ack', value, offset }];
}

/** `'0:a 2:b'` is a at offset 0 and b at offset 2. */
function parse(records: string): ReadRecord[] {
  return records.split(' ').map((record) => [Number.parseInt(record, 10), record.split(':')[1]!]);
}

const log = (records: string, partition = 't-0'): HistoryEvent => ({ type: 'log', partition, records: parse(records) });
const end = (outcome: TransactionOutcome, transaction = 'x'): HistoryEvent => ({ type: 'end', transaction, outcome });

function poll(records: string, more: Partial<EventOf<'poll'>> = {}): HistoryEvent {
  return { type: 'poll', client: 'consumer', partition: 't-0', records: parse(records), ...more };
}

function offsets(type: 'commit' | 'offsets', offset: number | undefined, from: number, at: number): HistoryEvent {
  return { type, client: 'any', group: 'g', offsets: offset === undefined ? {} : { 't-0': offset }, from, at };
}

const inX = { transaction: 'x' };
const inG = { group: 'g' };
/** Offset 2 is a transaction marker. */
const abc = [...send('a', 0), ...send('b', 1), ...send('c', 3), log('0:a 1:b 3:c')];

test('a correct history has no anomaly, however its clients are interleaved', () => {
  expect(kindsIn(abc, poll('0:a'), poll('1:b 3:c'))).toEqual([]);
  expect(kindsIn(poll('0:a 1:b 3:c'), abc)).toEqual([]);
});

describe('lost-write', () => {
  test('an acknowledged record is missing', () => {
    expect(kindsIn(send('a', 0), send('b', 1), log('0:a'))).toEqual(['lost-write']);
    expect(kindsIn(send('a', -1))).toEqual(['lost-write']);
  });

  test('a committed transaction is missing', () => {
    expect(kindsIn(send('a', 0, inX), end('committed'))).toEqual(['lost-write']);
  });

  test('a record without an acknowledgement may be present or missing, unless a consumer received it', () => {
    expect(kindsIn(send('a'), send('b'), log('0:b'))).toEqual([]);
    expect(kindsIn(send('a'), poll('0:a'))).toEqual(['lost-write']);
  });
});

test('duplicate: one value is at two offsets', () => {
  expect(kindsIn(send('a'), log('0:a 1:a'))).toEqual(['duplicate']);
  expect(kindsIn(send('a', 0), log('1:a'))).toEqual(['duplicate']);
  expect(kindsIn(send('a', -1), log('1:a'))).toEqual([]);
});

test('aborted-read: a consumer or the final read receives a record of an aborted transaction', () => {
  expect(kindsIn(send('a', 0, inX), end('aborted'))).toEqual([]);
  expect(kindsIn(send('a', 0, inX), end('aborted'), poll('0:a'))).toEqual(['aborted-read']);
  expect(kindsIn(send('a', 0, inX), end('aborted'), log('0:a'))).toEqual(['aborted-read']);
});

test('unexpected-record: no producer sent the value to this partition', () => {
  expect(kindsIn(log('0:a'))).toEqual(['unexpected-record']);
  expect(kindsIn(send('a'), log('0:a', 't-1'))).toEqual(['unexpected-record']);
});

describe('torn-transaction', () => {
  const both = [...send('a', 0, inX), ...send('b', 0, { ...inX, partition: 't-1' })];

  test('a part of a committed transaction is missing', () => {
    expect(kindsIn(both, end('committed'), log('0:a'))).toEqual(['lost-write', 'torn-transaction']);
  });

  test.each([[[end('unknown')]], [[]]])('an indeterminate transaction must be whole or absent: %j', (outcome) => {
    expect(kindsIn(both, outcome)).toEqual([]);
    expect(kindsIn(both, outcome, log('0:a'), log('0:b', 't-1'))).toEqual([]);
    expect(kindsIn(both, outcome, log('0:a'))).toEqual(['torn-transaction']);
  });
});

test('inconsistent-offset: two values are at one offset, even if one was aborted', () => {
  expect(kindsIn(send('a', 0, inX), end('aborted'), send('b', 0), log('0:b'))).toEqual(['inconsistent-offset']);
});

describe('skipped-offset', () => {
  test('a consumer passes over a record, within a poll, between polls or at the beginning', () => {
    expect(kindsIn(abc, poll('0:a 3:c'))).toEqual(['skipped-offset']);
    expect(kindsIn(abc, poll('0:a'), poll('3:c'))).toEqual(['skipped-offset']);
    expect(kindsIn(abc, poll('1:b'))).toEqual(['skipped-offset']);
  });

  test('a new assignment allows it, and a rewind does not', () => {
    const between = (event: HistoryEvent) => kindsIn(abc, poll('0:a', inG), event, poll('3:c', inG));
    expect(between({ type: 'assign', client: 'consumer', partition: 't-0' })).toEqual([]);
    expect(between({ type: 'rewind', client: 'consumer' })).toEqual(['skipped-offset']);
  });

  test('a group commits past a record that no member received', () => {
    const polls = [poll('0:a', inG), poll('3:c', { ...inG, client: 'other' })];
    expect(kindsIn(abc, polls, offsets('offsets', 1, 0, 1))).toEqual([]);
    expect(kindsIn(abc, polls, offsets('offsets', 4, 0, 1))).toEqual(['skipped-offset']);
  });
});

test('reordered-offset: a consumer goes back without an assignment or a rewind', () => {
  const rewind: HistoryEvent = { type: 'rewind', client: 'consumer' };
  expect(kindsIn(abc, poll('0:a 1:b'), poll('1:b'))).toEqual(['reordered-offset']);
  expect(kindsIn(abc, poll('0:a 1:b'), rewind, poll('0:a 1:b'))).toEqual([]);
  expect(kindsIn(abc, poll('0:a 1:b'), rewind, poll('0:a'), poll('0:a'))).toEqual(['reordered-offset']);
});

test('reordered-offset: the final read repeats a record or goes back', () => {
  expect(kindsIn(send('a', 0), send('b', 1), log('0:a 0:a 1:b'))).toEqual(['reordered-offset']);
  expect(kindsIn(send('a'), send('b'), log('1:b 0:a'))).toEqual(['reordered-offset']);
});

test('reordered-write: the acknowledged records of one producer are not in the order of its calls', () => {
  expect(kindsIn(send('a', 1), send('b', 0), log('0:b 1:a'))).toEqual(['reordered-write']);
  expect(kindsIn(send('a', 1), send('b', 0, { client: 'other' }), log('0:b 1:a'))).toEqual([]);
  expect(kindsIn(send('a'), send('b', 0), log('0:b 1:a'))).toEqual([]);
});

describe('committed-offset-fell', () => {
  test.each([
    ['commit', 'commit', 4],
    ['commit', 'offsets', 4],
    ['offsets', 'offsets', 4],
    ['offsets', 'offsets', undefined],
  ] as const)('%s at 5, then %s at %s', (first, second, offset) => {
    expect(kindsIn(offsets(second, offset, 2, 3), offsets(first, 5, 0, 1))).toEqual(['committed-offset-fell']);
  });

  test('requests that overlap may take effect in either order', () => {
    expect(kindsIn(offsets('commit', 5, 0, 2), offsets('offsets', 4, 1, 3), offsets('offsets', 5, 4, 5))).toEqual([]);
  });
});

describe('a consume-transform-produce loop', () => {
  const input = [...send('a', 0), log('0:a'), poll('0:a', inG), offsets('offsets', 1, 0, 1)];
  const copy = (value: string, outcome: TransactionOutcome) => [
    ...send(value, undefined, { partition: 'out-0', transaction: value, copyOf: { group: 'g', value: 'a' } }),
    end(outcome, value),
  ];

  test('may copy a record again after an abort or an indeterminate commit', () => {
    const copies = [...copy('a1', 'aborted'), ...copy('a2', 'unknown'), ...copy('a3', 'committed')];
    expect(kindsIn(input, copies, log('4:a3', 'out-0'))).toEqual([]);
  });

  test('lost-input: it commits the offset of a record without a copy', () => {
    expect(kindsIn(input, copy('a1', 'aborted'))).toEqual(['lost-input']);
  });

  test('duplicate-output: it commits two copies', () => {
    const copies = [...copy('a1', 'unknown'), ...copy('a2', 'committed')];
    expect(kindsIn(input, copies, log('0:a1 2:a2', 'out-0'))).toEqual(['duplicate-output']);
  });
});
