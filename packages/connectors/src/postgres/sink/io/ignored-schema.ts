// Checks a schema in the options of a pool, such as Prisma's `?schema=`, which `pg` ignores.
import { invalidConfig } from '@moldau/core';
import { type ConnectionTarget, searchPathOf } from '../../source/connection-options.ts';
import { hiddenTable } from '../../source/io/resolved-names.ts';
import { parseTableName, type Queryable, quoteName } from '../../sql.ts';
import type { PostgresPool } from './transactions.ts';

const SET_PATH = 'add options=-c%20search_path%3DSCHEMA to the URL';

async function ignoredPath(db: Queryable, pool: PostgresPool): Promise<ConnectionTarget['searchPath']> {
  const options = Object(Object(pool).options);
  return searchPathOf(options, '') && searchPathOf(options, String((await db.query('SELECT user')).rows[0]!.user));
}

const selectIn = (db: Queryable) => async (query: string) => (await db.query(query)).rows;

/** Throws if the ignored schema has another table of this name. Returns a warning if the sink writes outside it. */
export async function checkSinkSchema(
  db: Queryable,
  pool: PostgresPool,
  name: string | undefined,
): Promise<string | undefined> {
  const { schema, table } = name === undefined ? {} : parseTableName(name);
  const path = schema === undefined ? await ignoredPath(db, pool) : undefined;
  if (path === undefined) return undefined;
  const ignores = `pg ignores \`${path.key}\` in \`pool\``;
  const meant = name && (await hiddenTable(selectIn(db), path.schemas, name));
  if (meant)
    throw invalidConfig(
      `${ignores}, so the table ${name} is not ${meant}`,
      `write ${meant} in the options and, if the sink has run before, call resetSink with to: 'earliest'; or name the schema of the other table`,
    );
  const { rows } = await db.query(
    `SELECT coalesce((SELECT nspname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
       WHERE c.oid = to_regclass($1)), current_schema()) AS used`,
    [table === undefined ? null : quoteName(table)],
  );
  const used = String(rows[0]!.used);
  if (path.schemas.includes(used)) return undefined;
  return name === undefined
    ? `${ignores}, and the statements of \`handle\` use the schema ${used} unless they name another one.`
    : `${ignores}, and the table ${name} is in the schema ${used}. Write its schema in the options.`;
}

/** Throws if the ignored schema has another table of offsets than the search path. */
export async function checkOffsetsSchema(db: Queryable, pool: PostgresPool): Promise<void> {
  const path = await ignoredPath(db, pool);
  const meant = path && (await hiddenTable(selectIn(db), path.schemas, 'moldau_offsets'));
  if (meant) throw invalidConfig(`pg ignores \`${path.key}\` in \`pool\`, so resetSink would miss ${meant}`, SET_PATH);
}
