import { fitLine, type Spread, spread } from '../../kit/statistics.ts';
import { table } from '../report.ts';
import { FLUSHING_KAFKA, isKafka } from './cluster-pool.ts';
import { type Bound, boundStatus, type Row, rangesOverlap } from './row.ts';

/** Takes the place of a ratio if the ranges of the two results overlap. */
export const LEVEL = 'level';

const NUMBER = /\d+(?:\.\d+)?/g;
const STEAL_PERCENT_MAX = 3;
const STEAL_NOTE = `Steal time was above ${STEAL_PERCENT_MAX} %, so these wall-clock results are rough.`;

/** The terminal output: every metric with its bounds. */
export function terminalReport(rows: readonly Row[]): string {
  const cells = rows
    .flatMap((row) => [row, againstFlushingKafka(row) ?? []].flat())
    .map((row) => [
      row.id,
      row.metric,
      row.unit,
      row.kafka.median.toPrecision(3),
      row.moldau.median.toPrecision(3),
      (row.moldau.median / row.kafka.median).toFixed(2), // JSON does not keep an infinite ratio
      range(row.kafka),
      range(row.moldau),
      row.rival,
      ...boundCells(row),
    ]);
  const columns = ['id', 'metric', 'unit', 'kafka', 'moldau', 'ratio', 'kafka from-to', 'moldau from-to', 'rival'];
  return `${table([...columns, 'at least', 'aim', 'verdict'], cells)}\n${otherCheckoutTable(rows)}${footnotes(rows)}`;
}

/** The results of the checkout that ran beside Kafka, with an empty line after them. */
function otherCheckoutTable(rows: readonly Row[]): string {
  const cells = rows.flatMap(({ id, metric, unit, beside = {}, kafka, moldau }) =>
    Object.entries(beside)
      .filter(([name]) => !isKafka(name))
      .map(([name, other]) => {
        const ratios = [other.median / kafka.median, moldau.median / kafka.median, moldau.median / other.median];
        return [id, metric, unit, name, withRange(other), ...ratios.map((ratio) => ratio.toFixed(2))];
      }),
  );
  const columns = ['id', 'metric', 'unit', 'other', 'its result', 'other/kafka', 'moldau/kafka', 'moldau/other'];
  return cells.length === 0 ? '' : `${table(columns, cells)}\n`;
}

/** The same result compared with the Kafka that flushes, if that took part. */
export function againstFlushingKafka({ least: _, aim: __, againstFlushes, ...row }: Row): Row | undefined {
  const kafka = row.beside?.[FLUSHING_KAFKA];
  return kafka && { ...row, ...againstFlushes, rival: FLUSHING_KAFKA, kafka, ratio: row.moldau.median / kafka.median };
}

/** The published table. It shows no bounds, refers to `notes` by number, and names the warnings of each workload. */
export function resultsTable(rows: readonly Row[], notes: readonly string[]): string {
  const references = ({ id }: Row) => {
    const workload = rows.filter((row) => row.id === id);
    const own = workload.flatMap(notesOf);
    return `${notes.flatMap((note, index) => (own.includes(note) ? index + 1 : [])).join(', ')}${warningsOf(workload)}`;
  };
  const comparison = (row: Row | undefined) =>
    row === undefined ? ['', ''] : [withRange(row.kafka), rangesOverlap(row) ? LEVEL : formatNumber(row.ratio)];
  const cells = rows.map((row, index) => {
    const isFirst = rows[index - 1]?.id !== row.id;
    return [
      isFirst ? row.what : '',
      isFirst ? references(row).trim() : '',
      `${row.metric}, ${row.unit}`,
      withRange(row.moldau),
      ...comparison(row),
      ...comparison(againstFlushingKafka(row)),
    ];
  });
  return table(['Workload', 'Notes', 'Metric', 'Moldau', 'Kafka', 'Ratio', FLUSHING_KAFKA, 'Ratio'], cells, 3);
}

/** The table of the `growth-N` workloads: a column for each N, and the fitted line. */
export function growthTable(rows: readonly Row[]): string {
  const partitionsOf = ({ id }: Row) => Number(id.replace('growth-', ''));
  const sizes = [...new Set(rows.map(partitionsOf))];
  const cells = [...Map.groupBy(rows, ({ metric, unit }) => `${metric}, ${unit}`)].flatMap(([name, measured]) =>
    (['moldau', 'kafka'] as const).map((system) => {
      const at = (size: number) => measured.find((row) => partitionsOf(row) === size)?.[system];
      const line = measured.length > 1 && fitLine(measured.map((row) => [partitionsOf(row), row[system].median]));
      return [
        ...(system === 'moldau' ? [name, 'Moldau'] : ['', 'Kafka']),
        ...sizes.map(at).map((values) => (values === undefined ? '' : withRange(values))),
        ...(line ? [formatNumber(line.intercept), formatNumber(1000 * line.slope)] : ['', '']),
      ];
    }),
  );
  return table(['Partitions', 'System', ...sizes.map(formatNumber), 'Intercept', 'Per 1,000'], cells, 2);
}

