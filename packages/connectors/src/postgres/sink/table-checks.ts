import { codeOf, type Queryable, quoteName } from '../sql.ts';
import { isEnabled, type Table } from './table.ts';

/** A query for definitions that can make a copy differ. It returns their name, the SQL that removes them, and whether `skipTriggers` helps. */
type Check = readonly [find: string, problem: (name: string) => string];

/** Until the transaction ends, PostgreSQL skips triggers, rules and foreign keys, as it does for its own subscribers. */
export const SKIP_TRIGGERS = 'SET LOCAL session_replication_role = replica';

const qualified = (oid: string): string => `(pg_identify_object('pg_class'::regclass, ${oid}, 0)).identity`;
const NAME = `format('%I of %s', conname, ${qualified('conrelid')})`;
/** Several warnings may drop the same foreign key. */
const DROP = `format('ALTER TABLE %s DROP CONSTRAINT IF EXISTS %I', ${qualified('conrelid')}, conname)`;
/** Foreign keys prevent dropping the index that they refer to. CASCADE would not name them, and could drop views. */
const DROP_REFERENCES = `(SELECT coalesce(string_agg(${DROP} || '; ', ''), '') FROM pg_constraint
  WHERE contype = 'f' AND conparentid = 0 AND (conindid = indexrelid OR conindid IN (SELECT relid FROM pg_partition_tree(indexrelid))))`;
const PARTS = `WITH RECURSIVE parts (id) AS (SELECT $1::regclass::oid UNION SELECT inhrelid FROM parts
  JOIN pg_inherits ON inhparent = id JOIN pg_class ON oid = inhrelid AND relispartition)`;
/** `$2` is the sink's key. Without one, the sink only inserts. */
const UPSERTS = 'cardinality($2::name[]) > 0';
/** The bits of `tgtype` stand for a row trigger (1), and for inserts (4), deletes (8) and updates (16). */
const DEFINITIONS = `${PARTS},
  triggers AS (SELECT * FROM pg_trigger WHERE tgrelid IN (TABLE parts) AND ${isEnabled('tgenabled')}
    AND tgtype & CASE WHEN ${UPSERTS} THEN 28 ELSE 4 END <> 0 AND (tgtype & 1 = 1 OR tgrelid = $1::regclass)),
  foreign_keys (id) AS (SELECT oid FROM pg_constraint WHERE contype = 'f' AND oid IN (SELECT tgconstraint FROM triggers)
    UNION SELECT conparentid FROM foreign_keys JOIN pg_constraint ON oid = id),
  indexes AS (SELECT *, $2::name[] <@ ARRAY(SELECT attname FROM pg_attribute
      WHERE attrelid = indrelid AND attnum = ANY ((indkey::int2[])[:indnkeyatts - 1])) AS has_key
    FROM pg_index LEFT JOIN pg_constraint ON (conindid, conrelid) = (indexrelid, indrelid) AND contype <> 'f'
    WHERE ${UPSERTS} AND indrelid IN (TABLE parts) AND indexrelid NOT IN (SELECT inhrelid FROM pg_inherits))`;

