import { setTimeout as sleep } from 'node:timers/promises';
import { nameOf } from '../../../connector-run.ts';
import type { SourceBatch, SourceContext } from '../../../contract.ts';
import { RetriableError } from '../../../errors.ts';
import { codeOf } from '../../sql.ts';
import { withOmitted } from '../columns.ts';
import { keyOf } from '../key.ts';
import type { Settings, SlotStatus } from '../options.ts';
import {
  continued,
  findTable,
  formerTopicsOf,
  NEW_TOPICS,
  originOf,
  type Position,
  parseLsn,
  START_AGAIN,
  type TablePosition,
} from '../position.ts';
import {
  checkIsReadable,
  checkMayStream,
  checkPublication,
  readPublication,
  readSlot,
  readTables,
  SERVER_VERSION,
  type Slot,
  type Table,
} from './catalog.ts';
import { Connection, literal } from './connection.ts';
import {
  blockerOf,
  createSlot,
  FEWER_SUBTRANSACTIONS,
  processOf,
  SLOW_SLOT_MS,
  TOO_MANY_SUBTRANSACTIONS,
} from './slot-creation.ts';

export type Batches<Result = void> = AsyncGenerator<SourceBatch<Position>, Result>;

/** One call of `read`. It ends when `db` closes. */
export interface Session {
  readonly context: SourceContext<Position>;
  readonly settings: Settings;
  readonly db: Connection;
  /** How long a paused owner keeps the slot. */
  readonly timeoutMs: number;
}

/** Yields a position and waits for its commit, which also proves that this process still owns the source. */
async function* commit({ db }: Session, position: Position): Batches {
  const { promise, resolve } = Promise.withResolvers<void>();
  const committed = () => resolve();
  db.closed.throwIfAborted();
  db.closed.addEventListener('abort', committed);
  yield { records: [], position, committed };
  await promise;
  db.closed.removeEventListener('abort', committed);
  db.closed.throwIfAborted();
}

/** Commits a position, updates the publication, and creates the slot. It can be repeated after a crash at any step. */
export async function* setUp(session: Session): Batches<{ position: Position; tables: Table[] }> {
  const { db, settings, context } = session;
  const { start, walEnd } = await identify(session);
  // A former owner cannot commit below. If it pauses after that commit, its successor waits for this lock.
  await db.run(`${begin(session)}; SELECT pg_advisory_lock(hashtextextended('moldau ${settings.publication}', 0))`);
  const slot = await readSlot(db, settings);
  if (slot !== undefined && context.position === undefined)
    throw new Error(
      `The replication slot ${settings.slot} exists, but the source has no position. If another program uses it, pass another \`slot\`. Otherwise: ${START_AGAIN}`,
    );
  if (slot?.pid) throw new RetriableError(`Another connection still uses the replication slot ${settings.slot}.`);
  const listed = await readTables(db, settings);
  const kept = start.tables.filter((table) => findTable(listed, table) !== undefined);
  const formerTopics = formerTopicsOf(
    start,
    listed.map((table) => ({ ...table, topic: topicOf(settings, table) })),
  );
  yield* commit(session, { ...start, tables: kept, ...formerTopics });
  for (const table of start.tables)
    if (!kept.includes(table)) context.warn(`The source no longer captures ${table.name}.`);
  if (start.lsn !== null) checkSlot(settings, slot, start.lsn);
  const tables = await publish(session, listed, start.lsn === null && slot === undefined);
  const since = start.lsn === null ? '0/0' : walEnd;
  const positions = tables.map((table) => positionOf(session, table, findTable(kept, table), since));
  await db.run('COMMIT; SELECT pg_advisory_unlock_all()');
  const outbox = positions.findIndex(
    ({ name, snapshot, backlog }) => name === settings.outboxTable && snapshot !== null && backlog === undefined,
  );
  const created = slot === undefined ? await awaitSlot(session, settings.slot, outbox >= 0) : undefined;
  if (outbox >= 0)
    positions[outbox] = { ...positions[outbox]!, ...(created ?? (await awaitSlot(session, undefined, true))) };
  const lsn = start.lsn ?? slot?.confirmedLsn ?? created!.since;
  const position = { ...start, lsn, tables: positions, ...formerTopics };
  yield* commit(session, position);
  return { position, tables };
}

/** The server ends the connection of a process that pauses in this transaction. */
function begin({ timeoutMs }: Session): string {
  return `BEGIN; SET LOCAL idle_in_transaction_session_timeout = ${timeoutMs}`;
}

function topicOf({ outboxTable, tables }: Settings, { name }: Table): string | undefined {
  return name === outboxTable ? undefined : nameOf(tables![name]!);
}

/** A table that is new to the source, or that has another topic now, needs a snapshot. */
function positionOf(
  { settings, context }: Session,
  table: Table,
  stored: TablePosition | undefined,
  since: string,
): TablePosition {
  const { name, oid, membership, files } = table;
  const topic = topicOf(settings, table);
  const snapshot = settings.snapshot === false ? null : { rows: 0, lastKey: null };
  const fresh = { name, oid, ...keyOf(table), membership, files, topic, snapshot, since };
  const known: TablePosition = stored === undefined ? fresh : continued(stored, table, context.warn);
  const position = known.topic === topic ? known : { ...fresh, since: known.since, omitted: known.omitted };
  if (position.snapshot !== null && settings.snapshot !== false) checkIsReadable(table);
  return withOmitted(position, table, context.position?.lsn ?? null);
}

