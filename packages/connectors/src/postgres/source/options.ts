import { hash } from 'node:crypto';
import type { OutgoingRecord, Topic } from '@moldau/client';
import { isTopic } from '@moldau/client/internal';
import { checkOptions, invalidConfig } from '@moldau/core';
import { checkFunction } from '@moldau/processing/runtime';

/**
 * Identifies the replication slot and the publication of a source. A default name that is long, or has characters
 * besides `a-z`, `0-9` and `_`, is simplified and gets a hash.
 */
export interface SlotOptions {
  /**
   * A `postgres://` URL or the configuration of a `pg` client, for one host and without a pooler. `pg` verifies the
   * certificate even with `sslmode=require`, so add `sslrootcert` for a private CA.
   */
  readonly connection: string | object;
  /** Defaults to `moldau_NAME`. */
  readonly slot?: string | undefined;
  /**
   * Defaults to `moldau_NAME`. The source alters or drops only a publication that it has created. Your own must name
   * the tables or be `FOR ALL TABLES`, with all operations, rows and columns.
   */
  readonly publication?: string | undefined;
}

/** Options for {@link postgresSource}. */
export interface PostgresSourceOptions extends SlotOptions {
  /**
   * The topic of each table, by its name in SQL, such as `shop."Order Items"`. A topic that is given by name receives
   * unchecked JSON. Each table adds about 200 bytes to every commit.
   */
  readonly tables?: Readonly<Record<string, string | Topic>> | undefined;
  /**
   * The columns that no record contains, by their table's name as in `tables`. Write exact names without quotes. Each
   * must exist, and be outside the primary key. PostgreSQL still sends them to the source.
   */
  readonly excludeColumns?: Readonly<Record<string, readonly string[]>> | undefined;
  /** The topics that outbox events may go to. */
  readonly outbox?: readonly (string | Topic)[] | undefined;
  /**
   * A table with a primary key, whose inserts are events for the topics `outbox.event.AGGREGATETYPE`, which `outbox`
   * must list. The source emits nothing until it has begun to read the existing rows.
   */
  readonly outboxTable?: string | undefined;
  /**
   * Whether the source reads the existing rows of a table that is new to it. Defaults to true. Turning it on later
   * takes no snapshot of a table that keeps its topic.
   */
  readonly snapshot?: boolean | undefined;
  /**
   * What the source does at a TRUNCATE. Defaults to `stop`. With `ignore`, the rows stay in the topic and its copies.
   */
  readonly truncate?: 'stop' | 'ignore' | undefined;
  /** Returns a record that replaces an invalid one, or undefined to stop. It may be called again after a failure. */
  readonly onInvalid?:
    | ((row: InvalidRow) => OutgoingRecord | undefined | Promise<OutgoingRecord | undefined>)
    | undefined;
  /** Called after each committed batch of a snapshot. */
  readonly onSnapshot?: ((progress: SnapshotProgress) => void) | undefined;
  /** Called when the source starts to read, and then every 5 seconds. */
  readonly onSlot?: ((status: SlotStatus) => void) | undefined;
}

/**
 * A change that is too large for its topic, that a codec rejects, or whose key has changed while a large value was
 * omitted. Its record lacks a value whose text has more than 512 MiB, which a `bytea` reaches at half that size.
 */
export interface InvalidRow {
  /** The table's name as in `tables`. */
  readonly table: string;
  /** The columns of the primary key. */
  readonly key: Readonly<Record<string, unknown>>;
  /** The position of the change in the WAL, such as `0/16B3748`. */
  readonly lsn: string;
  /** The rejected record. */
  readonly record: OutgoingRecord;
  /** Why it was rejected. */
  readonly error: Error;
}

/** The progress of one table's snapshot. */
export interface SnapshotProgress {
  /** The table's name as in the options. */
  readonly table: string;
  /** The committed rows, including those of earlier runs. */
  readonly rows: number;
  /** PostgreSQL's estimate, and at least `rows`. */
  readonly estimatedRows: number;
  /** Whether the whole table has been read. */
  readonly isDone: boolean;
}

