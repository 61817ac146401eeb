import type { AnyProducerRecord } from '@moldau/client';
import { expect, test } from 'vitest';
import type { SourceContext } from '../../contract.ts';
import { LARGE_BYTES, LargeValue, TEXT_BYTES_MAX } from './large-value.ts';
import { type InvalidRow, settingsOf } from './options.ts';
import { OUTBOX_COLUMNS } from './outbox.ts';
import { PgoutputDecoder, type Tuple } from './pgoutput.ts';
import { RecordBuilder } from './record-builder.ts';

/** Builds the records of a row of a table whose first column is its key. Without a topic, it is the outbox table. */
async function build(topic: string | undefined, names: string[], after: Tuple): Promise<AnyProducerRecord[]> {
  const context = { name: 'shop', deadLetterTopic: 'shop.failed', warn() {}, encode: (record: unknown) => record };
  const onInvalid = ({ error }: InvalidRow) => ({ topic: 'invalid', value: error.message });
  const settings = settingsOf('shop', { connection: '', outbox: ['outbox.event.order'], onInvalid });
  const route = { name: 'items', database: 'shop', topic, key: names.slice(0, 1), since: 0n, ancestors: [] };
  const builder = new RecordBuilder(context as unknown as SourceContext<unknown>, settings, new Map([[1, route]]));
  const columns = names.map((name) => ({ name, type: undefined, typeOid: 25 }));
  const relation = { oid: 1, schema: 'public', table: 'items', columns };
  const change = { kind: 'row', op: 'r', lsn: 1n, relation, before: undefined, after } as const;
  return builder.build(change, { lsn: 1n, id: null, timeMs: 0 }, 0);
}

test('a large value that fits into a string reaches its record', async () => {
  const text = 'é'.repeat(LARGE_BYTES);
  const [record] = await build('items', ['id', 'v'], ['1', new LargeValue(Buffer.from(text))]);
  expect(JSON.parse(String(record!.value)).after.v === text).toBe(true);
});

test('a row is invalid if only its JSON is too long', async () => {
  const half = 'x'.repeat(TEXT_BYTES_MAX / 2);
  expect(await build('items', ['id', 'a', 'b'], ['1', half, half])).toEqual([
    { topic: 'invalid', value: expect.stringContaining('The text of the row has more') },
  ]);
});

test('an outbox row becomes a dead letter only if a column of its event is too long', async () => {
  const names = [...OUTBOX_COLUMNS, 'other'];
  const [letter] = await build(undefined, names, ['1', 'order', 'key', new LargeValue(), null]);
  expect(letter).toMatchObject({ topic: 'shop.failed', key: 'key', value: '' });
  expect(letter!.headers).toContainEqual(['x-omitted', 'value']);
  const [event] = await build(undefined, names, ['1', 'order', 'key', 'paid', new LargeValue()]);
  expect(event).toMatchObject({ topic: 'outbox.event.order', value: 'paid' });
});

test('the prefix of a message is cut off', () => {
  const parts = [Buffer.from('w'), Buffer.alloc(24), Buffer.from('M\x01'), Buffer.alloc(8)];
  const message = Buffer.concat([...parts, Buffer.alloc(LARGE_BYTES, 'p'), Buffer.from('\0\0\0\0\x02hi')]);
  expect(new PgoutputDecoder().decode(message)).toMatchObject({ prefix: 'p'.repeat(1024), content: Buffer.from('hi') });
});
