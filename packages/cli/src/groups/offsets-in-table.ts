import { formatCell } from '../terminal/format-table.ts';
import { lettersOf, type OffsetRow, type OffsetsFile, wholeNumberIn } from './offset-rows.ts';
import { type Line, type Row, rowOf, rowsOf, SEPARATORS, type Separator, widthOf } from './table-cells.ts';
import { type Heading, headingOf } from './table-heading.ts';

/** The lines from one header row or title to the next. A file with the output of several commands has several. */
interface Section {
  readonly heading: Heading | undefined;
  /** The group named in the title that `groups describe` prints above its tables. */
  readonly group: string | undefined;
  readonly lines: Line[];
}

/** The positions of the columns, and how many there are. */
type Layout = Pick<Heading, 'group' | 'topic' | 'partition' | 'offsets'> & {
  readonly width: number;
  readonly isKafkaFormat: boolean;
};

/** The layouts of Kafka's `--export` for one group and for several. Neither has a header row. */
const ONE_GROUP: Layout = { group: -1, topic: 0, partition: 1, offsets: [2], width: 3, isKafkaFormat: true };
const SEVERAL_GROUPS: Layout = { group: 0, topic: 1, partition: 2, offsets: [3], width: 4, isKafkaFormat: true };

const TITLE = /^(.*\S) {2}[A-Z]\w+, [^,]*, coordinator -?\d+, \d+ members, lag \S+$/;
/** What `reset-offsets` prints below its table, and Excel's note of the separator. */
const REMARK = /^(?:nothing was changed;|\d+ offsets set$|"?sep=)/;
/**
 * Matches a line that was probably meant as a row: a name followed by two numbers, or a truncated one such as `web:0`.
 * A line with a date never matches, because it is probably a title.
 */
const RESEMBLES_ROW = /^(?!.*\d{4}-\d\d-\d\d)["']?[a-z_](?:.*\d[^\w.-]+\d|[\w.-]*[: ]\d+:?$)/i;
/** The separator of a file without a heading is the one that fits most of its first lines. */
const SAMPLED_LINES = 20;

/** Reads CSV with any common separator, and aligned tables. A line that resembles a row is never skipped. */
export function offsetsInTable(text: string, file: OffsetsFile): OffsetRow[] {
  const sections = sectionsOf(text, file.group);
  if (sections.some(({ heading }) => heading?.offsets.length))
    return sections.flatMap((section) =>
      section.heading?.offsets.length ? withHeading(section, file) : skipped(section, file),
    );
  const names = sections.find(({ heading }) => heading !== undefined)?.heading?.cells.filter(Boolean);
  if (names !== undefined) throw file.fail(`no column is called offset, only ${names.join(', ').toLowerCase()}`);
  return sections.flatMap((section) => withoutHeading(section, file));
}

function sectionsOf(text: string, group: string): Section[] {
  const lines = text.split(/\r\n|\r|\n/).flatMap((text, index) => {
    const isBlank = !/[\p{L}\d"]/u.test(text); // also the rule below a heading, and a spreadsheet's empty row
    return isBlank || REMARK.test(text.trim()) ? [] : { number: index + 1, text };
  });
  const sections: Section[] = [{ heading: undefined, group: undefined, lines: [] }];
  for (const [index, line] of lines.entries()) {
    const section = sections.at(-1)!;
    const title = TITLE.exec(line.text)?.[1];
    const heading = title === undefined ? headingOf(line, lines[index + 1]) : undefined;
    if (title !== undefined || heading !== undefined)
      sections.push({ heading, group: title ?? section.group, lines: [] });
    else if (!isComment(line.text.trim(), group, section.heading)) section.lines.push(line);
  }
  return sections;
}

/**
 * Whether a line is a `#` comment. It is a row instead if the `#` begins the group id or a cell of an unused column.
 */
function isComment(text: string, group: string, heading: Heading | undefined): boolean {
  if (!text.startsWith('#') || (group.startsWith('#') && text.startsWith(group))) return false;
  return (
    heading === undefined || !/^#\w/.test(text) || [heading.topic, heading.partition, ...heading.offsets].includes(0)
  );
}

/** Skips titles and unrelated tables. Throws if one of their lines looks like an offset row. */
function skipped({ heading, lines }: Section, file: OffsetsFile): [] {
  const row = lines.find(
    (line) => bareRowOf(line, ['\t', ';', ',', ':']) !== undefined && !/\d:\d\d:\d\d/.test(line.text),
  );
  if (row === undefined) return [];
  throw file.fail(
    heading === undefined
      ? `line ${row.number} has an offset, but is above the heading`
      : `no column on line ${heading.number} is called offset`,
  );
}

function withHeading(section: Section, file: OffsetsFile): OffsetRow[] {
  const heading = section.heading!;
  const isKafkaFormat = heading.cells[heading.group]?.toLowerCase() === 'group';
  const layout = { ...heading, width: widthOf(heading), isKafkaFormat };
  const rows = rowsOf(section.lines, heading.separator, file.fail).map((row) =>
    withWholeGroup(withoutIndent(row, heading), layout),
  );
  if (heading.unusedOffset !== undefined)
    file.warn(
      `column '${heading.cells[heading.offsets[0]!]}' is used, not '${heading.cells[heading.unusedOffset]}'; ` +
        "a column called 'new offset' takes precedence over both",
    );
  checkGroupColumn(rows, heading, file);
  return rows.flatMap((row) => (isProse(row, layout, file.group) ? [] : offsetIn(row, layout, section.group, file)));
}

/** Removes the empty leading cells of a tab-separated row that is also indented with tabs. */
function withoutIndent(row: Row, heading: Heading): Row {
  if (row.separator !== '\t' || heading.cells[0] === '' || widthOf(row) <= widthOf(heading)) return row;
  return { ...row, cells: row.cells.slice(row.cells.findIndex((cell) => cell !== '')) };
}

/** Rejoins a group id with spaces, which a space-aligned table splits into several cells at the start of the row. */
function withWholeGroup(row: Row, { group, partition, offsets, width }: Layout): Row {
  const { cells } = row;
  if (row.separator !== ' ' || group !== 0 || isNumber(cells[partition])) return row;
  for (let spaces = 1; spaces <= cells.length - width; spaces++)
    if (isNumber(cells[partition + spaces]) && /^(?:\d+|-)$/.test(cells[offsets[0]! + spaces]!))
      return { ...row, cells: [cells.slice(0, spaces + 1).join(' '), ...cells.slice(spaces + 1)] };
  return row;
}

/**
 * Throws if a column with an unrecognized name seems to hold group ids. Ignoring that column would apply the offsets of
 * all groups to this one.
 */
function checkGroupColumn(rows: readonly Row[], heading: Heading, { group, fail }: OffsetsFile): void {
  if (heading.group >= 0 || heading.cells.includes('reader')) return;
  for (const [column, name] of heading.cells.entries()) {
    if ([heading.topic, heading.partition].includes(column) || /^\d+$/.test(group)) continue;
    if (/client|member|^consumerid$/.test(lettersOf(name))) continue; // a client is often named after its group
    const values = new Set(rows.map(({ cells }) => cells[column] ?? '').filter((cell) => cell !== ''));
    if (values.has(group) && values.size > 1) throw fail(`column '${name}' seems to name groups; rename it to 'group'`);
  }
}

/** Whether a row is a title, a total or a message, such as Kafka's note that a group has no members. */
function isProse(row: Row, layout: Layout, group: string): boolean {
  const isTotal = layout.group >= 0 && row.cells[layout.topic] === '' && row.cells[layout.group] !== group;
  if (isTotal) return true;
  if (RESEMBLES_ROW.test(row.text.trim())) return false;
  if (row.cells.filter((cell) => cell !== '').length < 2) return true;
  const hasPartition = typeof wholeNumberIn(row.cells[layout.partition] ?? '') === 'number';
  return layout.group >= 0 && row.cells[layout.group] !== group && !hasPartition;
}

function withoutHeading({ lines, group }: Section, file: OffsetsFile): OffsetRow[] {
  const fitting = (separator: Separator) =>
    lines.slice(0, SAMPLED_LINES).filter((line) => bareRowOf(line, [separator]));
  const occurs = (separator: Separator) => lines.some(({ text }) => text.includes(separator));
  const [separator = ','] = SEPARATORS.filter(occurs).toSorted(
    (one, other) => fitting(other).length - fitting(one).length,
  );
  const rows = rowsOf(lines, separator, file.fail)
    .map((row) => (isBareRow(row) ? row : (bareRowOf(row, SEPARATORS, true) ?? row)))
    .filter((row) => !isProse(row, ONE_GROUP, file.group));
  const grouped = rows.find((row) => namesGroup(row) && widthOf(row) > ONE_GROUP.width);
  const bare = rows.find((row) => widthOf(row) === ONE_GROUP.width && isBareRow(row));
  if (grouped !== undefined && bare !== undefined && isBareRow(grouped))
    throw file.fail(`line ${bare.number} names no group, unlike line ${grouped.number}`);
  // If a topic name is numeric, only the group id distinguishes `billing,2026,0,5` from `web,0,1,500`.
  const hasGroups =
    bare === undefined &&
    (grouped !== undefined ||
      rows.some((row) => widthOf(row) > 3 && row.cells[0] === file.group && isNumber(row.cells[3])));
  return rows.flatMap((row) => offsetIn(row, hasGroups ? SEVERAL_GROUPS : ONE_GROUP, group, file));
}

/**
 * Parses a line as `[group,]topic,partition,offset`, with the first separator that fits. Returns undefined if none
 * does. `isStrict` also requires a valid offset.
 */
function bareRowOf(line: Line, separators: readonly Separator[], isStrict = false): Row | undefined {
  if (!/\d/.test(line.text)) return undefined;
  const rows = separators.map((separator) => rowOf(line, separator));
  return rows.find((row) => isBareRow(row) && (!isStrict || isNumber(row.cells[widthOf(row) - 1])));
}

function isBareRow(row: Row): boolean {
  const [topic = '', partition, offset] = row.cells.slice(namesGroup(row) ? 1 : 0);
  return /^[\w.-]+$/.test(topic.trim()) && isNumber(partition) && /^(?:\d|-?$)/.test(offset?.trim() ?? 'none');
}

function namesGroup({ cells }: Row): boolean {
  return !isNumber(cells[1]);
}

function isNumber(cell = ''): boolean {
  return typeof wholeNumberIn(cell) === 'number';
}

function offsetIn(row: Row, layout: Layout, titleGroup: string | undefined, file: OffsetsFile): OffsetRow[] {
  const { number, cells } = row;
  const malformed = (cause?: string) =>
    file.fail(
      `line ${number} is not a row of topic, partition and offset, such as web,0,42${cause ? `: ${cause}` : ''}`,
    );
  if (hasSplitNumber(row, layout))
    throw file.fail(`line ${number} has an extra number after its offset; write 1000, not 1,000`);
  const [topic, partitionCell, offsetCell] = [layout.topic, layout.partition, layout.offsets[0]!].map((at) =>
    cells[at]?.trim(),
  );
  if (offsetCell === '-') return []; // nothing was committed there
  if (!topic || partitionCell === undefined || offsetCell === undefined) throw malformed();
  const partition = wholeNumberIn(partitionCell);
  if (typeof partition === 'string') throw malformed(partition);
  const named = layout.group < 0 ? titleGroup : cells[layout.group];
  if (named === '') throw file.fail(`line ${number} names no group`);
  const group = named === formatCell(file.group) ? file.group : named;
  // The offset of another group is not used, so it need not be valid.
  if (group !== undefined && group !== file.group)
    return [{ group, topic, partition, offset: -1, isKafkaFormat: layout.isKafkaFormat }];
  if (layout.offsets.some((at) => cells[at]?.trim() !== offsetCell))
    throw file.fail(`line ${number} has different offsets in columns of the same name; keep one of them`);
  if (offsetCell === '') {
    file.warn(`line ${number} has no offset, so ${topic}-${partition} is not changed`);
    return [];
  }
  const offset = wholeNumberIn(offsetCell, row.separator === ',');
  if (typeof offset === 'string') throw malformed(offset);
  return [{ group, topic, partition, offset }];
}

/**
 * Whether a number such as an unquoted `1,500` was split into two cells. Extra cells of text, such as a note or a
 * client id with spaces, do not count.
 */
function hasSplitNumber(row: Row, { width, offsets }: Layout): boolean {
  if (widthOf(row) <= width) return false;
  const isDigits = (cell: string) => /^\d+$/.test(cell);
  const behind = row.cells.slice(offsets[0]! + 1);
  if (row.separator !== ' ') return behind.some(isDigits);
  return isDigits(behind[0]!) && row.cells.slice(width - 1, width + 1).every(isDigits);
}
