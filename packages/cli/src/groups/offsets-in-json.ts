import { findJson } from '@moldau/operations';
import { Column, lettersOf, type OffsetRow, type OffsetsFile, wholeNumberIn } from './offset-rows.ts';

/** Whether a line of the text begins with JSON. */
export function hasJson(text: string): boolean {
  return /^\s*(?:\{|\[\s*\])/.test(text) || /^[ \t]*(?:\[\s*)?\{\s*["\u201c\u201e]/m.test(text);
}

/** Reads what `groups describe` and `reset-offsets` print with `--json`, once or several times, or a list of partitions. */
export function offsetsInJson(text: string, file: OffsetsFile): OffsetRow[] {
  const documents = findJson(text, file.fail).map(({ value }) => value);
  let count = 0;
  return documents.flatMap((document) => {
    const entries = Array.isArray(document) ? document : fieldOf(document, /^partitions$/);
    if (!Array.isArray(entries)) throw file.fail('it has no list of partitions');
    const group = Array.isArray(document) ? undefined : fieldOf(document, Column.group);
    return entries.flatMap((entry) => rowOf(entry, group, ++count, file) ?? []);
  });
}

function rowOf(entry: unknown, outerGroup: unknown, position: number, file: OffsetsFile): OffsetRow | undefined {
  const given = [Column.newOffset, Column.offset, Column.currentOffset]
    .map((column) => fieldOf(entry, column))
    .find((value) => value !== undefined);
  if (given === null) return undefined; // nothing was committed there
  const topic = fieldOf(entry, Column.topic);
  const [partition, offset] = [fieldOf(entry, Column.partition), given].map(numberOf);
  if (typeof topic !== 'string' || partition === undefined || offset === undefined)
    throw file.fail(`entry ${position} does not have the form { "topic": "web", "partition": 0, "offset": 42 }`);
  const group = fieldOf(entry, Column.group) ?? outerGroup;
  return { group: String(group ?? '') || undefined, topic, partition, offset };
}

function fieldOf(object: unknown, column: RegExp): unknown {
  return Object.entries(object ?? {}).find(([name]) => column.test(lettersOf(name)))?.[1];
}

/** Also accepts a string, which is how tools without 64-bit integers write offsets. */
function numberOf(value: unknown): number | undefined {
  const number = typeof value === 'string' ? wholeNumberIn(value) : value;
  return Number.isSafeInteger(number) && Number(number) >= 0 ? Number(number) : undefined;
}
