import { setTimeout as sleep } from 'node:timers/promises';
import { isPromise } from '@moldau/client/internal';
import { codeOf, quoteName } from '../../sql.ts';
import { BatchRecords } from '../batch-records.ts';
import { type CatalogColumn, withOmitted } from '../columns.ts';
import { type Relation, TYPE_NAMES } from '../pgoutput.ts';
import { continued, findTable, parseLsn, type TablePosition } from '../position.ts';
import { readTables, type Table } from './catalog.ts';
import type { ChangeStream } from './change-stream.ts';
import { Connection, literal, type TextRow } from './connection.ts';
import type { Batches, Session } from './set-up.ts';
import {
  BEGIN_SNAPSHOT,
  blockerOf,
  createSlot,
  detectClosedClient,
  FEWER_SUBTRANSACTIONS,
  processOf,
  SLOW_SLOT_MS,
  TOO_MANY_SUBTRANSACTIONS,
} from './slot-creation.ts';
import { type SnapshotColumn, selectList, tupleOf } from './snapshot-rows.ts';

const ROUND_MS = 60_000;
const RETRY_MS = 10_000;
const POLL_MS = 200;
const LOCK_NOT_AVAILABLE = '55P03';
/** What postpones a round, by SQLSTATE. */
const OBSTACLES: Readonly<Record<string, string>> = {
  [TOO_MANY_SUBTRANSACTIONS]: FEWER_SUBTRANSACTIONS,
  '53300': 'a free WAL sender (max_wal_senders)',
  '53400': 'a free replication slot (max_replication_slots)',
};

interface Round {
  readonly session: Session;
  readonly stream: ChangeStream;
  readonly db: Connection;
  readonly lsn: bigint;
}

/** Reads the existing rows in rounds. Each round emits its rows at the point of the stream where they were current (CN3). */
export async function* snapshot(session: Session, stream: ChangeStream): Batches {
  for (;;) {
    const pending = stream.tables.filter(({ snapshot }) => snapshot !== null);
    if (pending.length === 0) return;
    // An outbox table's existing rows are older than its events in the stream, so they come first.
    const outbox = pending.find(({ backlog }) => backlog !== undefined);
    let db: Connection | undefined;
    try {
      db = await Connection.open(session.settings.connection, session.db.closed);
      const pid = await processOf(db);
      const lsn = outbox === undefined ? yield* beginAtSlot(session, stream, db, pid) : parseLsn(outbox.since);
      if (outbox !== undefined) await db.run(BEGIN_SNAPSHOT);
      // A round that waited for a lock while it holds another could end a migration with a deadlock.
      await db.run(`SET lock_timeout = 1; ${detectClosedClient(POLL_MS)}`);
      const round = { session, stream, db, lsn };
      watchRound(round, pid).catch(() => {}); // It fails only when the round's connection has closed.
      const tables = await readTables(db, session.settings);
      for (const position of outbox === undefined ? pending : [outbox])
        if (!(yield* readTable(round, findTable(tables, position)!, position))) break;
    } catch (error) {
      if (error instanceof RoundEnded) continue;
      // The session and `onInvalid` can fail with the same codes, and the stream cannot continue after that.
      const isOfRound = !session.db.closed.aborted && (db === undefined || db.closed.reason === error);
      if (outbox !== undefined || !isOfRound) throw error;
      const code = codeOf((error as Error).cause ?? error);
      // An exclusive lock needs a transaction id, so the next slot waits for its owner and names it.
      if (code === LOCK_NOT_AVAILABLE) continue;
      const obstacle = OBSTACLES[code];
      if (obstacle === undefined) throw error;
      warnOfWait(session, obstacle);
      yield* stream.read({ ms: RETRY_MS });
    } finally {
      db?.close();
    }
  }
}

class RoundEnded extends Error {}