const CHECKS: readonly Check[] = [
  [
    `SELECT format('%I of %s', tgname, ${qualified('tgrelid')}),
       format('ALTER TABLE %s DISABLE TRIGGER %I', ${qualified('tgrelid')}, tgname), tgenabled = 'O'
     FROM triggers WHERE tgparentid NOT IN (SELECT oid FROM triggers)
       AND NOT EXISTS (SELECT FROM pg_constraint WHERE oid = tgconstraint AND contype <> 't')`,
    (name) => `The trigger ${name} can change or prevent the sink's writes.`,
  ],
  [
    // A rule for updates (2) prevents ON CONFLICT even if it is disabled. The others are for inserts (3) and deletes (4).
    `SELECT format('%I of %s', rulename, ${qualified('ev_class')}),
       format('DROP RULE %I ON %s', rulename, ${qualified('ev_class')}), ev_enabled = 'O' AND ev_type <> '2'
     FROM pg_rewrite WHERE ev_class = $1::regclass AND (${UPSERTS} OR ev_type = '3')
       AND (ev_type = '2' OR ${isEnabled('ev_enabled')})`,
    (name) => `The rule ${name} can change or prevent the sink's writes.`,
  ],
  [
    `SELECT ${NAME}, ${DROP}, true FROM pg_constraint WHERE oid IN (TABLE foreign_keys) AND conparentid = 0`,
    (name) => `The foreign key ${name} can reject a change that arrives before another, or cascade it to other rows.`,
  ],
  [
    `SELECT ${qualified('$1::regclass')}, format('ALTER TABLE %s DISABLE ROW LEVEL SECURITY', ${qualified('$1::regclass')}), false
     WHERE ${UPSERTS} AND row_security_active($1::regclass)`,
    (name) => `The row-level security of ${name} can hide rows from the sink, unless its role has BYPASSRLS.`,
  ],
  [
    `SELECT ${qualified('indexrelid')}, ${DROP_REFERENCES} ||
       CASE WHEN conname IS NULL THEN 'DROP INDEX ' || ${qualified('indexrelid')} ELSE ${DROP} END, false
     FROM indexes WHERE NOT indisprimary AND (indisexclusion OR indisunique AND NOT has_key)`,
    (name) =>
      `The index ${name} can reject a value that moves between rows, because their changes have no common order.`,
  ],
  [
    `SELECT ${NAME}, ${DROP_REFERENCES} || ${DROP} ||
       format(', ADD PRIMARY KEY (%s)', (SELECT string_agg(quote_ident(name), ', ') FROM unnest($2::name[]) name)), false
     FROM indexes WHERE indisprimary AND has_key AND (indisexclusion OR NOT indimmediate)`,
    (name) => `The sink cannot upsert by the primary key ${name}, because it is deferrable or WITHOUT OVERLAPS.`,
  ],
  [
    `SELECT ${NAME}, ${DROP}, false FROM pg_constraint
     WHERE conrelid IN (TABLE parts) AND contype IN ('c', 'n') AND NOT convalidated AND coninhcount = 0`,
    (name) => `The constraint ${name} is NOT VALID, so it can reject old rows that a source still has.`,
  ],
  [
    `SELECT ${qualified('inhrelid')}, format('ALTER TABLE %s NO INHERIT %s', ${qualified('inhrelid')}, ${qualified('inhparent')}), false
     FROM pg_inherits WHERE ${UPSERTS} AND inhparent = $1::regclass AND inhrelid NOT IN (TABLE parts)`,
    (name) => `The table ${name} inherits from the sink's table, so updates and deletes also reach its rows.`,
  ],
];

const FIND_ALL = `${DEFINITIONS} ${CHECKS.map(
  ([find], index) => `SELECT ${index} AS index, * FROM (${find}) found (name, remedy, "isSkippable")`,
).join(' UNION ALL ')}`;

/** Rejects a table that is certain to lose rows, and returns a warning for each definition that can make a copy differ. */
export async function checkTable(
  db: Queryable,
  { sql, key }: Table,
  skipsTriggers: boolean | undefined,
): Promise<string[]> {
  await checkIsLogged(db, sql);
  const table = await db.query("SELECT FROM pg_class WHERE oid = $1::regclass AND relkind IN ('r', 'p')", [sql]);
  if (table.rowCount === 0) {
    // A view's writes may depend on its INSTEAD OF triggers.
    if (skipsTriggers) throw new Error(`${sql} is not a table, so \`skipTriggers\` could discard its rows.`);
    return [`${sql} is not a table, so the sink cannot check the triggers and constraints behind it.`];
  }
  if (skipsTriggers) await startSkipping(db);
  const { rows } = await db.query(FIND_ALL, [sql, key.map(({ name }) => name)]);
  return rows
    .filter(({ isSkippable }) => !isSkippable || skipsTriggers !== false)
    .map(({ index, name, remedy, isSkippable }) => {
      const advice = isSkippable
        ? 'If that is wanted, pass skipTriggers: false. For a copy, pass skipTriggers: true, or run:'
        : 'For a copy, run:';
      return `${CHECKS[Number(index)]![1](String(name))} ${advice}\n${remedy};`;
    });
}

/** A crash empties an unlogged table, and keeps the stored offset. */
async function checkIsLogged(db: Queryable, sql: string): Promise<void> {
  const { rows } = await db.query(
    `${PARTS} SELECT ${qualified('oid')} AS name FROM parts JOIN pg_class ON oid = id WHERE relkind = 'r' AND relpersistence <> 'p' LIMIT 1`,
    [sql],
  );
  if (rows.length > 0)
    throw new Error(
      `Table ${rows[0]!.name} is unlogged or temporary, so it would lose rows that the sink does not write again. ` +
        'If a crash has emptied it, also rebuild it from a new topic with a new snapshot. ' +
        `Calling resetSink with to: 'earliest' is enough only if the topic has every row with the current columns. Run:\nALTER TABLE ${rows[0]!.name} SET LOGGED;`,
    );
}

async function startSkipping(db: Queryable): Promise<void> {
  const { rows } = await db.query('SELECT current_user AS role');
  await db.query(SKIP_TRIGGERS).catch((cause: Error) => {
    if (codeOf(cause) !== '42501') throw cause;
    const grant = `GRANT SET ON PARAMETER session_replication_role TO ${quoteName(String(rows[0]!.role))};`;
    const need = 'needs a superuser or, from PostgreSQL 15 on, this privilege';
    throw new Error(`\`skipTriggers\` ${need}:\n${grant}`, { cause });
  });
}
