// PostgreSQL creates a slot only after the open write transactions of all its databases have ended.
import { SERVER_VERSION } from './catalog.ts';
import type { Connection } from './connection.ts';

export const BEGIN_SNAPSHOT = 'BEGIN READ ONLY ISOLATION LEVEL REPEATABLE READ';
/** A wait is reported after this time. */
export const SLOW_SLOT_MS = 5000;
/** The SQLSTATE of "initial slot snapshot too large". */
export const TOO_MANY_SUBTRANSACTIONS = '40001';
export const FEWER_SUBTRANSACTIONS = 'fewer open subtransactions (savepoints) on the server';

/** Without this setting, a busy or waiting process keeps its slot and its locks after its client has gone. */
export function detectClosedClient(intervalMs: number): string {
  return `SELECT set_config('client_connection_check_interval', '${intervalMs}', false) WHERE version() ~ 'linux'`;
}

export async function processOf(db: Connection): Promise<number> {
  return Number((await db.run('SELECT pg_backend_pid()'))[0]![0]);
}

/**
 * Creates a slot without a lock timeout, and resolves to its first LSN. Only a slot with a name is kept.
 * With `hasSnapshot`, it begins a transaction that sees exactly the commits before that LSN.
 */
export async function createSlot(db: Connection, name: string | undefined, hasSnapshot: boolean): Promise<string> {
  await db.run(`SET lock_timeout = 0; ${detectClosedClient(1000)}`);
  const [pid, version] = (await db.run(`SELECT pg_backend_pid(), ${SERVER_VERSION}`))[0]!;
  const slot = name === undefined ? `moldau_snapshot_${pid} TEMPORARY` : `"${name}"`;
  const [action, keyword] = hasSnapshot ? ['use', 'USE_SNAPSHOT'] : ['nothing', 'NOEXPORT_SNAPSHOT'];
  const options = name !== undefined && Number(version) >= 170_000 ? `(SNAPSHOT '${action}', FAILOVER)` : keyword;
  if (hasSnapshot) await db.run(BEGIN_SNAPSHOT);
  const [created, lsn] = (await db.run(`CREATE_REPLICATION_SLOT ${slot} LOGICAL pgoutput ${options}`))[0]!;
  if (name === undefined) await db.run(`DROP_REPLICATION_SLOT ${created}`);
  return lsn!;
}

/** Describes the transaction that a process waits for, if any. It omits the query, which may contain secrets. */
export async function blockerOf(db: Connection, pid: number): Promise<string | undefined> {
  const [found] = await db.run(`
    WITH locks AS MATERIALIZED (SELECT * FROM pg_locks WHERE locktype = 'transactionid')
    SELECT coalesce(
      (SELECT format('the prepared transaction %L (database %s, role %s)', gid, database, owner)
        FROM pg_prepared_xacts WHERE transaction = waiter.transactionid),
      (SELECT format('an open write transaction of process %s (database %s, role %s, application %L)',
          pid, datname, usename, application_name)
        FROM locks JOIN pg_stat_activity USING (pid) WHERE granted AND transactionid = waiter.transactionid LIMIT 1),
      'an open write transaction')
    FROM locks waiter WHERE pid = ${pid} AND NOT granted`);
  return found?.[0] ?? undefined;
}
