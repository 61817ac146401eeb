// Reads and checks the server, the slot, the tables and the publication. Nothing here changes the database.

import { RetriableError } from '../../../errors.ts';
import { codeOf, parseTableName, quoteName } from '../../sql.ts';
import { checkExcluded, type TableColumns } from '../columns.ts';
import type { LabeledTable } from '../key-labels.ts';
import { MARK_PREFIX, type Settings, type SlotStatus } from '../options.ts';
import { OUTBOX_COLUMNS } from '../outbox.ts';
import { START_AGAIN } from '../position.ts';
import { Connection, literal } from './connection.ts';
import { checkSchemas } from './resolved-names.ts';

export interface Table extends TableColumns, LabeledTable {
  readonly database: string;
  readonly schema: string;
  readonly table: string;
  /** The name for a statement. It covers partitions, but no inheriting tables. */
  readonly sql: string;
  /** The types in which keys are compared. A domain over an enum has no operators, so it is that enum here. */
  readonly keyTypes: readonly string[];
  /** As in SQL, or null for a type without a collation. */
  readonly keyCollations: readonly (string | null)[];
  /** The schemas of the operators that order the key. */
  readonly keySchemas: string;
  readonly estimatedRows: number;
  readonly snapshotProblem: string | null;
  readonly isOwned: boolean;
  /** Whether the publication names it or all tables, without a row filter or column list. */
  readonly isNamed: boolean;
  /** The oids of the tables that it is a partition of. */
  readonly ancestors: readonly number[];
  /** Its own schema and those of its ancestors, if it is partitioned or a partition. A publication can name those. */
  readonly partitioning: string | null;
}

export interface Slot extends Omit<SlotStatus, 'confirmedLsn'> {
  /** It is null while the slot is being created. */
  readonly confirmedLsn: string | null;
  readonly isLost: boolean;
  /** The server's process that uses the slot. */
  readonly pid: number | null;
  /** Whether that process waits for a standby in `synchronized_standby_slots`. */
  readonly awaitsStandby: boolean;
}

export interface Publication {
  readonly isManaged: boolean;
  readonly isComplete: boolean;
  readonly tables: readonly { oid: number; sql: string }[];
  /** It changes with the publication's options, and with the tables and schemas that it names. */
  readonly version: string;
}

/** A condition in SQL, and the message if it is true. */
type Rule = readonly [condition: string, problem: string];

export const SERVER_VERSION = `current_setting('server_version_num')::int`;

/**
 * The row of `pg_type` for `type_id`. OFFSET 0 keeps this a lookup in the index. The planner overestimates a recursive query,
 * and would otherwise read the whole catalog for each table.
 */
const TYPE =
  'LATERAL (SELECT oid, typtype, typbasetype, typelem, typrelid FROM pg_type WHERE oid = type_id OFFSET 0) y';
/** The oid of the enum that is the type of a column of `pg_attribute`, or the base of its domain. */
const BASE_ENUM = `(WITH RECURSIVE base (type_id) AS (SELECT atttypid UNION ALL SELECT typbasetype FROM base, ${TYPE})
  SELECT type_id FROM base, ${TYPE} WHERE typtype = 'e')`;
/** Whether the stream contains a column of `pg_attribute`. `p` is the publication, which is null until the source creates it. */
const IS_PUBLISHED = `(attgenerated = '' OR attgenerated = 's' AND ${SERVER_VERSION} >= 180000
  AND coalesce(to_json(p)->>'pubgencols', 's') = 's')`;

/** The rows of `pg_class` for the table `c` and all its partitions. Unlike `pg_partition_tree`, it locks none of them. */
const PARTS = `(WITH RECURSIVE parts (part_id) AS (SELECT c.oid UNION ALL SELECT inhrelid FROM parts,
    LATERAL (SELECT inhrelid FROM pg_inherits WHERE inhparent = part_id AND c.relkind = 'p' OFFSET 0) children)
  SELECT found.* FROM parts, LATERAL (SELECT * FROM pg_class WHERE oid = part_id OFFSET 0) found)`;

const SYNCHRONOUS_STANDBY: Rule = [
  `regexp_split_to_array(lower(current_setting('synchronous_standby_names')), '[ ,()"]+') && ARRAY['*', nullif(lower(current_setting('application_name')), '')]`,
  "synchronous_standby_names matches the source, so the application's commits would wait for it. List the standbys by name.",
];

