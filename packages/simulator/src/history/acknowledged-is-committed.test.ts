import { expect, test } from 'vitest';
import { AcknowledgedIsCommitted } from './acknowledged-is-committed.ts';

const send = { number: 7, producer: 1, partition: 2, acks: 'all', idempotent: true } as const;

test('a record must be committed when it is read or acknowledged with acks=all', () => {
  const check = new AcknowledgedIsCommitted((partition) => 10 * partition);
  expect(check.acknowledged(send, 19)).toBeUndefined();
  expect(check.acknowledged(send, 20)).toContain('committed up to 20');
  expect(check.acknowledged({ ...send, acks: 'leader' }, 20)).toBeUndefined();
  const read = { consumer: 3, partition: 2, send, highWatermark: Number.POSITIVE_INFINITY };
  expect(check.read({ ...read, offset: 19 })).toBeUndefined();
  expect(check.read({ ...read, offset: 20 })).toContain('consumer 3 read at offset 20');
  expect(check.compared).toBe(4);
});
