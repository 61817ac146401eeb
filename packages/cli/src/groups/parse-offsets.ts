import type { NewGroupOffset } from '@moldau/client';
import { CommandFailure } from '../command-failure.ts';

/** Headings of the column that has the offset, the first one that is there: a plan says where a group was, too. */
const OFFSET_COLUMNS = ['new-offset', 'after', 'current-offset', 'offset'];
/** Without a heading, as Kafka's `--export` writes it; for several groups the group stands in front. */
const COLUMNS = ['topic', 'partition', 'offset'];
/** What `reset-offsets` prints below its table. */
const LAST_REMARK = /^(?:nothing was changed;|\d+ offsets set$)/;

interface Row {
  readonly line: number;
  readonly cells: readonly string[];
  readonly separator: string | RegExp;
}

/**
 * Offsets of a group from a file: the CSV of Kafka's `--export`, also through a spreadsheet; the tables of `describe` and
 * `reset-offsets`, Kafka's and ours; or what these print with `--json`. Throws a CommandFailure that names the line.
 */
export function parseOffsets(file: string, text: string, group: string): NewGroupOffset[] {
  const wrong = (what: string) => new CommandFailure('refused', `${file}: ${what}`);
  const offsets = /^\s*[{[]/.test(text) ? offsetsInJson(text, wrong) : offsetsInRows(text, group, wrong);
  if (offsets.length === 0) throw wrong(`it has no offsets of group '${group}'`);
  const seen = new Set<string>();
  for (const { topic, partition } of offsets) {
    const name = `${topic}-${partition}`;
    if (seen.has(name)) throw wrong(`${name} is there twice`);
    seen.add(name);
  }
  return offsets;
}

type Wrong = (what: string) => CommandFailure;

function offsetsInJson(text: string, wrong: Wrong): NewGroupOffset[] {
  let read: { readonly partitions?: unknown } | null;
  try {
    read = JSON.parse(text);
  } catch (error) {
    throw wrong(`it is no JSON: ${(error as Error).message.replace(/\s+/g, ' ')}`);
  }
  const entries = Array.isArray(read) ? read : read?.partitions;
  if (!Array.isArray(entries)) throw wrong('it has no list of partitions');
  return entries.flatMap((entry: unknown, index) => {
    const { topic, partition, currentOffset, offset = currentOffset } = (entry ?? {}) as Record<string, unknown>;
    if (offset === null) return []; // nothing was committed there
    if (typeof topic !== 'string' || !isCount(partition) || !isCount(offset))
      throw wrong(`entry ${index + 1} is not { "topic": "web", "partition": 0, "offset": 42 }`);
    return { topic, partition, offset };
  });
}

function offsetsInRows(text: string, group: string, wrong: Wrong): NewGroupOffset[] {
  const rows = rowsOf(text);
  const begin = rows.findIndex(isHeading);
  const headings = rows[begin]?.cells.map((cell) => cell.toLowerCase());
  const width = rows[0]?.cells.length ?? 0;
  const columns = headings ?? (width > COLUMNS.length ? ['group', ...COLUMNS] : COLUMNS);
  const at = (name: string) => columns.indexOf(name);
  const offsetAt = at(OFFSET_COLUMNS.find((name) => at(name) >= 0) ?? '');
  if (offsetAt < 0) throw wrong(`no column is called offset, only ${columns.join(', ')}`);
  return rows.slice(begin + 1).flatMap((row) => {
    const { line, cells } = row;
    if (isHeading(row) || (at('group') >= 0 && cells[at('group')] !== group)) return [];
    if (offsetAt === columns.length - 1 && /^\d+$/.test(cells[offsetAt + 1] ?? ''))
      throw wrong(`line ${line} has a number behind its offset; write 1000, not 1,000`);
    const [topic = '', partition = '', offset = ''] = [at('topic'), at('partition'), offsetAt].map((i) => cells[i]);
    if (offset === '-') return []; // nothing was committed there
    if (topic === '' || !/^\d+$/.test(partition) || !/^\d+$/.test(offset) || !isCount(Number(offset)))
      throw wrong(`line ${line} is not web,0,42 for topic, partition and offset`);
    return { topic, partition: Number(partition), offset: Number(offset) };
  });
}

/** Lines in cells. Below a heading they are divided as it is. A line of one cell is a title or a remark. */
function rowsOf(text: string): Row[] {
  let heading: Row | undefined;
  return text.split(/\r\n|\r|\n/).flatMap((raw, index) => {
    const own = rowOf(index + 1, raw);
    if (own.cells.filter((cell) => cell !== '').length < 2 || LAST_REMARK.test(raw.trim())) return [];
    if (isHeading(own)) heading = own;
    return heading === undefined ? own : rowOf(own.line, raw, heading.separator);
  });
}

/** Without the empty cells that a spreadsheet leaves at the end. */
function rowOf(line: number, raw: string, given?: Row['separator']): Row {
  const text = raw.trim();
  const separator = given ?? /[;\t]/.exec(text)?.[0] ?? (text.includes(',') ? ',' : /\s+/);
  const cells = text.split(separator).map((cell) => cell.trim().replace(/^(["'])(.*)\1$/, '$2'));
  return { line, separator, cells: cells.slice(0, cells.findLastIndex((cell) => cell !== '') + 1) };
}

function isHeading({ cells }: Row): boolean {
  const words = cells.map((cell) => cell.toLowerCase());
  return words.includes('topic') && words.includes('partition');
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && Number(value) >= 0;
}
