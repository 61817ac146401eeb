import type { Settings } from './options.ts';

/** The stored position of a PostgreSQL source. Its property names are part of the data format. */
export interface Position {
  readonly version: 1;
  /** The server's system identifier, the database, the slot and the publication. */
  readonly origin: string;
  readonly timeline: number;
  /** The commit LSN within a transaction, and its end LSN afterward. It is null until the slot exists. */
  readonly lsn: string | null;
  /** The changes of that transaction that have been read, before any filter. */
  readonly count: number;
  readonly tables: readonly TablePosition[];
}

/** What must stay the same for a table's changes to be complete. */
export interface TableIdentity {
  /** The name in the options. */
  readonly name: string;
  readonly oid: number;
  /** The names, types and collations of the primary key's columns. */
  readonly keyDefinition: string;
  /** The versions of the catalog rows that publish the table. */
  readonly membership: string;
  /** A hash of the files of the table and its partitions, and of the transactions that have attached those. */
  readonly files: string;
}

export interface TablePosition extends TableIdentity {
  /** The outbox table has none. */
  readonly topic?: string | undefined;
  /** The source emits the transactions that commit at or after this LSN. */
  readonly since: string;
  /** It is null once the existing rows have been read. */
  readonly snapshot: { readonly rows: number; readonly lastKey: readonly string[] | null } | null;
  /** For an outbox table, the `pg_snapshot` at `since`. It separates the existing rows from those in the stream. */
  readonly backlog?: string;
}

export const START_AGAIN =
  'Call dropSource and start again. The new snapshot lacks the deletes and outbox messages in between.';
export const ADD_AGAIN = 'Start the source once without the table, and then add it again for a new snapshot.';

export function parseLsn(text: string): bigint {
  const [high, low] = text.split('/');
  return (BigInt(`0x${high}`) << 32n) + BigInt(`0x${low}`);
}

export function formatLsn(lsn: bigint): string {
  return `${(lsn >> 32n).toString(16)}/${(lsn & 0xffff_ffffn).toString(16)}`.toUpperCase();
}

/** A renamed table keeps its oid, and a table that is created again keeps its name. */
export function findTable<Table extends TableIdentity>(
  tables: readonly Table[],
  wanted: TableIdentity,
): Table | undefined {
  return tables.find(({ name }) => name === wanted.name) ?? tables.find(({ oid }) => oid === wanted.oid);
}

/** Returns the table's position under its current name. Throws if the stream may lack some of its changes. */
export function continued(stored: TablePosition, now: TableIdentity, warn: (message: string) => void): TablePosition {
  const { name, files } = now;
  if (stored.oid !== now.oid) throw new Error(`The table ${name} was replaced by another of that name. ${ADD_AGAIN}`);
  if (stored.keyDefinition !== now.keyDefinition)
    throw new Error(`The primary key of ${name} has changed. ${ADD_AGAIN}`);
  if (stored.membership !== now.membership)
    throw new Error(`The publication of ${name} was altered, so changes may be missing. ${ADD_AGAIN}`);
  if (stored.files === files) return { ...stored, name };
  // A rewrite renews the xmin by which the snapshot recognizes those rows.
  if (stored.backlog !== undefined && stored.snapshot !== null)
    throw new Error(
      `The outbox table ${name} was rewritten, or its partitions changed, before its existing rows were read. ${ADD_AGAIN} That repeats delivered rows, and loses unread ones that are already deleted.`,
    );
  const remedy = stored.topic === undefined ? '' : ` If rows have changed: ${ADD_AGAIN}`;
  warn(
    `The table ${name} was rewritten, or its partitions have changed. PostgreSQL reports no rows for such commands, nor while a table is unlogged or detached.${remedy}`,
  );
  return { ...stored, name, files };
}

export function originOf(system: string, database: string, { slot, publication }: Settings): string {
  return `system ${system}, database ${database}, slot ${slot}, publication ${publication}`;
}
