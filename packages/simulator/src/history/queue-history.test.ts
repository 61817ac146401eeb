import { expect, test } from 'vitest';
import { type QueueContents, QueueHistory } from './queue-history.ts';

const delivery = { topic: 'jobs', partition: 0, offset: 3, value: 'a', broker: 'one', requestedAt: 0 };
const KEY = 'jobs-0@3';
const contents: QueueContents = {
  ...{ topic: 'jobs', partition: 0, finishedTo: 4 },
  ...{ committed: new Map([[3, 'a']]), lasting: [3], isComplete: true },
};

function withDelivery(isStillHeld = false): QueueHistory {
  const history = new QueueHistory(3);
  history.delivered(delivery, () => isStillHeld);
  return history;
}

test.each([
  ['one', 101, true],
  ['two', 2000, false],
  ['two', 2101, true],
])('after a confirmation by one at 100, a delivery by %s at %i is a violation: %s', (broker, requestedAt, fails) => {
  const history = withDelivery();
  history.confirmed(KEY, 'one', 100);
  const deliver = () => history.delivered({ ...delivery, broker, requestedAt }, () => false);
  if (fails) expect(deliver).toThrow('Q2');
  else deliver();
});

test('a record that is still held must not be delivered', () => {
  expect(() => withDelivery(true).delivered(delivery, () => false)).toThrow('Q4');
});

test('a finished record needs an accept, or a dead letter with a cause', () => {
  const history = withDelivery();
  const letter = { key: KEY, deliveryCount: 2, value: 'a' };
  expect(() => history.checkAtRest([contents], [])).toThrow('has no dead letter');
  expect(() => history.checkAtRest([contents], [letter])).toThrow('without a rejection');
  history.sent(KEY, 'reject');
  history.checkAtRest([contents], [letter]);
  expect(() => history.checkAtRest([{ ...contents, committed: new Map() }], [letter])).toThrow('no such committed');
});
