import type { ConsumerRecord } from '@moldau/client';
import { expect, test } from 'vitest';
import { LocalState } from '../state/local-state.ts';
import { MemoryStateDirectory } from '../state/memory-state-directory.ts';
import { storedRecord } from '../state/stored-value.ts';
import { TableRows } from './table-rows.ts';

const record = (partition: number, value: Buffer | null) =>
  ({ ...storedRecord('rows', Buffer.from('a'), value), partition }) as ConsumerRecord;

test('a deleted key takes space only until the table has been complete for a minute', async () => {
  const state = new LocalState(await new MemoryStateDirectory().open('table'));
  const rows = new TableRows(state, 'rows', 12, () => 1000);
  expect(rows.entryOf(record(11, null))).toBeNull();
  await state.checkpoint();
  rows.forgetDeleted(61_000);
  expect(() => rows.entryOf(record(1, Buffer.from('1')))).toThrow('also occurs in rows-11');
  rows.forgetDeleted(61_001);
  await state.checkpoint();
  expect([...state.stores.values()].flatMap((store) => [...store.entries()])).toEqual([]);
});
