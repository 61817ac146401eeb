import { RetriableError } from '../errors.ts';

/** A client or a pool of the package `pg`. */
export interface Queryable {
  /** Runs a statement, with values for `$1`, `$2` and so on. */
  query(text: string, values?: unknown[]): Promise<{ rows: Record<string, unknown>[]; rowCount: number | null }>;
}

const NAME = String.raw`\s*((?:"[^"\0]*")+|[A-Za-z_\P{ASCII}][\w$\P{ASCII}]*)\s*`;
const TABLE_NAME = new RegExp(`^(?:${NAME}\\.)?${NAME}$`, 'u');

/** Reads `table` or `schema.table` as SQL does: a name keeps its case only in double quotes. */
export function parseTableName(text: string): { schema: string | undefined; table: string } {
  const [, schema, table] = TABLE_NAME.exec(text) ?? [];
  if (table === undefined)
    throw new TypeError(`'${text}' is not a table name. Write it as in SQL: public.orders or shop."Order Items".`);
  return { schema: schema && unquote(schema), table: unquote(table) };
}

function unquote(name: string): string {
  if (name.startsWith('"')) return name.slice(1, -1).replaceAll('""', '"');
  return name.replace(/[A-Z]/g, (letter) => letter.toLowerCase());
}

export function quoteName(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}

/** Returns the SQLSTATE of a database error, the code of a system error, or an empty string. */
export function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : '';
}

/**
 * Lost connections (08), a standby during a failover (25006), timeouts (25P03, 25P04), serialization failures and
 * deadlocks (40), exhausted resources (53), busy objects (55006, 55P03), and cancellations and shutdowns (57).
 */
const TEMPORARY_STATE = /^(?:080..|25006|25P0[34]|40001|40003|40P01|53[0-3]00|55006|55P03|57014|57P0[1235])$/;
const NETWORK_CODE = /^E(?:CONN\w+|PIPE|TIMEDOUT|HOST\w+|NET\w+|ADDRNOTAVAIL|AI_AGAIN|NOTFOUND)$/;
/** `pg` gives its own errors no code. A stopped server's Unix socket is a missing file. */
const LOST_CONNECTION =
  /^(?:Connection terminated|timeout (?:expired|exceeded when)|Query read timeout|connect ENOENT)|is not queryable$/;

/** Returns a {@link RetriableError} if the failure is temporary, and otherwise the error itself. */
export function classified(error: unknown): unknown {
  if (!(error instanceof Error) || error instanceof RetriableError) return error;
  const code = codeOf(error);
  // PgBouncer reports a busy pool or an unreachable server as a protocol violation, without PostgreSQL's `routine`.
  const isPoolerOutage =
    code === '08P01' &&
    !Object(error).routine &&
    !/authentication|no such|unsupported|required|not allowed/.test(error.message);
  if (
    !isPoolerOutage &&
    !TEMPORARY_STATE.test(code) &&
    !NETWORK_CODE.test(code) &&
    !LOST_CONNECTION.test(error.message)
  )
    return error;
  return new RetriableError(`A request to PostgreSQL failed: ${error.message || code}`, { cause: error });
}
