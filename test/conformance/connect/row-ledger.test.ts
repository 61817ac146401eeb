import { expect, test } from 'vitest';
import { RowLedger, type TableRow } from './row-ledger.ts';

const row = (id: number, note = `note ${id}`): TableRow => ({ id, note });

function deliver(rows: readonly TableRow[]): void {
  const ledger = new RowLedger();
  for (const each of rows) ledger.add(each.id % 2, each);
  ledger.compare([row(1), row(2), row(3)]);
}

test('rows of different partitions may arrive in any order', () => {
  expect(() => deliver([row(2), row(1), row(3)])).not.toThrow();
});

test.each([
  ['row 2 was delivered twice', [row(1), row(2), row(3), row(2)]],
  ['row 2 is missing', [row(1), row(3)]],
  ['row 1 was delivered after row 3', [row(3), row(2), row(1)]],
  ['row 2 was delivered as other', [row(1), row(2, 'other'), row(3)]],
  ['4 rows arrived, and the table has 3', [row(1), row(2), row(3), row(4)]],
])('the ledger reports that %s', (message, rows) => {
  expect(() => deliver(rows)).toThrow(message);
});
