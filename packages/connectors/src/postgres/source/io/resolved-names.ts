// Checks and logs which database and which tables the options have selected.
import { invalidConfig } from '@moldau/core';
import type { SourceContext } from '../../../contract.ts';
import { parseTableName } from '../../sql.ts';
import type { Settings } from '../options.ts';
import { type Connection, literal } from './connection.ts';

/** Throws if a schema in `connection`, which `pg` ignores, has another table of one of these names. */
export async function checkSchemas(db: Connection, names: readonly string[]): Promise<void> {
  const { searchPath } = db.target;
  if (searchPath === undefined) return;
  const schemas = `ARRAY[${searchPath.schemas.map(literal)}]::name[]`;
  for (const name of names) {
    const { schema, table } = parseTableName(name);
    if (schema !== undefined) continue;
    const [meant] = await db.select<{ sql: string; isFound: boolean | null }>(`
      SELECT format('%I.%I', nspname, relname) AS sql, c.oid = to_regclass(quote_ident(relname)) AS "isFound"
      FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
      WHERE relname = ${literal(table)} AND nspname = ANY(${schemas})
      ORDER BY array_position(${schemas}, nspname) LIMIT 1`);
    if (meant !== undefined && !meant.isFound)
      throw invalidConfig(
        `pg ignores \`${searchPath.key}\` in \`connection\`, so the table ${name} is not ${meant.sql}`,
        `write ${meant.sql} in the options, or name the schema of the other table`,
      );
  }
}

export function reportNames(
  { db, context, settings }: { db: Connection; context: SourceContext<unknown>; settings: Settings },
  tables: readonly { name: string; schema: string; table: string }[],
): void {
  const { searchPath, warnings, ...server } = db.target;
  const { slot, publication } = settings;
  const names = tables.map(({ schema, table }) => `${schema}.${table}`);
  context.info?.({ ...server, slot, publication, tables: names }, 'the source reads from PostgreSQL');
  for (const warning of warnings) context.warn(warning);
  for (const { name, schema, table } of tables)
    if (searchPath?.schemas.includes(schema) === false && parseTableName(name).schema === undefined)
      context.warn(
        `pg ignores \`${searchPath.key}\` in \`connection\`, and the table ${name} is ${schema}.${table}. Write its schema in the options.`,
      );
}
