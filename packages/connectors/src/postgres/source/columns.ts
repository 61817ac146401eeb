// The source removes columns itself, because a publication's column list can make PostgreSQL reject updates. The stream
// has only the names that columns had at the time of a change, and does not mark generated columns.
import type { Column, Relation, RowChange, Tuple } from './pgoutput.ts';
import {
  findTable,
  type OmittedColumn,
  parseLsn,
  REBUILD,
  type TableIdentity,
  type TablePosition,
} from './position.ts';

export interface CatalogColumn {
  /** As in `pg_attribute.attnum`. A renamed column keeps it, and no later column gets it. */
  readonly number: number;
  readonly name: string;
  readonly typeOid: number;
  /** As in `pg_attribute.atttypmod`. */
  readonly typeModifier: number;
  readonly isGenerated: boolean;
  readonly isExcluded: boolean;
  /** Whether the stream contains it. */
  readonly isPublished: boolean;
}

/** A table's columns at one reading of the catalog. */
export interface TableColumns extends TableIdentity {
  readonly columns: readonly CatalogColumn[];
  readonly key: readonly string[];
  /** Every change that has other columns because of an earlier ALTER TABLE commits before this LSN. */
  readonly readAt: string;
}

export function checkExcluded(table: TableColumns, excluded: readonly string[]): void {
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

/**
 * Removes the excluded and the generated columns from the changes of the stream. If a table has excluded columns, its
 * changes keep only the columns that are identified as others.
 */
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
    const describe = (columns: readonly Pick<Column, 'name' | 'typeOid' | 'typeModifier'>[]) =>
      JSON.stringify(columns.map(({ name, typeOid, typeModifier }) => [name, typeOid, typeModifier]));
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
    const hasExcluded = omitted.some(({ isGenerated }) => !isGenerated);
    const isKept = relation.columns.map(({ name }, index) => {
      if (omitted.some((column) => column.name === name)) return false;
      if (!hasExcluded || table.key.includes(name)) return true;
      const column = identify(table, name, index);
      if (column !== undefined && !column.isExcluded) return !column.isGenerated;
      this.#warn(
        `Some changes of ${table.name} lack its former column ${JSON.stringify(name)}, which may be an excluded column under another name. If the copies need its values: ${REBUILD}`,
      );
      return false;
    });
    const columns = relation.columns.filter((_, index) => isKept[index]);
    const [until] = omitted.flatMap(({ until }) => (until ? parseLsn(until) : [])).sort((a, b) => Number(a - b));
    return { relation: isKept.includes(false) ? { ...relation, columns } : relation, isKept, until };
  }
}

/**
 * Returns the catalog's column that a change has at this index. The stream lists columns in the order of their numbers,
 * so the index identifies a column unless an earlier one was dropped. Then its name must match too.
 */
function identify({ columns }: TableColumns, name: string, index: number): CatalogColumn | undefined {
  return columns
    .filter(({ isPublished }) => isPublished)
    .find((column, earlier) => {
      const dropped = column.number - 1 - columns.indexOf(column);
      return index >= earlier && index <= earlier + dropped && (dropped === 0 || column.name === name);
    });
}