function firstProblem(rules: readonly Rule[]): string {
  return `CASE ${rules.map(([condition, problem]) => `WHEN ${condition} THEN ${literal(problem)}`).join(' ')} END`;
}

export async function checkDatabase(settings: Settings, signal: AbortSignal): Promise<void> {
  const db = await Connection.open(settings.connection, signal, false);
  try {
    const slots = settings.snapshot !== false && tableNames(settings).length > 0 ? 2 : 1;
    const [server] = await db.run(
      `SELECT ${firstProblem([
        [`${SERVER_VERSION} < 140000`, 'The source needs PostgreSQL 14 or later. Upgrade the server.'],
        [
          `current_setting('wal_level') <> 'logical'`,
          'The source needs logical decoding. Set wal_level = logical, and restart PostgreSQL.',
        ],
        [
          `current_setting('max_wal_senders')::int < 3`,
          'The source needs 3 WAL senders. Raise max_wal_senders, and restart PostgreSQL.',
        ],
        [
          `current_setting('server_encoding') = 'SQL_ASCII'`,
          'The encoding SQL_ASCII admits bytes that the source cannot read. Convert the database to UTF8.',
        ],
        SYNCHRONOUS_STANDBY,
        [
          `(SELECT count(*) + ${slots} > current_setting('max_replication_slots')::int
        AND bool_or(slot_name = '${settings.slot}') IS NOT TRUE FROM pg_replication_slots WHERE NOT temporary)`,
          `Too few replication slots are free: the source needs ${slots}. Drop an unused slot, or raise max_replication_slots.`,
        ],
        [
          `NOT has_database_privilege(current_database(), 'CREATE')
        AND '${settings.publication}' NOT IN (SELECT pubname FROM pg_publication)`,
          `The role may not create the publication ${settings.publication}. Run GRANT CREATE ON DATABASE, or create it as another role.`,
        ],
      ])}`,
    );
    if (server![0] !== null) throw new Error(server![0]);
    await checkMayStream(db);
    await Connection.open(settings.connection, db.closed).catch((cause) => {
      if (codeOf(cause) !== '42501') throw cause;
      throw new Error('The role may not replicate. Run ALTER ROLE with REPLICATION for it.', { cause });
    });
    await checkSchemas(db, tableNames(settings));
    const isNew = (await readSlot(db, settings)) === undefined;
    const publication = await readPublication(db, settings);
    const tables = await readTables(db, settings);
    if (isNew && settings.snapshot !== false) tables.forEach(checkIsReadable);
    if (publication?.isManaged === false) await checkPublication(db, settings, publication, tables);
    const foreign = tables.find(({ isOwned, isNamed }) => !isOwned && !isNamed);
    if (foreign !== undefined)
      throw new Error(
        `Only the owner of ${foreign.name} may publish it. Connect as its owner, or create the publication ${settings.publication} as that role.`,
      );
  } finally {
    db.close();
  }
}

/** A failover manager may cause both problems for a while. */
export async function checkMayStream(db: Connection): Promise<void> {
  const standby: Rule = [
    'pg_is_in_recovery()',
    'The server is a standby. Promote it, or connect the source to the primary.',
  ];
  const [problem] = (await db.run(`SELECT ${firstProblem([standby, SYNCHRONOUS_STANDBY])}`))[0]!;
  if (problem) throw new RetriableError(problem);
}

export function checkIsReadable({ name, snapshotProblem }: Table): void {
  if (snapshotProblem !== null) throw new Error(`The table ${name} ${snapshotProblem}`);
}

export async function readSlot(db: Connection, { slot }: Settings): Promise<Slot | undefined> {
  const [found] = await db.select<Slot & { isUsable: boolean }>(`
    SELECT slot_name AS slot, confirmed_flush_lsn AS "confirmedLsn", active_pid AS pid,
      EXISTS (SELECT FROM pg_stat_activity WHERE pid = active_pid AND wait_event = 'WaitForStandbyConfirmation') AS "awaitsStandby",
      greatest(pg_current_wal_lsn() - restart_lsn, 0) AS "retainedBytes",
      wal_status = 'lost' OR to_json(s)->>'invalidation_reason' IS NOT NULL AS "isLost",
      database = current_database() AND plugin = 'pgoutput' AS "isUsable"
    FROM pg_replication_slots s WHERE slot_name = '${slot}'`);
  if (found === undefined || found.isUsable) return found;
  throw new Error(
    `The replication slot ${slot} does not belong to this database, or does not use pgoutput. Correct \`connection\`, or pass another \`slot\`.`,
  );
}