/** Begins the transaction of a round, and emits exactly the changes that it sees. They flow while its slot waits. */
async function* beginAtSlot(session: Session, stream: ChangeStream, db: Connection, pid: number): Batches<bigint> {
  const [{ silenceMs }, began] = [db, performance.now()];
  const creation = createSlot(db, undefined, true);
  const ended = Promise.allSettled([creation]);
  let reported: string | undefined;
  while (!(await Promise.race([ended, sleep(POLL_MS)]))) {
    const [flushed] = (await session.db.run('SELECT pg_current_wal_flush_lsn()'))[0]!;
    // A slot that still waits for a transaction begins behind the LSN that was read before.
    const blocker = await blockerOf(session.db, pid);
    if (blocker === undefined) continue;
    const waitedMs = performance.now() - began;
    db.silenceMs = waitedMs + silenceMs;
    if (waitedMs >= SLOW_SLOT_MS && blocker !== reported) {
      warnOfWait(session, blocker);
      reported = blocker;
    }
    yield* stream.read({ lsn: parseLsn(flushed!), ms: SLOW_SLOT_MS });
  }
  db.silenceMs = silenceMs;
  const lsn = parseLsn(await creation);
  if (stream.hasEmittedSince(lsn)) throw new RoundEnded();
  yield* stream.read({ lsn });
  return lsn;
}

function warnOfWait({ context }: Session, obstacle: string): void {
  context.warn(`The snapshot waits for ${obstacle}. The source emits changes meanwhile.`);
}

/**
 * Ends a round that is overdue, or that a command such as ALTER TABLE waits for. Its reader cannot do that, because it
 * is suspended for as long as the cluster takes no commit.
 */
async function watchRound({ session, stream, db }: Round, pid: number): Promise<void> {
  const progress = () => JSON.stringify(stream.tables.map(({ snapshot }) => snapshot?.rows));
  const [before, deadline] = [progress(), performance.now() + ROUND_MS];
  // A round is overdue only when it has emitted rows, or a query that is slow to begin would never return any.
  const isOverdue = () => performance.now() > deadline && progress() !== before;
  const waiters = `SELECT FROM pg_locks WHERE NOT granted AND ${pid} = ANY(pg_blocking_pids(pid))`;
  do await sleep(POLL_MS, undefined, { signal: db.closed });
  while (!isOverdue() && (await session.db.run(waiters)).length === 0);
  db.close(new RoundEnded());
}

/** Resolves to false if the table needs another round. */
async function* readTable({ session, stream, db, lsn }: Round, table: Table, start: TablePosition): Batches<boolean> {
  if (!(await lockUnchanged(db, table))) return false;
  continued(start, table, () => {}); // The stream's inspection reports the warning.
  if (start.backlog !== undefined) await checkBacklog(session, db, table, start);
  // Without the key's own operators, as for citext, WHERE and ORDER BY would disagree.
  await db.run(`SET enable_sort = off; SET max_parallel_workers_per_gather = 0;
    SELECT set_config('search_path', concat_ws(',', nullif(current_setting('search_path'), ''), ${literal(table.keySchemas)}), true);
    SELECT * FROM ${table.sql} LIMIT 0`);
  const columns = capturedColumns(db, table, start);
  if (columns === undefined) return false;
  const relation: Relation = { ...table, columns };
  const names = columns.map(({ name }) => name);
  const transaction = { lsn, id: null, timeMs: Date.now() };
  const order = table.key.map((name) => names.indexOf(name) + 1);
  db.start(`SELECT ${selectList(columns)} FROM ${table.sql} WHERE ${unread(table, start)} ORDER BY ${order}`);
  const advance = (snapshot: TablePosition['snapshot']) => {
    stream.tables = stream.tables.map((each) => (each.oid === table.oid ? { ...each, snapshot } : each));
    return stream.position;
  };
  const report = (rows: number, isDone: boolean) => () => {
    const estimatedRows = isDone ? rows : Math.max(rows, table.estimatedRows);
    return session.settings.onSnapshot?.({ table: table.name, rows, estimatedRows, isDone });
  };
  const keyOf = (tuple: TextRow) => table.key.map((name) => tuple[names.indexOf(name)]!);
  let { rows } = start.snapshot!;
  for (let tuples = await db.take(); tuples.length > 0; tuples = await db.take()) {
    let batch = new BatchRecords();
    const now = Date.now();
    for (const row of tuples) {
      const change = { kind: 'row', op: 'r', lsn, relation, before: undefined, after: tupleOf(row) } as const;
      if (stream.builder.unknownLabel(change, transaction) !== undefined) await stream.checkLabels(change, transaction);
      const built = stream.builder.build(change, transaction, now);
      batch.add(isPromise(built) ? await built : built);
      rows++;
      const isLast = row === tuples.at(-1);
      if (!isLast && !batch.isFull) continue;
      const position = advance({ rows, lastKey: keyOf(row) });
      yield { records: batch.records, position, ...(isLast && { committed: report(rows, false) }) };
      batch = new BatchRecords();
    }
  }
  yield { records: [], position: advance(null), committed: report(rows, true) };
  return true;
}

