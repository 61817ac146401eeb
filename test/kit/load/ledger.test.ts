import type { ConsumerRecord } from '@moldau/client';
import { expect, test } from 'vitest';
import { Ledger } from './ledger.ts';

/** Six records sent to two partitions, of which 0 to 3 are acknowledged. */
function ledger(): Ledger {
  const made = new Ledger('web', 2);
  for (let number = 0; number < 6; number++) made.next();
  for (let number = 0; number < 4; number++) made.acknowledge(number);
  return made;
}

const at = (partition: number, offset: number, number: number) =>
  ({ partition, offset, value: Buffer.from(`${number} ...`) }) as unknown as ConsumerRecord;

test('acknowledged records must be present, and others are optional', () => {
  const acknowledged = [at(0, 0, 0), at(1, 0, 1), at(0, 1, 2), at(1, 1, 3)];
  expect(ledger().check(acknowledged)).toEqual({ lost: [], wrong: [] });
  expect(ledger().check([...acknowledged, at(0, 2, 4)])).toEqual({ lost: [], wrong: [] });
  expect(ledger().check(acknowledged.slice(1)).lost).toEqual([0]);
});

test('finds records that are duplicated, out of order, in the wrong partition or after a gap', () => {
  const wrong = (...records: ConsumerRecord[]) => ledger().check(records).wrong;
  expect(wrong(at(0, 0, 0), at(0, 1, 0))).toEqual(['record 0 at 0:1 after record 0']);
  expect(wrong(at(0, 0, 2), at(0, 1, 0))).toEqual(['record 0 at 0:1 after record 2']);
  expect(wrong(at(0, 0, 1))).toEqual(['record 1 in partition 0']);
  expect(wrong(at(0, 0, 0), at(0, 2, 2))).toEqual(['offset 2 after 0 in partition 0']);
});