/** Checks that the stored position is part of this server's history. */
async function identify({ db, settings, context }: Session): Promise<{ start: Position; walEnd: string }> {
  await checkMayStream(db);
  const [system, current, walEnd, database] = (await db.run('IDENTIFY_SYSTEM'))[0]!;
  const origin = originOf(system!, database!, settings);
  const timeline = Number(current);
  const stored = context.position ?? { version: 1, origin, timeline, lsn: null, count: 0, tables: [] };
  if (stored.version !== 1)
    throw new Error(`The source's position has the unknown version ${stored.version}. Upgrade Moldau.`);
  if (stored.origin !== origin)
    throw new Error(
      `The source's position belongs to ${stored.origin}, but it is connected to ${origin}. If that is intended, call dropSource with the former options, or resetSource if that server is gone. ${NEW_TOPICS}`,
    );
  let end = timeline === stored.timeline ? walEnd : undefined;
  if (timeline > stored.timeline) {
    const [, history] = (await db.run(`TIMELINE_HISTORY ${timeline}`))[0]!;
    end = new RegExp(`^${stored.timeline}\\t(\\S+)`, 'm').exec(history!)?.[1];
  }
  // Within a transaction, the commit record at the position must exist too.
  if (stored.lsn !== null && parseLsn(stored.lsn) + BigInt(stored.count > 0) > parseLsn(end ?? '0/0'))
    throw new Error(
      `The source has read timeline ${stored.timeline} up to ${stored.lsn}, which the server has lost in a failover or restore. ${START_AGAIN}`,
    );
  return { start: { ...stored, timeline }, walEnd: walEnd! };
}

/** PostgreSQL would start at a later confirmed LSN without an error. An earlier one, as after its crash, is harmless. */
export function checkSlot(settings: Settings, slot: Slot | undefined, lsn: string): SlotStatus {
  const failure = (problem: string) => new Error(`The replication slot ${settings.slot} ${problem}. ${START_AGAIN}`);
  if (!slot?.confirmedLsn) throw failure('is missing');
  if (slot.isLost) throw failure('was invalidated');
  const { confirmedLsn, retainedBytes } = slot;
  if (parseLsn(confirmedLsn) > parseLsn(lsn))
    throw new Error(
      `The replication slot ${settings.slot} is at ${confirmedLsn}, ahead of the source's position ${lsn}. If the source has moved to another cluster, run it only there, and keep the slot. Otherwise: ${START_AGAIN}`,
    );
  return { slot: settings.slot, confirmedLsn, retainedBytes };
}

async function publish(session: Session, listed: readonly Table[], isNew: boolean): Promise<Table[]> {
  const { db, settings } = session;
  const publication = `PUBLICATION "${settings.publication}"`;
  const found = await readPublication(db, settings);
  if (found === undefined) {
    if (!isNew) throw new Error(`The publication ${settings.publication} was dropped. ${START_AGAIN}`);
    // From version 18 on, an unpublished generated column makes updates fail under REPLICA IDENTITY FULL.
    const [version] = (await db.run(`SELECT ${SERVER_VERSION}`))[0]!;
    const generated = Number(version) >= 180_000 ? ', publish_generated_columns = stored' : '';
    await db.run(`CREATE ${publication} WITH (publish_via_partition_root = true${generated});
      COMMENT ON ${publication} IS ${literal(settings.mark)}`);
  }
  const { isManaged = true, tables: members = [] } = found ?? {};
  const alter = async (verb: string, tables: typeof members, except: typeof members) => {
    for (const { oid, sql } of isManaged ? tables : []) {
      if (except.some((table) => table.oid === oid)) continue;
      await db.run(`ALTER ${publication} ${verb} TABLE ${sql}`);
      // An added table is locked now, so it cannot lose its primary key between this check and the commit.
      if (verb === 'ADD') await readTables(db, settings, oid);
      // Waiting for the next table while this one is locked could end a migration with a deadlock.
      await db.run(`COMMIT; ${begin(session)}`);
    }
  };
  await alter('DROP', members, listed);
  await alter('ADD', listed, members);
  const tables = await readTables(db, settings);
  await checkPublication(db, settings, await readPublication(db, settings), tables);
  return tables;
}

/** Creates a slot, however long that takes. Only the backlog of an outbox table needs its snapshot. */
async function awaitSlot(
  session: Session,
  name: string | undefined,
  hasBacklog: boolean,
): Promise<Pick<TablePosition, 'since' | 'backlog'>> {
  const { db } = session;
  const [{ silenceMs }, ended] = [db, new AbortController()];
  warnOfBlockers(session, await processOf(db), ended.signal).catch(() => {}); // The slot does not depend on it.
  db.silenceMs = Number.POSITIVE_INFINITY;
  try {
    const since = await createSlot(db, name, hasBacklog);
    if (!hasBacklog) return { since };
    return { since, backlog: (await db.run('SELECT pg_current_snapshot(); COMMIT'))[0]![0]! };
  } catch (error) {
    const { cause } = error as Error;
    if (codeOf(cause) !== TOO_MANY_SUBTRANSACTIONS) throw error;
    throw new RetriableError(`The snapshot of the outbox table waits for ${FEWER_SUBTRANSACTIONS}.`, { cause });
  } finally {
    ended.abort();
    db.silenceMs = silenceMs;
  }
}

async function warnOfBlockers({ settings, context }: Session, pid: number, signal: AbortSignal): Promise<never> {
  await sleep(SLOW_SLOT_MS, undefined, { signal });
  context.warn('The source cannot start until the open write transactions have ended.');
  const db = await Connection.open(settings.connection, signal, false);
  for (let reported: string | undefined; ; await sleep(SLOW_SLOT_MS, undefined, { signal })) {
    const blocker = await blockerOf(db, pid);
    if (blocker !== undefined && blocker !== reported) context.warn(`The source waits for ${blocker}.`);
    reported = blocker;
  }
}
