import { checkOptions } from '@moldau/core';
import type { Sink } from '../../../contract.ts';
import { InvalidDataError } from '../../../errors.ts';
import { statelessSinks } from '../../../sink/stateless-sinks.ts';
import { codeOf, parseTableName, type Queryable, quoteName } from '../../sql.ts';
import { advanceOffset, createOffsetsTable, openOffset } from '../offsets.ts';
import { type TableSinkOptions, writeRows } from '../rows.ts';
import { Table } from '../table.ts';
import { checkTable, SKIP_TRIGGERS } from '../table-checks.ts';
import { checkSinkSchema } from './ignored-schema.ts';
import { type PoolOptions, Transactions } from './transactions.ts';

/** The options of a {@link postgresSink} that runs the application's SQL. */
export interface HandlerSinkOptions<Received> {
  /**
   * Writes records of one partition in the sink's transaction, which it must not end. Await each query, and use a
   * savepoint to continue after an SQL error.
   */
  readonly handle: (records: readonly Received[], db: Queryable) => Promise<unknown>;
}

/** Options for {@link postgresSink}. */
export type PostgresSinkOptions<Received> = PoolOptions & (TableSinkOptions<Received> | HandlerSinkOptions<Received>);

interface Writer<Received> {
  /** Returns the warnings about the table. */
  check?(db: Queryable): Promise<string[]>;
  readonly write: HandlerSinkOptions<Received>['handle'];
}

/** A row that is written twice (21), invalid values (22) except an exhausted sequence, constraints (23), and size limits (54). */
const DATA_STATE = /^(?!2200H)(?:2[123]\w{3}|5400[01])$/;
const NO_COMMIT = '`handle` must not commit or roll back, because the sink commits its rows with the offset.';

/**
 * Creates a sink that commits its rows and its offset in one PostgreSQL transaction (CN4). It turns on
 * `synchronous_commit` for its transactions, and looks for `moldau_offsets` on the search path.
 *
 * It retries after a lost connection, a timeout, a deadlock or a full disk, and on a read-only server. An invalid value
 * or a violated constraint makes a record a dead letter, as does a changed `GENERATED ALWAYS` identity. A missing
 * table, partition, column or privilege ends the run, as does a value for a generated column.
 */
export function postgresSink<Received extends { readonly key: unknown }>(
  options: PostgresSinkOptions<Received>,
): Required<Sink<Received>> {
  const { check, write }: Writer<Received> =
    'handle' in options ? { write: handlerWriter(options) } : tableWriter(options);
  const transactions = new Transactions(options);
  const sink: Required<Sink<Received>> = {
    open: (partition, signal) =>
      transactions.run(async (db) => {
        const ignored = await checkSinkSchema(db, options.pool, 'handle' in options ? undefined : options.table);
        if (ignored !== undefined) partition.warn?.(`Sink '${partition.name}': ${ignored}`);
        // This reports a wrong table before anything is created, and again after each crash of the server.
        for (const warning of (await check?.(db)) ?? []) partition.warn?.(warning);
        await createOffsetsTable(db);
        return openOffset(db, partition, 'handle' in options || options.key !== undefined);
      }, signal),
    async write(batch, signal) {
      try {
        await transactions.run((db) => advanceOffset(db, batch).then(() => write(batch.records, db)), signal);
      } catch (cause) {
        const lacksPartition = Object(cause).routine === 'ExecFindPartition';
        if (!DATA_STATE.test(codeOf(cause)) || lacksPartition) throw cause;
        throw new InvalidDataError(`PostgreSQL rejected the record: ${(cause as Error).message}`, { cause });
      }
    },
  };
  statelessSinks.add(sink);
  return sink;
}

function tableWriter<Received extends { readonly key: unknown }>(
  options: PoolOptions & TableSinkOptions<Received>,
): Writer<Received> {
  checkOptions(options, {
    pool: true,
    timeoutMs: 'number',
    table: true,
    key: true,
    row: true,
    deleteKey: true,
    skipTriggers: true,
  });
  const { key, row, deleteKey, skipTriggers } = options;
  if (typeof options.table !== 'string' || typeof row !== 'function')
    throw new TypeError('postgresSink needs either `table` and the function `row`, or the function `handle`.');
  if ((key ?? deleteKey) !== undefined && !(Array.isArray(key) && key.length > 0))
    throw new TypeError("`key` must list at least one column, such as ['id'].");
  if (![undefined, true, false].includes(skipTriggers)) throw new TypeError('`skipTriggers` must be true or false.');
  const { schema, table } = parseTableName(options.table);
  const sql = schema === undefined ? quoteName(table) : `${quoteName(schema)}.${quoteName(table)}`;
  return {
    check: async (db) => checkTable(db, await Table.read(db, sql, key ?? []), skipTriggers),
    async write(records, db) {
      if (skipTriggers) await db.query(SKIP_TRIGGERS);
      await writeRows(db, await Table.read(db, sql, key ?? []), records, options);
    },
  };
}

function handlerWriter<Received>(
  options: PoolOptions & HandlerSinkOptions<Received>,
): HandlerSinkOptions<Received>['handle'] {
  checkOptions(options, { pool: true, timeoutMs: 'number', handle: true });
  if (typeof options.handle !== 'function') throw new TypeError('`handle` must be a function.');
  return async (records, db) => {
    if (records.length === 0) return;
    let isRunning = true;
    const query: Queryable['query'] = (text, values) =>
      isRunning ? db.query(text, values) : Promise.reject(new Error('`handle` has ended. Await each of its queries.'));
    // A commit runs the query of a held cursor. This one fails, so no commit succeeds until the cursor is closed.
    await db.query("DECLARE moldau_guard CURSOR WITH HOLD FOR SELECT current_setting('moldau_guard')");
    try {
      await options.handle(records, { query });
      isRunning = false;
      await db.query('CLOSE moldau_guard');
    } catch (cause) {
      isRunning = false;
      if (['34000', '42704'].includes(codeOf(cause)) && String(cause).includes('moldau_guard'))
        throw new Error(NO_COMMIT);
      if (codeOf(cause) !== '25P02') throw cause;
      throw new Error('`handle` ignored an SQL error, which aborted the transaction. Throw it, or use a savepoint.');
    }
  };
}
