import type { LogPosition, OpenedPartition, SinkBatch, SinkPartition } from '../../contract.ts';
import { RetriableError } from '../../errors.ts';
import { codeOf, type Queryable } from '../sql.ts';

export const VERSION = 1;
/** As `next_offset`, it stands for the log start offset at the next `open`. */
export const EARLIEST = -2;
const CREATE = `CREATE TABLE IF NOT EXISTS moldau_offsets (
  connector text, topic text, partition integer, topic_id text, next_offset bigint NOT NULL,
  version integer NOT NULL, log_position jsonb, PRIMARY KEY (connector, topic, partition))`;
/** Earlier versions ignore the column, so `version` stays. */
const MIGRATE = 'ALTER TABLE moldau_offsets ADD COLUMN IF NOT EXISTS log_position jsonb';
const OF_PARTITION = 'connector = $1 AND topic = $2 AND partition = $3';

export async function createOffsetsTable(db: Queryable): Promise<void> {
  // IF NOT EXISTS alone needs the CREATE privilege, and fails if two connections run it at once.
  if ((await db.query("SELECT WHERE to_regclass('moldau_offsets') IS NULL")).rowCount === 0) return;
  await db.query(`SELECT pg_advisory_xact_lock(hashtext('moldau_offsets')); ${CREATE}`).catch((cause: Error) => {
    if (!['42501', '3F000'].includes(codeOf(cause))) throw cause;
    const remedy = `Create it, and grant the sink's role SELECT, INSERT, UPDATE and DELETE on it:\n${CREATE}`;
    throw new Error(`The sink cannot create the table moldau_offsets: ${cause.message}. ${remedy}`, { cause });
  });
}

/** Adds the column of positions, or returns why it cannot. While it waits for its lock, all other sinks wait too. */
async function migrate(db: Queryable): Promise<string | undefined> {
  const { rows } = await db.query(
    `SELECT pg_has_role(relowner, 'USAGE')::text AS owns FROM pg_class c WHERE oid = 'moldau_offsets'::regclass
     AND NOT EXISTS (SELECT FROM pg_attribute WHERE attrelid = c.oid AND attname = 'log_position')`,
  );
  if (rows.length === 0) return undefined;
  if (rows[0]!.owns !== 'true') return 'its role does not own the table';
  try {
    await db.query(`SAVEPOINT migration; SET LOCAL lock_timeout = 500; ${MIGRATE}; SET LOCAL lock_timeout TO DEFAULT`);
    return undefined;
  } catch (error) {
    await db.query('ROLLBACK TO migration');
    return (error as Error).message;
  }
}

/**
 * Returns the stored offset. The upsert waits for a commit that is still under way. A sink that never deletes has no
 * use for the deletion mark.
 */
export async function openOffset(db: Queryable, opened: OpenedPartition, deletes: boolean): Promise<number> {
  const { name, topic, partition, topicId, from, logStartOffset } = opened;
  const obstacle = await migrate(db);
  if (obstacle !== undefined)
    opened.warn?.(
      `Sink '${name}' cannot alter moldau_offsets: ${obstacle}. So missed deletes do not stop it, and it can overlook a truncated log. Run as the owner:\n${MIGRATE}`,
    );
  const known = await db.query(`SELECT FROM moldau_offsets WHERE ${OF_PARTITION}`, [name, topic, partition]);
  if (known.rowCount === 0 && from > logStartOffset)
    throw new Error(
      `Group '${name}' is at offset ${from} of ${topic}-${partition}, but moldau_offsets has no row for it. Check the database and its search_path. ` +
        `Then call resetSink with to: 'earliest' if the database lacks the earlier records, or else 'group'. Unless all rows are missing, add only: [{ topic: '${topic}', partition: ${partition} }].`,
    );
  await disconnectPausedOwner(db, opened);
  const { rows } = await db.query(
    `INSERT INTO moldau_offsets AS stored (connector, topic, partition, topic_id, next_offset, version)
     VALUES ($1, $2, $3, $4, $5, ${VERSION}) ON CONFLICT (connector, topic, partition)
     DO UPDATE SET topic_id = coalesce(stored.topic_id, $4),
       next_offset = coalesce(nullif(stored.next_offset, ${EARLIEST}), $5)
     RETURNING *, to_jsonb(stored) ->> 'log_position' AS position_text`,
    [name, topic, partition, topicId, logStartOffset],
  );
  const stored = rows[0]!;
  if (Number(stored.version) !== VERSION)
    throw new Error(`The offsets of sink '${name}' have the unknown version ${stored.version}. Upgrade moldau.`);
  if (stored.topic_id !== topicId)
    throw new Error(
      `Topic '${topic}' has the id ${topicId}, but sink '${name}' stored its offsets for ${stored.topic_id}. ` +
        `Call resetSink with only: ['${topic}'], and with to: 'earliest' if the topic was created again, ` +
        "'stored' after a mirror's promotion, or 'group' after a failover, a restore or a copy. " +
        'A table keeps the rows of the former topic, so empty it if it must equal one that was created again.',
    );
  const position: LogPosition | null = JSON.parse(String(stored.position_text ?? null));
  if ('log_position' in stored)
    opened.checkPosition?.(
      position === null ? undefined : { ...position, ...(!deletes && { compactedTo: undefined }) },
    );
  return Number(stored.next_offset);
}

/** No timeout of PostgreSQL frees the locks of a client that stops in the middle of a request or a response. */
async function disconnectPausedOwner(db: Queryable, { name, topic, partition }: SinkPartition): Promise<void> {
  const { rows } = await db.query(
    `SELECT pid FROM pg_stat_activity JOIN moldau_offsets stored ON backend_xid = stored.xmax
     WHERE ${OF_PARTITION} AND usename = current_user AND state = 'active' AND wait_event_type = 'Client'
       AND state_change < now() - current_setting('statement_timeout')::interval`,
    [name, topic, partition],
  );
  for (const { pid } of rows) await db.query('SELECT pg_terminate_backend($1)', [pid]);
}

/** Stores `next` if the stored offset is `from`. The row's lock excludes other owners until the commit (CN4). */
export async function advanceOffset(db: Queryable, batch: SinkBatch<unknown>): Promise<void> {
  const { name, topic, partition, topicId, from, next, position } = batch;
  const { rowCount } = await db.query(
    `UPDATE moldau_offsets SET next_offset = $6${position ? ', log_position = $7' : ''}
     WHERE ${OF_PARTITION} AND topic_id = $4 AND next_offset = $5 AND version = ${VERSION}`,
    [name, topic, partition, topicId, from, next, ...(position ? [JSON.stringify(position)] : [])],
  );
  if (rowCount !== 1) throw new RetriableError(`The stored offset of ${topic}-${partition} is no longer ${from}.`);
}
