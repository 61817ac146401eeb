import type { Source, SourceContext } from '../../../contract.ts';
import { codeOf } from '../../sql.ts';
import { checkSourceOptions, type PostgresSourceOptions, type Settings, settingsOf } from '../options.ts';
import { findTable, type Position, parseLsn, START_AGAIN } from '../position.ts';
import { RecordBuilder, type Route } from '../record-builder.ts';
import { checkDatabase } from './catalog.ts';
import { ChangeStream } from './change-stream.ts';
import { Connection } from './connection.ts';
import { reportNames } from './resolved-names.ts';
import { type Batches, setUp } from './set-up.ts';
import { snapshot } from './snapshot.ts';

const DEFAULT_TIMEOUT_MS = 60_000;

/**
 * Returns a source of the changes and outbox events of one database. It needs PostgreSQL 14 or later, and the package
 * `pg`. It uses one replication slot and two WAL senders, and one more of each during a snapshot.
 *
 * It checks the catalog at its start, every 5 seconds, and before the first change that has other columns. A key column
 * may change its type only if the keys keep their bytes, as from `varchar` to `text`. It cannot notice an enum value
 * that has another name only between two checks, if another value takes that name, or if it is inside an array, a range
 * or a composite type.
 */
export function postgresSource(options: PostgresSourceOptions): Source<unknown> {
  checkSourceOptions(options);
  const { tables = {}, outbox = [] } = options;
  return {
    topics: [...Object.values(tables), ...outbox],
    hasDeadLetters: outbox.length > 0,
    check: async ({ name, signal }) => checkDatabase(settingsOf(name, options), signal),
    read: (context) => read(context as SourceContext<Position>, options),
  };
}

async function* read(context: SourceContext<Position>, options: PostgresSourceOptions): Batches {
  const settings = settingsOf(context.name, options);
  // A server that shuts down waits until its streams are confirmed, which needs the cluster. It ends this idle
  // replication connection first, and that closes the stream.
  const db = await Connection.open(settings.connection, context.signal);
  try {
    const [timeout, walLimit] = (
      await db.run(`SELECT setting, current_setting('max_slot_wal_keep_size')
      FROM pg_settings WHERE name = 'wal_sender_timeout'`)
    )[0]!;
    const session = { context, settings, db, timeoutMs: Number(timeout) || DEFAULT_TIMEOUT_MS };
    const { position, tables } = yield* setUp(session);
    reportNames(session, tables);
    const routes = new Map<number, Route>();
    for (const table of tables) {
      const since = parseLsn(findTable(position.tables, table)!.since);
      routes.set(table.oid, { ...table, topic: settings.tables?.[table.name], since });
    }
    const connection = await Connection.open(settings.connection, db.closed);
    const stream = new ChangeStream(session, connection, new RecordBuilder(context, settings, routes), position);
    await stream.start();
    if (walLimit === '-1')
      context.warn(
        `While the source is stopped, the slot ${settings.slot} can fill the database's disk. Set max_slot_wal_keep_size.`,
      );
    for (const { name, columns } of tables) {
      const generated = columns.filter((each) => each.isGenerated && !each.isExcluded).map((each) => each.name);
      if (generated.length > 0)
        context.warn(`The records of ${name} lack its generated columns: ${generated.join(', ')}.`);
    }
    if (settings.snapshot !== false) yield* snapshot(session, stream);
    yield* stream.read({});
  } catch (cause) {
    throw explained(cause, settings);
  } finally {
    db.close();
  }
}

/** Gives a remedy to the errors with which PostgreSQL fails at the same change at every start. */
function explained(cause: unknown, { publication }: Settings): unknown {
  const { routine, message, where = '' } = Object(cause);
  // Before version 18, PostgreSQL cannot decode a change from a time at which the publication did not exist.
  if (codeOf(cause) === '42704' && routine === 'get_publication_oid')
    return new Error(`The publication ${publication} was dropped before an unread change. ${START_AGAIN}`, { cause });
  const isTooLarge = routine === 'enlargeStringInfo' || /^invalid memory alloc request size/.test(message);
  if (!isTooLarge || !where.includes('pgoutput')) return cause;
  return new Error(`PostgreSQL cannot send a change whose text exceeds 1 GB (${where}). ${START_AGAIN}`, { cause });
}
