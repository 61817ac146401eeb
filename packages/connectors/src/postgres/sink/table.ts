import { type Queryable, quoteName } from '../sql.ts';
import { isJson, readTypes, type ValueType } from './value-types.ts';

export interface Column {
  readonly name: string;
  readonly sql: string;
  readonly type: string;
  readonly valueType: ValueType;
  readonly isAlwaysIdentity: boolean;
  readonly isGenerated: boolean;
  readonly isRequired: boolean;
}

/** A table's current columns, and the statements that write it. Their first parameter is a JSON array of rows. */
export class Table {
  readonly sql: string;
  readonly #columns: ReadonlyMap<string, Column>;
  readonly key: readonly Column[];
  readonly hasRowSecurity: boolean;
  /** The name under which a batch numbers its rows. No column has it. */
  readonly #rowNumber: string;

  static async read(db: Queryable, sql: string, key: readonly string[]): Promise<Table> {
    const { rows } = await db.query(
      `SELECT attname AS name, format_type(atttypid, atttypmod) AS type, attidentity = 'a' AS "isAlwaysIdentity",
         atttypid::text AS id, own.typoutput::text AS output,
         (attnotnull OR own.typnotnull) AND NOT atthasdef AND attidentity = '' AS "isRequired",
         attgenerated <> '' AS "isGenerated", row_security_active(attrelid) AS "hasRowSecurity"
       FROM pg_attribute JOIN pg_type own ON own.oid = atttypid
       WHERE attrelid = $1::regclass AND attnum > 0`,
      [sql],
    );
    const types = await readTypes(db, rows as { id: string; output: string }[]);
    const columns = rows.map(
      (row, index) => ({ ...row, sql: quoteName(String(row.name)), valueType: types[index] }) as Column,
    );
    return new Table(sql, columns, key, rows[0]?.hasRowSecurity === true);
  }

  private constructor(sql: string, columns: readonly Column[], key: readonly string[], hasRowSecurity: boolean) {
    this.sql = sql;
    this.#columns = new Map(columns.map((column) => [column.name, column]));
    this.key = key.map((name) => this.column(name));
    this.hasRowSecurity = hasRowSecurity;
    let rowNumber = 'moldau_row';
    for (let suffix = 1; this.#columns.has(rowNumber); suffix++) rowNumber = `moldau_row${suffix}`;
    this.#rowNumber = rowNumber;
  }

  column(name: string): Column {
    const column = this.#columns.get(name);
    if (column !== undefined) return column;
    throw new Error(`Table ${this.sql} has no column '${name}'. It has ${[...this.#columns.keys()].join(', ')}.`);
  }

  isWritable(name: string): boolean {
    return this.#columns.get(name)?.isGenerated === false;
  }

  lacksRequired(cells: object): boolean {
    return this.#columns.values().some(({ name, isRequired }) => isRequired && !Object.hasOwn(cells, name));
  }

  delete(): string {
    return `${this.#batchOf(this.key)} DELETE FROM ${this.sql} target USING moldau_batch WHERE ${this.#hasSameKey()}`;
  }

  /** Selects a row of the batch that the table lacks. */
  findMissing(): string {
    return `${this.#batchOf(this.key)} SELECT FROM moldau_batch WHERE NOT EXISTS (SELECT FROM ${this.sql} target WHERE ${this.#hasSameKey()}) LIMIT 1`;
  }

  /** Selects a row whose value in this column differs from that of the batch. */
  findDifferent(column: Column): string {
    return `${this.#find([...this.key, column])} AND target.${column.sql} IS DISTINCT FROM moldau_batch.${column.sql} LIMIT 1`;
  }

  /** Selects a row that a delete has left, unless a BEFORE DELETE row trigger or a rule may have kept it. `$2` is the table. */
  findUndeleted(): string {
    return `${this.#find(this.key)}
      AND NOT EXISTS (SELECT FROM pg_trigger WHERE tgrelid = target.tableoid AND tgtype & 11 = 11 AND ${isEnabled('tgenabled')})
      AND NOT EXISTS (SELECT FROM pg_rewrite WHERE ev_class = $2::regclass AND ev_type = '4' AND ${isEnabled('ev_enabled')}) LIMIT 1`;
  }

  upsert(columns: readonly Column[], mayInsert: boolean): string {
    const names = columns.map(({ sql }) => sql);
    const insert = `INSERT INTO ${this.sql} AS target (${names}) OVERRIDING SYSTEM VALUE SELECT ${names} FROM moldau_batch`;
    if (this.key.length === 0) return `${this.#batchOf(columns)} ${insert}`;
    const changed = columns.filter(({ isAlwaysIdentity }) => !isAlwaysIdentity);
    const set = (from: string) => `SET ${changed.map(({ sql }) => `${sql} = ${from}.${sql}`)}`;
    const action = changed.length === 0 ? 'NOTHING' : `UPDATE ${set('excluded')}`;
    const conflict = `ON CONFLICT (${this.key.map(({ sql }) => sql)}) DO ${action}`;
    if (columns.length === this.#columns.size) return `${this.#batchOf(columns)} ${insert} ${conflict}`;
    // An insert checks the constraints of omitted columns before it finds the conflict, so existing rows need an update.
    const matches = `moldau_batch WHERE ${this.#hasSameKey()}`;
    const update =
      changed.length === 0
        ? `SELECT ${this.#rowNumber} FROM ${this.sql} target, ${matches}`
        : `UPDATE ${this.sql} target ${set('moldau_batch')} FROM ${matches} RETURNING ${this.#rowNumber}`;
    if (!mayInsert) return `${this.#batchOf(columns)} ${update}`;
    return `${this.#batchOf(columns)}, moldau_updated AS (${update})
      ${insert} WHERE ${this.#rowNumber} NOT IN (TABLE moldau_updated) ${conflict}`;
  }

  /** Unlike a cast, `json_to_recordset` never truncates a value. JSON columns pass as text, so that a string is parsed. */
  #batchOf(columns: readonly Column[]): string {
    const given = columns.map(({ sql, type, valueType }) => `${sql} ${isJson(valueType) ? 'text' : type}`);
    return `WITH moldau_batch AS (SELECT ${columns.map(({ sql, type }) => `${sql}::${type}`)}, row_number() OVER () AS ${this.#rowNumber}
      FROM json_to_recordset($1) AS (${given}))`;
  }

  #find(columns: readonly Column[]): string {
    return `${this.#batchOf(columns)} SELECT FROM ${this.sql} target, moldau_batch WHERE ${this.#hasSameKey()}`;
  }

  #hasSameKey(): string {
    return this.key.map(({ sql }) => `target.${sql} = moldau_batch.${sql}`).join(' AND ');
  }
}

/** Returns the condition that a trigger or a rule fires in this transaction. `mode` is its `tgenabled` or `ev_enabled`. */
export function isEnabled(mode: string): string {
  return `${mode}::text IN ('A', CASE current_setting('session_replication_role') WHEN 'replica' THEN 'R' ELSE 'O' END)`;
}
