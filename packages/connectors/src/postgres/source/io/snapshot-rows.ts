// `pg` makes a string of each value in its socket's listener, where one that is too long would end the process. So
// PostgreSQL replaces such a value with null, and a last column of the result marks it.
import { quoteName } from '../../sql.ts';
import { LargeValue, TEXT_BYTES_MAX } from '../large-value.ts';
import type { Column, Tuple } from '../pgoutput.ts';
import type { TextRow } from './connection.ts';

/** Neither compression nor a binary form shrinks a text at the limit this far, so smaller values are not measured. */
const MEASURED_BYTES = 16 << 10;

export interface SnapshotColumn extends Column {
  /** Whether its type has a variable length, and it is not part of the key. */
  readonly mayBeLarge: boolean;
}

export function selectList(columns: readonly SnapshotColumn[]): string {
  const tests = columns.map((column) => (column.mayBeLarge ? isTooLarge(column) : 'false'));
  const values = columns.map(({ name, mayBeLarge }, at) =>
    mayBeLarge ? `CASE WHEN ${tests[at]} THEN NULL ELSE ${quoteName(name)} END` : quoteName(name),
  );
  return `${values}, CASE WHEN ${tests.join(' OR ')} THEN ARRAY[${tests}] END`;
}

function isTooLarge({ name, type }: Column): string {
  const sql = quoteName(name);
  const bytes =
    type === 'bytea' ? `2::int8 * octet_length(${sql}) + 2` : `octet_length(convert_to(${sql}::text, 'UTF8'))`;
  return `CASE WHEN pg_column_size(${sql}) > ${MEASURED_BYTES} THEN ${bytes} > ${TEXT_BYTES_MAX} ELSE false END`;
}

export function tupleOf(row: TextRow): Tuple {
  const values = row.slice(0, -1);
  const marks = row.at(-1)?.match(/[tf]/g);
  return marks ? values.map((text, at) => (marks[at] === 't' ? new LargeValue() : text)) : values;
}
