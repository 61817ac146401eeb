import type { ConsumerRecord } from '@moldau/client';
import { expect, test } from 'vitest';
import { Differences } from './differences.ts';

function record(value: object | null, more: Partial<ConsumerRecord> = {}): ConsumerRecord {
  const content = { key: Buffer.from('{"id":1}'), value: value && Buffer.from(JSON.stringify(value)) };
  return { partition: 0, headers: [], ...content, ...more } as ConsumerRecord;
}

const date = new Differences().columns.find(({ type }) => type === 'date')!;
const created = (value: unknown) => record({ op: 'c', after: { [date.name]: value } });
const [deleted, tombstone] = [record({ op: 'd' }), record(null)];

test('a documented difference is accepted, and the others must still occur', () => {
  const differences = new Differences();
  differences.compare([created(date.moldau)], [created(date.debezium)]);
  expect(() => differences.assertAllOccurred()).toThrow('have not occurred');
});

test.each([
  ['another value', [created('1999-01-01')], [created(date.debezium)], `after.${date.name}`],
  ['a missing column', [created(undefined)], [created(null)], `after.${date.name}`],
  ['a missing tombstone', [deleted], [deleted, tombstone], 'd,tombstone'],
  ['another order', [tombstone, deleted], [deleted, tombstone], 'tombstone,d'],
  ['another partition', [tombstone], [record(null, { partition: 1 })], 'partition of'],
  ['other bytes of a key', [tombstone], [record(null, { key: Buffer.from('{"id":"1"}') })], 'key of'],
  ['a missing header', [tombstone], [record(null, { headers: [['id', null]] })], 'headers.id'],
])('%s fails the comparison', (_, ours, theirs, message) => {
  expect(() => new Differences().compare(ours, theirs)).toThrow(message);
});
