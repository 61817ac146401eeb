import { isPromise } from '@moldau/client/internal';
import { InvalidDataError } from '../../errors.ts';
import type { Queryable } from '../sql.ts';
import { cellOf } from './cells.ts';
import type { Column, Table } from './table.ts';

/**
 * An object with a property for each column to write, by its exact name. A column that is absent or undefined stays
 * unchanged, and gets its default in a new row. Inside JSON, a bigint becomes a string, and NaN or an infinity is an
 * error. A list inside a `jsonb[]` is one element. A composite's absent field is null. A Map, Set, ArrayBuffer or
 * DataView with content is an error. Convert Avro's logical types yourself.
 */
export type SinkRow = object;

/**
 * The options of a {@link postgresSink} that writes one row for each record. Of neighboring records with the same key,
 * it may write only the last, so triggers do not see every version.
 *
 * A captured change that omits a large value only updates its row. For the sink to recognize it, `key` must have the
 * values of the record's key, `row` must leave the omitted value undefined, and the codec must keep `unchanged`.
 */
export interface TableSinkOptions<Received> {
  /**
   * The table's name as in SQL. It must not be unlogged. `pg` ignores Prisma's `?schema=`, so write the schema here.
   */
  readonly table: string;
  /**
   * The columns of a primary key or unique constraint, by which the sink upserts. It must not be deferrable or `WITHOUT
   * OVERLAPS`. Without it, the sink inserts, and only warns of missed deletes.
   */
  readonly key?: readonly string[] | undefined;
  /** Returns the record's row, or null to delete it. */
  readonly row: (record: Received) => SinkRow | null;
  /**
   * Returns the key columns of a row to delete. By default they are the properties of the record's key. For a single
   * column, the key may be the value itself.
   */
  readonly deleteKey?: ((record: Received) => SinkRow) | undefined;
  /**
   * Whether the sink's writes skip triggers, rules and foreign keys, except those with `ENABLE ALWAYS` or `ENABLE
   * REPLICA`. By default they do not, and `false` also ends the warnings about them.
   */
  readonly skipTriggers?: boolean | undefined;
}

/** `update` rejects a missing row. `updateIfPresent` leaves it to the record of the snapshot. */
type Operation = 'delete' | 'upsert' | 'update' | 'updateIfPresent';

interface Statement {
  readonly operation: Operation;
  readonly columns: readonly Column[];
  /** The JSON of each row, by its key. */
  readonly rows: Map<unknown, string>;
}

const STATEMENT_LENGTH_MAX = 8 << 20;

/**
 * Writes the records in order. Neighbors with the same operation and columns share a statement, in which the last row of
 * a key wins. If that violates a constraint, or two keys are equal only in SQL, it fails and the runner splits the batch.
 */
export async function writeRows<Received extends { readonly key: unknown }>(
  db: Queryable,
  table: Table,
  records: readonly Received[],
  { row: rowOf, deleteKey = ({ key }) => keyColumnsOf(key, table) }: TableSinkOptions<Received>,
): Promise<void> {
  let pending: (Statement & { shape: string; length: number }) | undefined;
  const flush = () => pending && runStatement(db, table, pending);
  for (const [index, record] of records.entries()) {
    const row = rowOf(record);
    if (row === null && table.key.length === 0) throw new TypeError('`row` returned null, but a delete needs `key`.');
    const cells = cellsOf(row === null ? deleteKey(record) : row, table);
    const missing = table.key.find(({ name }) => (cells[name] ?? null) === null);
    if (missing !== undefined) throw new InvalidDataError(`The key column '${missing.name}' has no value.`);
    const names = Object.keys(cells);
    const operation = row === null ? 'delete' : operationOf(record, row, cells, table);
    const shape = row === null ? '' : [operation, ...names.sort()].join('\0');
    if (pending?.shape !== shape || pending.length > STATEMENT_LENGTH_MAX) {
      await flush();
      pending = { shape, operation, columns: names.map((name) => table.column(name)), rows: new Map(), length: 0 };
    }
    const id = table.key.length === 0 ? index : JSON.stringify(table.key.map(({ name }) => cells[name]));
    const json = JSON.stringify(cells);
    pending.rows.delete(id);
    pending.rows.set(id, json);
    pending.length += json.length;
  }
  await flush();
}

