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
  for (const name of names) {
    const meant = await hiddenTable((query) => db.select(query), searchPath.schemas, name);
    if (meant !== undefined)
      throw invalidConfig(
        `pg ignores \`${searchPath.key}\` in \`connection\`, so the table ${name} is not ${meant}`,
        `write ${meant} in the options, or name the schema of the other table`,
      );
  }
}

/** Returns the table that the name has in these schemas, unless the name has a schema or resolves to that table. */
export async function hiddenTable(
  select: (query: string) => Promise<Record<string, unknown>[]>,
  searched: readonly string[],
  name: string,
): Promise<string | undefined> {
  const { schema, table } = parseTableName(name);
  if (schema !== undefined) return undefined;
  const schemas = `ARRAY[${searched.map(literal)}]::name[]`;
  const [meant] = await select(`
    SELECT format('%I.%I', nspname, relname) AS sql, (c.oid = to_regclass(quote_ident(relname)))::text AS found
    FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
    WHERE relname = ${literal(table)} AND nspname = ANY(${schemas})
    ORDER BY array_position(${schemas}, nspname) LIMIT 1`);
  return meant === undefined || meant.found === 'true' ? undefined : String(meant.sql);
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
