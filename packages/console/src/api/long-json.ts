import { slicerOf, type Time } from '../time-slicer.ts';
import { StreamedBody } from './streamed-body.ts';

export const JSON_TYPE = { 'content-type': 'application/json' } as const;

const ROWS_AT_ONCE = 250;
export const PAGE_ROWS = 20_000;

/** Yields the text of `JSON.stringify(value)` in chunks. Long top-level arrays are serialized in time slices. */
export async function* jsonInSlices(time: Time, value: object): AsyncGenerator<string, void> {
  const slicer = slicerOf(time);
  let text = '{';
  let comma = '';
  for (const [name, field] of Object.entries(value)) {
    if (field === undefined) continue;
    text += `${comma}${JSON.stringify(name)}:`;
    comma = ',';
    if (!Array.isArray(field) || field.length <= ROWS_AT_ONCE) text += JSON.stringify(field);
    else {
      for (let at = 0; at < field.length; at += ROWS_AT_ONCE) {
        if (slicer.isOver) await slicer.next();
        yield `${text}${at === 0 ? '[' : ','}${JSON.stringify(field.slice(at, at + ROWS_AT_ONCE)).slice(1, -1)}`;
        text = '';
      }
      text = ']';
    }
  }
  yield `${text}}`;
}

/** Builds a streamed JSON response for a value that may have thousands of rows. */
export function longJson(time: Time, value: object, headers: Readonly<Record<string, string>> = {}): StreamedBody {
  async function* line() {
    yield* jsonInSlices(time, value);
    yield '\n';
  }
  return new StreamedBody({ ...JSON_TYPE, ...headers }, line());
}

/** Returns the page of rows after the name `after`. The rows must be sorted by name. */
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
