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
  /** A hash of the partitions' files. */
  readonly partitions: string | null;
}

export interface TablePosition extends TableIdentity {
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
  const { name, partitions } = now;
  if (stored.oid !== now.oid) throw new Error(`The table ${name} was replaced by another of that name. ${ADD_AGAIN}`);
  if (stored.keyDefinition !== now.keyDefinition)
    throw new Error(`The primary key of ${name} has changed. ${ADD_AGAIN}`);
  if (stored.membership !== now.membership)
    throw new Error(`The publication of ${name} was altered, so changes may be missing. ${ADD_AGAIN}`);
  if (stored.partitions !== partitions)
    warn(
      `The partitions of ${name} have changed. PostgreSQL reports no rows for a partition that is attached, detached, dropped or truncated.`,
    );
  return { ...stored, name, partitions };
}