/** Returns undefined if the columns of the last query differ from those of the table when the round began. */
function capturedColumns({ fields }: Connection, table: Table, start: TablePosition): SnapshotColumn[] | undefined {
  const isSame = ({ name, number }: CatalogColumn, at: number) =>
    fields[at]!.name === name && fields[at]!.columnID === number;
  if (fields.length !== table.columns.length || !table.columns.every(isSame)) return undefined;
  const { omitted = [] } = withOmitted(start, table, null);
  return fields
    .filter(
      ({ columnID }, at) =>
        !table.columns[at]!.isGenerated &&
        !omitted.some(({ number, until }) => number === columnID && until === undefined),
    )
    .map(({ name, dataTypeID, dataTypeSize }) => ({
      name,
      type: TYPE_NAMES[dataTypeID],
      typeOid: dataTypeID,
      mayBeLarge: dataTypeSize < 0 && !table.key.includes(name),
    }));
}

async function checkBacklog({ context }: Session, db: Connection, table: Table, start: TablePosition): Promise<void> {
  if (start.snapshot!.rows > 0 || /^(?:integer|bigint)$/.test(table.keyTypes[0]!)) return;
  if ((await db.run(`SELECT FROM ${table.sql} WHERE ${unread(table, start)} LIMIT 2`)).length > 1)
    context.warn(
      `The existing rows of ${table.name} arrive in the order of their key, which may not be that of their commits.`,
    );
}

/** A table that was rewritten after the snapshot began looks empty. The catalog shows its old files, and the functions its new ones. */
async function lockUnchanged(db: Connection, { sql, oid }: Table): Promise<boolean> {
  const table = `${literal(sql.replace(/^ONLY /, ''))}::regclass`;
  const differences = await db.run(`LOCK ${sql} IN ACCESS SHARE MODE NOWAIT;
    SELECT FROM (SELECT ${table} AS id UNION SELECT relid FROM pg_partition_tree(${table})) tree
      LEFT JOIN pg_class ON oid = id
    WHERE ${table}::oid <> ${oid} OR nullif(relfilenode, 0) IS DISTINCT FROM pg_relation_filenode(id)`);
  return differences.length === 0;
}

/** Returns the condition for the rows that the snapshot has yet to emit. */
function unread({ key, keyTypes }: Table, { snapshot, backlog }: TablePosition): string {
  const last = snapshot!.lastKey?.map((text, index) => `${literal(text)}::${keyTypes[index]}`);
  const columns = key.map((name, index) => `${quoteName(name)}::${keyTypes[index]}`);
  const isLater = last === undefined ? 'true' : `(${columns}) > (${last})`;
  if (backlog === undefined) return isLater;
  // A slot's snapshot lists open subtransactions too, so the row's xmin shows whether the stream has its insert.
  const [, next, ...open] = backlog.match(/\d+/g)!.map((id) => BigInt.asUintN(32, BigInt(id)));
  return `${isLater} AND age(xmin) NOT BETWEEN 0 AND age('${next}'::xid) AND xmin <> ALL('{${open}}'::xid[])`;
}
