import { type Codec, json, type StandardSchema } from '@moldau/client';
import { andThen } from '@moldau/client/internal';
import { PartialRows } from './partial-row.ts';

/** Where a change comes from, with Debezium's field names. */
export interface ChangeSource {
  /** The kind of database. */
  readonly connector: 'postgresql';
  /** The connector's name. */
  readonly name: string;
  /** The time of the commit or of the snapshot. */
  readonly ts_ms: number;
  /** Whether a snapshot has read the row. */
  readonly snapshot: 'true' | 'false';
  /** The database's name. */
  readonly db: string;
  /** The table's schema. */
  readonly schema: string;
  /** The table's name at the time of the change. */
  readonly table: string;
  /** It is null in a snapshot. */
  readonly txId: number | null;
  /** Several changes may have the same LSN. */
  readonly lsn: number;
}

/**
 * A row that was created (`c`), read by a snapshot (`r`), updated (`u`) or deleted (`d`). Without REPLICA IDENTITY
 * FULL, `before` is null, or the key for a delete. `unchanged` lists the large values that `after` omits. With
 * `isSnapshotPending`, the row's `r` record follows, unless the row is deleted first. An `r` record is never older than
 * the records before it.
 *
 * Keys list their columns in the order of the primary key, so write the key of a lookup in that order.
 */
export type Change<Row, Input = Row> = {
  /**
   * The old row under REPLICA IDENTITY FULL. Otherwise, only a delete has it, and only the primary key. The schema is not
   * applied to it.
   */
  readonly before: Partial<Input> | null;
  readonly source: ChangeSource;
  /** When the source read the change. */
  readonly ts_ms: number;
} & (
  | { readonly op: 'c' | 'r' | 'u'; readonly after: Row; readonly unchanged?: undefined }
  | {
      readonly op: 'u';
      readonly after: Partial<Row>;
      readonly unchanged: readonly string[];
      readonly isSnapshotPending?: true;
    }
  | { readonly op: 'd'; readonly after: null; readonly unchanged?: undefined }
);

/**
 * Returns the codec of a captured table's values. Wrap it in `nullable`, because a tombstone follows each delete.
 *
 * @param row Validates and transforms `after`. A plain object schema of zod, valibot or ArkType skips the columns in
 *   `unchanged`. Any other schema that reads such a column must accept its absence, return the other columns as they are,
 *   and not transform the whole row, or the record cannot be decoded. Only the transformations of these three libraries
 *   are recognized. Other code, such as a refinement that changes the row, can pass on a column that it would have
 *   changed if it had seen the omitted one.
 */
export function change<Row = Record<string, unknown>, Input = Row>(
  row?: StandardSchema<Input, Row>,
): Codec<Change<Row, Input>, Change<Input>> {
  json(row); // It rejects anything but a schema.
  const partial = row && new PartialRows(row);
  type Validate = StandardSchema<Change<Input>, Change<Row, Input>>['~standard']['validate'];
  const codecOf = (ofPartial: PartialRows['parse']): Codec<Change<Row, Input>, Change<Input>> => {
    const validate: Validate = (given) => {
      const value = Object(given) as Change<Row, Input>;
      if (!['c', 'r', 'u', 'd'].includes(value.op))
        return { issues: [{ path: ['op'], message: 'expected c, r, u or d' }] };
      if (row === undefined || value.op === 'd') return { value };
      const { after, unchanged } = value;
      return andThen(unchanged ? ofPartial(Object(after), unchanged) : row['~standard'].validate(after), (result) =>
        result.issues === undefined
          ? { value: { ...value, after: result.value } as Change<Row, Input> }
          : { issues: Array.from(result.issues, ({ message, path = [] }) => ({ message, path: ['after', ...path] })) },
      );
    };
    return json({ '~standard': { version: 1, validate } });
  };
  // A producer writes its input, so it needs no output.
  const { encode } = codecOf((after, unchanged) => partial!.check(after, unchanged));
  return Object.assign(
    codecOf((after, unchanged) => partial!.parse(after, unchanged)),
    { encode },
  );
}