/** The caveats of a published row: the stored notes, and a warning if much CPU time was stolen. */
export function notesOf({ notes, conditions }: Row): readonly string[] {
  return conditions.stealPercent > STEAL_PERCENT_MAX ? [...notes, STEAL_NOTE] : notes;
}

/** The warnings of some rows in parentheses, with a leading space. Returns an empty string if they have none. */
export function warningsOf(rows: readonly Row[]): string {
  const warnings = new Set(rows.flatMap(({ notes }) => notes.flatMap((note) => warningOf(note) ?? [])));
  return warnings.size === 0 ? '' : ` (**${[...warnings].join('; ')}**)`;
}

/** A note that begins with a bold sentence is a warning, which tables name next to the result. */
export function warningOf(note: string): string | undefined {
  return /^\*\*(.+?)\.\*\*/.exec(note)?.[1]?.replace(/^(?!Kafka|Moldau)./, (first) => first.toLowerCase());
}

/** States the command, the machine and its load in one paragraph per machine. Values that vary become ranges. */
export function describeConditions(rows: readonly Row[]): string {
  const all = rows.map(({ conditions, moldau }) => ({ ...conditions, count: moldau.runs.length }));
  const paragraphs = [...Map.groupBy(all, ({ machine }) => machine)].map(([machine, runs]) => {
    const options = mergeNumbers(
      runs.map((run) => `\`--runs\` ${run.count}, \`--seconds\` ${run.seconds} and \`--warm\` ${run.warmSeconds}`),
    );
    const workloads = [
      ...new Set(rows.filter((row) => row.conditions.machine === machine).map(({ id }) => `\`${id}\``)),
    ];
    const scope = runs.length === all.length ? '' : ` This applies to ${workloads.join(', ')}.`;
    const steal = spread(runs.map(({ stealPercent }) => stealPercent)).max.toFixed(1);
    return [
      `Measured by \`npm run bench:peers\` with ${options}: ${machine}.`,
      `Calibration before the runs: ${mergeNumbers(runs.map(({ calibration }) => calibration))}.`,
      `Steal time during a workload was at most ${steal} %.${scope}\n`,
    ].join('\n');
  });
  return paragraphs.join('\n');
}

/** Merges lines that differ only in their numbers: `load 1.1` and `load 6.1` become `load 1.1-6.1`. */
function mergeNumbers(lines: readonly string[]): string {
  const merged = [...Map.groupBy(lines, (line) => line.replace(NUMBER, '')).values()].map((alike) => {
    const numbers = alike.map((line) => [...(line.match(NUMBER) ?? [])]);
    let position = 0;
    return alike[0]!.replace(NUMBER, () => {
      const values = numbers.map((ofLine) => ofLine[position]!).sort((a, b) => Number(a) - Number(b));
      position++;
      return [...new Set([values[0], values.at(-1)])].join('-');
    });
  });
  return merged.join('; ');
}

/** Lists the notes and conditions for the terminal. Each item names its workloads. */
function footnotes(rows: readonly Row[]): string {
  const items = (textsOf: (row: Row) => readonly string[]) => {
    const entries = rows.flatMap((row) => textsOf(row).map((text) => ({ text, id: row.id })));
    return [...Map.groupBy(entries, ({ text }) => text)].map(
      ([text, where]) => `- ${[...new Set(where.map(({ id }) => id))].join(', ')}: ${text}\n`,
    );
  };
  const steal = spread(rows.map(({ conditions }) => conditions.stealPercent)).max;
  return [
    ...items(({ notes }) => notes),
    ...items(({ conditions: { seconds, warmSeconds, machine, calibration } }) => [
      `\`--seconds ${seconds} --warm ${warmSeconds}\` on ${machine}; ${calibration}.`,
    ]),
    `- Steal time during a workload was at most ${steal.toFixed(1)} %.\n`,
  ].join('');
}

function boundCells(row: Row): string[] {
  const describe = ({ ratio, below, alwaysBelow, above, withinSpread }: Bound = {}) =>
    [
      ...(ratio === undefined ? [] : [`${row.better === 'more' ? '≥' : '≤'} ${ratio}`]),
      ...(below === undefined ? [] : [`< ${formatNumber(below)} ${row.unit}`]),
      ...(alwaysBelow === undefined ? [] : [`always < ${formatNumber(alwaysBelow)} ${row.unit}`]),
      ...(above === undefined ? [] : [`> ${formatNumber(above)} ${row.unit}`]),
      ...(withinSpread ? ['within the spread'] : []),
    ].join(', ');
  return [describe(row.least), describe(row.aim), boundStatus(row) ?? ''];
}

export function withRange(values: Spread): string {
  return `${formatNumber(values.median)} (${range(values)})`;
}

function range({ min, max, runs }: Spread): string {
  return runs.length === 1 ? '1 run' : `${formatNumber(min)}-${formatNumber(max)}`;
}

export function formatNumber(value: number): string {
  return value.toLocaleString('en', { maximumSignificantDigits: 3 });
}