/** The state of a replication slot. */
export interface SlotStatus {
  /** The slot's name. */
  readonly slot: string;
  /** The position that the source has confirmed, such as `0/16B3748`. */
  readonly confirmedLsn: string;
  /** The size of the WAL that the database keeps for the slot. */
  readonly retainedBytes: number;
}

export interface Settings extends PostgresSourceOptions {
  readonly slot: string;
  readonly publication: string;
  /** The comment that marks a publication as this connector's. */
  readonly mark: string;
}

export const MARK_PREFIX = 'Managed by the Moldau source ';
export const SLOT_OPTIONS = { connection: true, slot: true, publication: true } as const;
const SLOT_NAME = /^[a-z0-9_]{1,63}$/;

export function checkSourceOptions(options: PostgresSourceOptions): void {
  const callbacks = { onInvalid: true, onSnapshot: true, onSlot: true } as const;
  checkOptions(options, {
    ...SLOT_OPTIONS,
    ...callbacks,
    tables: true,
    excludeColumns: true,
    outbox: true,
    outboxTable: true,
    snapshot: true,
    truncate: true,
  });
  const { tables, outbox = [], outboxTable, snapshot = true, truncate = 'stop' } = options;
  const areTopics = (list: unknown) => Array.isArray(list) && list.every((to) => typeof to === 'string' || isTopic(to));
  if (!areTopics(outbox) || (outboxTable !== undefined && outbox.length === 0))
    throw invalidConfig('`outbox` is not a list of topics', "write outbox: ['outbox.event.order']");
  if (tables === undefined && outbox.length === 0)
    throw invalidConfig('the source has nothing to read', 'pass `tables`, `outbox` or both');
  if (tables !== undefined && (Symbol.iterator in Object(tables) || !areTopics(Object.values(tables))))
    throw invalidConfig('`tables` does not map tables to topics', "write tables: { 'public.orders': 'orders' }");
  for (const to of Object.values(tables ?? {}))
    if (isTopic(to) && !to.value.isNullable)
      throw invalidConfig(`the topic ${to.name} rejects tombstones`, 'write value: nullable(change(schema))');
  checkExcludeColumns(options);
  for (const name of Object.keys(callbacks) as (keyof typeof callbacks)[])
    if (options[name] !== undefined) checkFunction(options[name], `\`${name}\` of postgresSource()`);
  if (typeof snapshot !== 'boolean') throw invalidConfig(`snapshot=${snapshot}`, 'pass true or false');
  if (!['stop', 'ignore'].includes(truncate)) throw invalidConfig(`truncate=${truncate}`, "pass 'stop' or 'ignore'");
}

function checkExcludeColumns({ tables = {}, excludeColumns = {} }: PostgresSourceOptions): void {
  const areNames = (list: unknown) => Array.isArray(list) && list.every((name) => typeof name === 'string');
  const isObject =
    typeof excludeColumns === 'object' && excludeColumns !== null && !(Symbol.iterator in excludeColumns);
  if (!isObject || !Object.values(excludeColumns).every(areNames))
    throw invalidConfig(
      '`excludeColumns` does not map tables to lists of columns',
      "write excludeColumns: { users: ['password_hash'] }",
    );
  for (const name of Object.keys(excludeColumns))
    if (!Object.hasOwn(tables, name))
      throw invalidConfig(
        `\`excludeColumns\` names ${name}, which \`tables\` does not list`,
        'write the same name in both',
      );
}

export function settingsOf(name: string, options: PostgresSourceOptions): Settings {
  let byDefault = `moldau_${name}`;
  // The hash keeps names such as `a-b` and `a.b` apart.
  if (!SLOT_NAME.test(byDefault))
    byDefault = `${byDefault.toLowerCase().replace(/\W/g, '_').slice(0, 54)}_${hash('sha256', name).slice(0, 8)}`;
  const { slot = byDefault, publication = byDefault } = options;
  for (const [option, value] of Object.entries({ slot, publication }))
    if (typeof value !== 'string' || !SLOT_NAME.test(value))
      throw invalidConfig(`${option}=${value}`, 'use at most 63 lowercase letters, digits and underscores');
  return { ...options, slot, publication, mark: MARK_PREFIX + name };
}
