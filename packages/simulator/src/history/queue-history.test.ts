import type { Timestamp } from '@moldau/core';
import { encodeBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import { valueText } from './committed-records.ts';
import { QueueHistory } from './queue-history.ts';

const [AVAILABLE, ACQUIRED, FINISHED, ARCHIVING] = [0, 1, 2, 3];
const value = Buffer.from('a');
const record = { topic: 'jobs', partition: 0, offset: 0 };
const delivery = { ...record, value: valueText(value), broker: 'one', requestedAt: 0 };
const letter = { ...record, deliveryCount: 2, value: valueText(value) };

/** A group with a delivery limit of 3, which has acquired the only record of its topic. */
function withDelivery(isStillHeld = false): QueueHistory {
  const history = new QueueHistory(3);
  history.recordsOf(record).add(encodeBatch({ records: [{ timestamp: 0 as Timestamp, key: null, value }] }));
  history.delivered(delivery, () => isStillHeld);
  store(history, ACQUIRED);
  return history;
}

function store(history: QueueHistory, state: number): void {
  const range = { firstOffset: 0, lastOffset: 0, state, deliveryCount: 1, lostDeliveries: 0, dueTime: 0, delayMs: 0 };
  history.stored(record, { sequence: 1, endOffset: 1, endEpoch: 0, ranges: [range] }, false);
}

test.each([
  ['one', 101, true],
  ['two', 2000, false],
  ['two', 2101, true],
])('after a confirmation by one at 100, a delivery by %s at %i is a violation: %s', (broker, requestedAt, fails) => {
  const history = withDelivery();
  history.sent(record, 'accept');
  store(history, FINISHED);
  history.confirmed(record, 'accept', 'one', 100);
  const deliver = () => history.delivered({ ...delivery, broker, requestedAt }, () => false);
  if (fails) expect(deliver).toThrow('Q2');
  else deliver();
});

test('a record that is still held must not be delivered', () => {
  expect(() => withDelivery(true).delivered(delivery, () => false)).toThrow('Q4');
});

test.each([{ value: 'other' }, { value: undefined }, { offset: 1 }])(
  'a delivery with %o is not committed',
  (change) => {
    expect(() => withDelivery().delivered({ ...delivery, ...change }, () => false)).toThrow('no such committed record');
  },
);

test('an acknowledgement must be committed before it is confirmed', () => {
  expect(() => withDelivery().confirmed(record, 'accept', 'one', 100)).toThrow('committed state is acquired');
});

test('a record is finished without an accept only if it is deleted by then, and stays finished', () => {
  expect(() => store(withDelivery(), FINISHED)).toThrow('was not accepted');
  const history = withDelivery();
  history.recordsOf(record).deletedTo = 1;
  store(history, FINISHED);
  expect(() => store(history, AVAILABLE)).toThrow('goes back from finished');
});

test('a dead letter has a cause, follows the Archiving state, and precedes the end of its record', () => {
  const history = withDelivery();
  expect(() => history.lettered(letter)).toThrow('never Archiving');
  store(history, ARCHIVING);
  expect(() => history.lettered(letter)).toThrow('without a rejection');
  history.sent(record, 'reject');
  history.lettered(letter);
  store(history, FINISHED);

  const letterless = withDelivery();
  store(letterless, ARCHIVING);
  expect(() => store(letterless, FINISHED)).toThrow('before its dead letter');
});

test.each([
  ['was requested later', 30, false, true],
  ['was requested earlier, and has a valid lock', 10, true, true],
  ['was requested earlier, and may have lost its lock', 10, false, false],
])('a delivery of a held record that %s', (_, requestedAt, isStillHeld, isViolation) => {
  const history = withDelivery();
  history.delivered({ ...delivery, requestedAt: 15, receivedAt: 20 }, () => true);
  const deliver = () => history.delivered({ ...delivery, requestedAt, receivedAt: 40 }, () => isStillHeld);
  if (isViolation) expect(deliver).toThrow('while a worker holds it');
  else expect(deliver).not.toThrow();
  expect(() => history.delivered({ ...delivery, requestedAt: 50 }, () => false)).toThrow('while a worker holds it');
});