/** A captured change that omits a large value must not insert its row, or that value would be lost. */
function operationOf(record: object, row: SinkRow, cells: Record<string, unknown>, table: Table): Operation {
  if (table.key.length === 0) return 'upsert';
  const { key, value: received } = Object(record);
  const value = textOf(received)?.includes('"unchanged"') ? objectOf(received) : received;
  if (!Array.isArray(value?.unchanged)) return 'upsert';
  // A table with another key, such as a history, has a row for each change. An unreadable key may be any of the columns.
  const keyValues = Object.values(objectOf(key) ?? Object(value.after)).map((each) =>
    String(each instanceof Date ? each.toJSON() : each),
  );
  if (!table.key.every(({ name }) => keyValues.includes(String(cells[name])))) return 'upsert';
  // If `row` gives the omitted value to a column of another name, that property is undefined.
  const lacksValue = [...value.unchanged, ...Object.keys(row)].some(
    (name) => table.isWritable(name) && !Object.hasOwn(cells, name),
  );
  if (value.isSnapshotPending !== true) return lacksValue ? 'update' : 'upsert';
  return lacksValue || table.lacksRequired(cells) ? 'updateIfPresent' : 'upsert';
}

/** Returns the text of a key or value that no codec has parsed. */
function textOf(data: unknown): string | undefined {
  if (data instanceof Uint8Array) return Buffer.from(data.buffer, data.byteOffset, data.length).toString();
  return typeof data === 'string' ? data : undefined;
}

/** Returns a key or value as an object, also if it is still JSON. */
function objectOf(data: unknown): object | undefined {
  const text = textOf(data);
  try {
    const parsed: unknown = text === undefined ? data : JSON.parse(text);
    return typeof parsed === 'object' && parsed !== null && !(parsed instanceof Date) ? parsed : undefined;
  } catch {
    return undefined;
  }
}

async function runStatement(db: Queryable, table: Table, { operation, columns, rows }: Statement): Promise<void> {
  const batch = `[${[...rows.values()]}]`;
  const finds = async (sql: string, ...values: unknown[]) => (await db.query(sql, [batch, ...values])).rowCount !== 0;
  if (operation === 'delete') {
    const { rowCount } = await db.query(table.delete(), [batch]);
    if (table.hasRowSecurity && rowCount !== rows.size && (await finds(table.findUndeleted(), table.sql)))
      throw new Error(
        `Row-level security has prevented a delete from ${table.sql}. Add a policy for DELETE, or give the sink's role BYPASSRLS.`,
      );
    return;
  }
  if (operation === 'update' && (await finds(table.findMissing())))
    throw new InvalidDataError(
      `Table ${table.sql} lacks the row, and the change omits a large value. ` +
        "Rewrite each large value of the row in the source table, as in SET body = body || ''.",
    );
  for (const column of columns) {
    const alter = `ALTER TABLE ${table.sql} ALTER ${column.sql}`;
    if (column.isGenerated)
      throw new Error(
        `Column '${column.name}' is generated, but the row has a value for it. Leave it out in \`row\`, or run:\n${alter} DROP EXPRESSION;`,
      );
    const isFixed = column.isAlwaysIdentity && table.key.length > 0 && !table.key.includes(column);
    if (isFixed && (await finds(table.findDifferent(column))))
      throw new InvalidDataError(
        `The identity column '${column.name}' has another value, which no update can change. Before you repair the row, run:\n${alter} SET GENERATED BY DEFAULT`,
      );
  }
  await db.query(table.upsert(columns, operation !== 'updateIfPresent'), [batch]);
}

function keyColumnsOf(key: unknown, table: Table): SinkRow {
  if (textOf(key)?.startsWith('{"') && table.key[0]!.valueType.output !== 'byteaout')
    throw new TypeError(
      'The sink cannot delete a row by an undecoded JSON key. Give the topic the key codec json(), or pass `deleteKey`.',
    );
  const isScalar = typeof key !== 'object' || key instanceof Uint8Array || key instanceof Date;
  const entries = table.key.map(({ name }) => {
    if (key === null || (isScalar && table.key.length === 1)) return [name, key];
    if (!isScalar && name in key) return [name, Reflect.get(key, name)];
    throw new TypeError(`The sink cannot delete a row, because the record's key has no '${name}'. Pass \`deleteKey\`.`);
  });
  return Object.fromEntries(entries);
}

function cellsOf(row: SinkRow, table: Table): Record<string, unknown> {
  if (typeof row !== 'object' || row === null || Array.isArray(row) || isPromise(row))
    throw new TypeError('`row` and `deleteKey` must return one object at once. To skip records or wait, use `handle`.');
  const entries = Object.entries(row).filter(([, value]) => value !== undefined);
  if (entries.length === 0) throw new InvalidDataError('The row has no columns.');
  return Object.fromEntries(entries.map(([name, value]) => [name, cellOf(value, table.column(name))]));
}