export async function readPublication(
  db: Connection,
  { publication, mark }: Settings,
): Promise<Publication | undefined> {
  const [found] = await db.select<Publication & { comment: string | null }>(`
    SELECT obj_description(oid, 'pg_publication') AS comment,
      pubinsert AND pubupdate AND pubdelete AND pubtruncate AS "isComplete",
      concat_ws(' ', oid, xmin, (SELECT sum(hashoid(objid)) FROM pg_depend
        WHERE refclassid = p.tableoid AND refobjid = p.oid)) AS version,
      ARRAY(SELECT json_build_object('oid', prrelid::int8, 'sql', 'ONLY ' || prrelid::regclass)
        FROM pg_publication_rel WHERE prpubid = p.oid) AS tables
    FROM pg_publication p WHERE pubname = '${publication}'`);
  if (found?.comment?.startsWith(MARK_PREFIX) && found.comment !== mark)
    throw new Error(
      `The publication ${publication} belongs to the source ${found.comment.slice(MARK_PREFIX.length)}. Pass another \`publication\`.`,
    );
  return found && { ...found, isManaged: found.comment === mark };
}

/** Everything on which it depends whether PostgreSQL publishes the tables. */
export function publishingOf(found: Publication | undefined, tables: readonly Table[]): string {
  return JSON.stringify([found?.version, tables.map((each) => [each.oid, each.ancestors, each.partitioning]).sort()]);
}

/** From version 16 on, PostgreSQL locks each table to list it, so this waits for a migration of any of them. */
async function readPublished(db: Connection, { publication }: Settings): Promise<Set<number>> {
  const rows = await db.run(`SELECT t.relid FROM pg_publication, pg_get_publication_tables(pubname) t
    WHERE pubname = '${publication}'`);
  return new Set(rows.map(([oid]) => Number(oid)));
}

/** @param checked The result of `publishingOf` at the last check. */
export async function checkPublication(
  db: Connection,
  settings: Settings,
  found: Publication | undefined,
  tables: readonly Table[],
  checked?: string,
): Promise<void> {
  const { publication } = settings;
  if (found === undefined) throw new Error(`The publication ${publication} was dropped. ${START_AGAIN}`);
  if (!found.isComplete && tables.length > 0)
    throw new Error(`The publication ${publication} must publish insert, update, delete and truncate. Alter it.`);
  // The source's own publication names each table, and nothing can hide one that is outside a partition tree.
  const isPlain = found.isManaged && tables.every(({ partitioning }) => partitioning === null);
  const isKnown = isPlain || tables.length === 0 || checked === publishingOf(found, tables);
  const published = isKnown ? undefined : await readPublished(db, settings);
  const missing = tables.find(({ oid, isNamed }) => !isNamed || published?.has(oid) === false);
  if (missing !== undefined)
    throw new Error(
      `The publication ${publication} must list ${missing.name} by name, without a row filter or column list, and not under EXCEPT. A partitioned table needs publish_via_partition_root, with which the publication must not contain a table above it. Alter it.`,
    );
}

function tableNames({ tables = {}, outboxTable }: Settings): string[] {
  return Object.keys(tables).concat(outboxTable ?? []);
}

