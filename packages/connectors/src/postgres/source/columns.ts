// The source removes columns itself, because a publication's column list can make PostgreSQL reject updates. The stream
// has only the names that columns had at the time of a change, and does not mark generated columns.
import type { Relation, RowChange, Tuple } from './pgoutput.ts';
import { findTable, type OmittedColumn, parseLsn, type TableIdentity, type TablePosition } from './position.ts';

export interface CatalogColumn {
  /** As in `pg_attribute.attnum`. A renamed column keeps it, and no later column gets it. */
  readonly number: number;
  readonly name: string;
  readonly typeOid: number;
  readonly isGenerated: boolean;
  readonly isExcluded: boolean;
  /** Whether the stream contains it. */
  readonly isPublished: boolean;
}

/** A table's columns at one reading of the catalog. */
export interface TableColumns extends TableIdentity {
  readonly columns: readonly CatalogColumn[];
  /** Every change that has other columns because of an earlier ALTER TABLE commits before this LSN. */
  readonly readAt: string;
}

export function checkExcluded(table: TableColumns & { key: readonly string[] }, excluded: readonly string[]): void {
  for (const column of excluded) {
    const name = JSON.stringify(column);
    if (!table.columns.some((each) => each.name === column))
      throw new Error(`The table ${table.name} has no column ${name}. Correct \`excludeColumns\`.`);
    if (table.key.includes(column))
      throw new Error(
        `The column ${name} is part of the primary key of ${table.name}, which every record needs. Remove it from \`excludeColumns\`.`,
      );
  }
}

/**
 * Adds the columns to remove from the changes behind `lsn`. A former name stays until the changes that have it are read.
 * Throws if an excluded column would be captured under a new name.
 */
export function withOmitted(stored: TablePosition, table: TableColumns, lsn: string | null): TablePosition {
  const { columns, readAt } = table;
  const former = (stored.omitted ?? []).flatMap((omitted): OmittedColumn[] => {
    if (omitted.until !== undefined) return parseLsn(omitted.until) > parseLsn(lsn ?? '0/0') ? [omitted] : [];
    const now = columns.find(({ number }) => number === omitted.number);
    if (now?.name === omitted.name) return [];
    if (omitted.isGenerated && columns.some(({ name }) => name === omitted.name)) return [];
    if (omitted.isGenerated || now === undefined || now.isExcluded) return [{ ...omitted, until: readAt }];
    throw new Error(
      `The excluded column ${JSON.stringify(omitted.name)} of ${table.name} was renamed to ${JSON.stringify(now.name)}. List that name in \`excludeColumns\`.`,
    );
  });
  const current = columns
    .filter(({ isExcluded, isGenerated, isPublished }) => isExcluded || (isGenerated && isPublished))
    .map(({ number, name, isExcluded }) => ({ number, name, ...(!isExcluded && { isGenerated: true as const }) }));
  const omitted = [...former, ...current];
  return { ...stored, omitted: omitted.length > 0 ? omitted : undefined };
}

interface Projection {
  /** The relation without the omitted columns. */
  readonly relation: Relation;
  readonly isKept: readonly boolean[];
  /** The commit LSN from which a former name no longer applies. */
  readonly until: bigint | undefined;
}

/** Removes the excluded and the generated columns from the changes of the stream. */
export class ColumnFilter {
  readonly #tables = new Map<number, TableColumns & { omitted: readonly OmittedColumn[] }>();
  readonly #projections = new WeakMap<Relation, Projection>();
  readonly #warn: (message: string) => void;

  constructor(warn: (message: string) => void) {
    this.#warn = warn;
  }

  update(tables: readonly TableColumns[], positions: readonly TablePosition[]): void {
    for (const table of tables)
      this.#tables.set(table.oid, { ...table, omitted: findTable(positions, table)!.omitted ?? [] });
  }

  /** Whether the catalog must be read again before the first change of this relation, whose table may have been altered. */
  needsUpdate(relation: Relation): boolean {
    if (this.#projections.has(relation)) return false;
    const table = this.#tables.get(relation.oid);
    if (table === undefined) return false;
    const describe = (columns: readonly { name: string; typeOid: number }[]) =>
      JSON.stringify(columns.map(({ name, typeOid }) => [name, typeOid]));
    const published = table.columns.filter(({ isPublished }) => isPublished);
    return table.omitted.length > 0 || describe(published) !== describe(relation.columns);
  }

  apply(change: RowChange, commitLsn: bigint): RowChange {
    let projection = this.#projections.get(change.relation);
    if (projection === undefined || (projection.until !== undefined && commitLsn >= projection.until)) {
      projection = this.#project(change.relation, commitLsn);
      this.#projections.set(change.relation, projection);
    }
    const { relation, isKept } = projection;
    if (relation === change.relation) return change;
    const keep = (tuple: Tuple | undefined) => tuple?.filter((_, index) => isKept[index]);
    return { ...change, relation, before: keep(change.before), after: keep(change.after) };
  }

  #project(relation: Relation, commitLsn: bigint): Projection {
    const table = this.#tables.get(relation.oid)!;
    const omitted = table.omitted.filter(({ until }) => until === undefined || commitLsn < parseLsn(until));
    const names = relation.columns.map(({ name }) => name);
    const hidden = new Set(omitted.map(({ name }) => name));
    const accounted = new Set([
      ...omitted.filter(({ name, isGenerated }) => isGenerated || names.includes(name)).map(({ number }) => number),
      ...table.columns.filter(({ isPublished }) => !isPublished).map(({ number }) => number),
    ]);
    // An excluded column that is missing was not yet added, was already dropped, or had a name that was never seen.
    if (omitted.some(({ number }) => !accounted.has(number)))
      for (const name of names) {
        if (hidden.has(name) || table.columns.some((column) => column.name === name)) continue;
        hidden.add(name);
        this.#warn(
          `Some changes of ${table.name} lack its former column ${JSON.stringify(name)}, which may be an excluded column under another name.`,
        );
      }
    const isKept = names.map((name) => !hidden.has(name));
    const columns = relation.columns.filter((_, index) => isKept[index]);
    const [until] = omitted.flatMap(({ until }) => (until ? parseLsn(until) : [])).sort((a, b) => Number(a - b));
    return { relation: isKept.includes(false) ? { ...relation, columns } : relation, isKept, until };
  }
}
