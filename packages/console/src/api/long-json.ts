import { type Time, turnsOf } from '../turns.ts';
import { Pieces } from './pieces.ts';

export const JSON_TYPE = { 'content-type': 'application/json' } as const;

const ROWS_AT_ONCE = 250;
export const PAGE_ROWS = 20_000;

/** The text of `JSON.stringify`, in pieces: the lists among the fields of `value` are written in slices. */
export async function* jsonInSlices(time: Time, value: object): AsyncGenerator<string, void> {
  const turns = turnsOf(time);
  let text = '{';
  let comma = '';
  for (const [name, field] of Object.entries(value)) {
    if (field === undefined) continue;
    text += `${comma}${JSON.stringify(name)}:`;
    comma = ',';
    if (!Array.isArray(field) || field.length <= ROWS_AT_ONCE) text += JSON.stringify(field);
    else {
      for (let at = 0; at < field.length; at += ROWS_AT_ONCE) {
        if (turns.isOver) await turns.next();
        yield `${text}${at === 0 ? '[' : ','}${JSON.stringify(field.slice(at, at + ROWS_AT_ONCE)).slice(1, -1)}`;
        text = '';
      }
      text = ']';
    }
  }
  yield `${text}}`;
}

/** An answer that may have thousands of rows. */
export function longJson(time: Time, value: object, headers: Readonly<Record<string, string>> = {}): Pieces {
  async function* line() {
    yield* jsonInSlices(time, value);
    yield '\n';
  }
  return new Pieces({ ...JSON_TYPE, ...headers }, line());
}

/** Of rows that are sorted by their name, those behind `after`. */
export function pageOf<Row>(
  rows: readonly Row[],
  nameOf: (row: Row) => string,
  after: string | undefined,
  limit = PAGE_ROWS,
): { readonly rows: readonly Row[]; readonly next: string | undefined } {
  const first = after === undefined ? 0 : rows.findIndex((row) => nameOf(row) > after);
  const page = first < 0 ? [] : rows.slice(first, first + limit);
  return { rows: page, next: first >= 0 && first + limit < rows.length ? nameOf(page.at(-1)!) : undefined };
}