/** `c` is the table, `tree` includes its partitions, `k` is its primary key, and `a` has its columns. */
function tableRules({ outboxTable = '' }: Settings): Rule[] {
  return [
    ['c.oid IS NULL', 'does not exist. Create it, or correct its name. Uppercase letters need double quotes.'],
    [
      `c.relkind NOT IN ('r', 'p')`,
      'is a view or another object without changes of its own. List the underlying tables.',
    ],
    [
      `c.oid IN (TABLE repeated)
        OR (SELECT bool_or(relid::oid IN (TABLE ids)) FROM pg_partition_ancestors(c.oid) WHERE relid <> c.oid)`,
      'is listed twice, or together with its partitioned table. List it once.',
    ],
    ['tree.unlogged', 'or one of its partitions is unlogged. Run ALTER TABLE with SET LOGGED.'],
    ['k.names IS NULL', 'has no primary key, so publishing it would make its updates fail. Add one.'],
    [
      'k.deferred',
      'has a deferrable primary key, so publishing it would make its updates fail. Make it NOT DEFERRABLE.',
    ],
    [
      `NOT k.valid OR EXISTS (SELECT FROM ${PARTS} part
        WHERE part.relkind = 'r' AND part.relreplident = 'd' AND part.oid <> c.oid AND NOT EXISTS (
          SELECT FROM pg_index, generate_series(0, indnkeyatts - 1) i, pg_attribute
          WHERE indrelid = part.oid AND indisprimary AND indisvalid AND indimmediate AND attrelid = part.oid AND attnum = indkey[i]
          HAVING array_agg(attname) @> k.names AND array_agg(attname) <@ k.names))`,
      "has an invalid primary key, or a partition without that key, whose updates would fail or be incomplete. Give each partition the table's primary key, NOT DEFERRABLE, and attach it.",
    ],
    [
      `NOT tree.identities <@ '{d,f}' OR c.relreplident = 'f' AND 'd' = ANY(tree.identities)`,
      'needs REPLICA IDENTITY DEFAULT or FULL, and its partitions need the same, which a new one does not inherit. Run ALTER TABLE.',
    ],
    ['k.names && a.generated', 'has a generated column in its primary key, which records omit. Choose another key.'],
    [
      `${SERVER_VERSION} >= 180000 AND 'f' = ANY(tree.identities) AND tree.omits`,
      'has a generated column that its publication omits, so PostgreSQL rejects its updates and deletes while it is published. Set REPLICA IDENTITY DEFAULT.',
    ],
    [
      `c.relkind = 'r' AND EXISTS (SELECT FROM pg_inherits WHERE inhparent = c.oid AND inhrelid NOT IN (TABLE ids))`,
      'is inherited by a table whose changes would be missing. List that table too.',
    ],
    [
      `name = ${literal(outboxTable)} AND NOT a.names @> '{${OUTBOX_COLUMNS}}'`,
      `needs the columns ${OUTBOX_COLUMNS.join(', ')}. Add them.`,
    ],
  ];
}

const SNAPSHOT_RULES: readonly Rule[] = [
  [`NOT has_table_privilege(c.oid, 'SELECT')`, 'is not readable for a snapshot. Run GRANT SELECT.'],
  ['row_security_active(c.oid)', 'hides rows from a snapshot. Run ALTER ROLE with BYPASSRLS.'],
];

/** Reads the listed tables, or only the one with this oid. Throws if a table cannot be captured. */
export async function readTables(db: Connection, settings: Settings, oid?: number): Promise<Table[]> {
  const listed = tableNames(settings).map((name) => {
    const { schema, table } = parseTableName(name);
    return `(${literal(name)}, to_regclass(${literal((schema ? `${quoteName(schema)}.` : '') + quoteName(table))})::oid)`;
  });
  if (listed.length === 0) return [];
  const tables = await db.select<Table & { problem: string | null }>(`
    WITH listed (name, id) AS (VALUES ${listed}), ids AS (SELECT id FROM listed),
      repeated AS (SELECT id FROM listed GROUP BY id HAVING count(*) > 1)
    SELECT name, c.oid::int8, current_database() AS database, nspname AS schema, c.relname AS table,
      CASE c.relkind WHEN 'r' THEN 'ONLY ' ELSE '' END || quote_ident(nspname) || '.' || quote_ident(c.relname) AS sql,
      k.names AS key, k.types AS "keyTypes", k.schemas AS "keySchemas", k.definition AS "keyDefinition",
      k.collations AS "keyCollations", k.enums AS "enumColumns", e.labels AS "keyLabels",
      k.modifiers AS "keyModifiers", coalesce(a.columns, '[]') AS columns, pg_current_wal_insert_lsn() AS "readAt",
      tree.rows AS "estimatedRows", tree.files,
      pg_has_role(c.relowner, 'USAGE') AS "isOwned", concat_ws(' ', p.oid, p.xmin, r.oid) AS membership,
      (puballtables OR r.oid IS NOT NULL) AND coalesce(to_json(r)->>'prqual', to_json(r)->>'prattrs') IS NULL AS "isNamed",
      ARRAY(SELECT relid::oid::int8 FROM pg_partition_ancestors(c.oid) WHERE relid <> c.oid) AS ancestors,
      (SELECT string_agg(up.relnamespace::text, ' ' ORDER BY up.oid)
        FROM pg_partition_ancestors(c.oid) JOIN pg_class up ON up.oid = relid) AS partitioning,
      ${firstProblem(tableRules(settings))} AS problem, ${firstProblem(SNAPSHOT_RULES)} AS "snapshotProblem"
    FROM listed LEFT JOIN pg_class c ON c.oid = id LEFT JOIN pg_namespace n ON n.oid = c.relnamespace
      LEFT JOIN pg_publication p ON pubname = '${settings.publication}'
      LEFT JOIN pg_publication_rel r ON prpubid = p.oid AND prrelid = c.oid,
    LATERAL (SELECT bool_or(relpersistence <> 'p') AS unlogged, array_agg(relreplident::text) AS identities,
        bool_or(EXISTS (SELECT FROM pg_attribute WHERE attrelid = t.oid AND NOT attisdropped AND NOT ${IS_PUBLISHED})) AS omits,
        coalesce(sum(reltuples::int8) FILTER (WHERE relkind = 'r' AND reltuples > 0), 0) AS rows,
        sum(hashtextextended(concat(relfilenode, ARRAY(SELECT xmin FROM pg_inherits WHERE inhrelid = t.oid)), 0))::text AS files
      FROM ${PARTS} t) tree,
    LATERAL (SELECT array_agg(attname ORDER BY i) AS names, bool_or(NOT indimmediate) AS deferred, bool_and(indisvalid) AS valid,
        array_agg(coalesce(format_type(${BASE_ENUM}, NULL), format_type(atttypid, atttypmod)) ORDER BY i) AS types,
        json_object_agg(attname, ARRAY(SELECT enumlabel FROM pg_enum WHERE enumtypid = ${BASE_ENUM}))
          FILTER (WHERE ${BASE_ENUM} IS NOT NULL) AS enums,
        array_agg(atttypmod ORDER BY i) AS modifiers,
        string_agg(concat_ws(' ', attname, atttypid, attcollation), ',' ORDER BY i) AS definition,
        array_agg(nullif(attcollation, 0)::regcollation::text ORDER BY i) AS collations,
        array_agg(atttypid) AS type_ids,
        string_agg((SELECT opcnamespace::regnamespace::text FROM pg_opclass WHERE oid = indclass[i]), ',' ORDER BY i) AS schemas
      FROM pg_index, generate_series(0, indnkeyatts - 1) i, pg_attribute
      WHERE indrelid = c.oid AND indisprimary AND attrelid = c.oid AND attnum = indkey[i]) k,
    LATERAL (WITH RECURSIVE used (type_id) AS (SELECT unnest(k.type_ids) UNION SELECT inner_id FROM used, ${TYPE},
          unnest(ARRAY[typbasetype, typelem] || ARRAY(SELECT atttypid FROM pg_attribute WHERE attrelid = typrelid)
            || ARRAY(SELECT rngsubtype FROM pg_range WHERE y.oid IN (rngtypid, rngmultitypid))) inner_id)
      SELECT array_agg(concat(v.oid, ' ', enumlabel) ORDER BY v.oid) AS labels
      FROM used, LATERAL (SELECT oid, enumlabel FROM pg_enum WHERE enumtypid = type_id OFFSET 0) v) e,
    LATERAL (SELECT array_agg(attname) FILTER (WHERE attgenerated = '') AS names,
        array_agg(attname) FILTER (WHERE attgenerated <> '') AS generated,
        json_agg(json_build_object('number', attnum, 'name', attname, 'typeOid', atttypid::int8, 'typeModifier', atttypmod,
          'isGenerated', attgenerated <> '', 'isPublished', ${IS_PUBLISHED}) ORDER BY attnum) AS columns
      FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped) a
    WHERE ${oid === undefined ? 'true' : `c.oid = ${oid}`}`);
  const problems = tables.flatMap(({ name, problem }) => (problem === null ? [] : `The table ${name} ${problem}`));
  if (problems.length > 0) throw new Error(problems.join(' '));
  return tables.map((table) => withExcluded(table, settings));
}

function withExcluded(table: Table, { excludeColumns = {} }: Settings): Table {
  const excluded = Object.hasOwn(excludeColumns, table.name) ? excludeColumns[table.name]! : [];
  checkExcluded(table, excluded);
  return { ...table, columns: table.columns.map((each) => ({ ...each, isExcluded: excluded.includes(each.name) })) };
}
