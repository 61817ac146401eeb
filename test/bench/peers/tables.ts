import { table } from '../report.ts';
import { fitLine, type Spread, spread } from '../statistics.ts';
import { type Bound, type Row, verdictOf } from './row.ts';

/** Every metric, for the terminal. */
export function allFigures(rows: readonly Row[]): string {
  const cells = rows.map((row) => [
    row.id,
    row.metric,
    row.unit,
    row.kafka.median.toPrecision(3),
    row.moldau.median.toPrecision(3),
    row.ratio.toFixed(2),
    range(row.kafka),
    range(row.moldau),
    row.rival,
    ...judged(row),
  ]);
  const columns = ['id', 'metric', 'unit', 'kafka', 'moldau', 'ratio', 'kafka from-to', 'moldau from-to', 'rival'];
  return `${table([...columns, 'at least', 'aim', 'verdict'], cells)}\n${footnotes(rows)}`;
}

/** For the manual. */
export function boundedFigures(rows: readonly Row[]): string {
  const cells = rows.map((row, index) => [
    rows[index - 1]?.id === row.id ? '' : `${row.id}: ${row.what}`,
    `${row.metric}, ${row.unit}`,
    withRange(row.moldau),
    withRange(row.kafka),
    row.rival,
    figure(row.ratio),
    ...judged(row),
  ]);
  return table(['workload', 'figure', 'Moldau', 'rival', 'who', 'ratio', 'at least', 'aim', 'verdict'], cells, 2);
}

/** Of the workloads `growth-N`: a column for each N, and the straight line through them. */
export function growthFigures(rows: readonly Row[]): string {
  const partitionsOf = ({ id }: Row) => Number(id.replace('growth-', ''));
  const sizes = [...new Set(rows.map(partitionsOf))];
  const cells = [...Map.groupBy(rows, ({ metric, unit }) => `${metric}, ${unit}`)].flatMap(([name, measured]) =>
    (['moldau', 'kafka'] as const).map((system) => {
      const at = (size: number) => measured.find((row) => partitionsOf(row) === size)?.[system];
      const line = measured.length > 1 && fitLine(measured.map((row) => [partitionsOf(row), row[system].median]));
      return [
        ...(system === 'moldau' ? [name, 'Moldau'] : ['', 'Kafka']),
        ...sizes.map(at).map((figures) => (figures === undefined ? '' : withRange(figures))),
        ...(line ? [figure(line.intercept), figure(1000 * line.slope)] : ['', '']),
      ];
    }),
  );
  return table(['partitions', '', ...sizes.map(figure), 'line at 0', 'for each 1,000'], cells, 2);
}

/** A list of what differs between the systems, and of how the rows were measured. Each item names its workloads. */
export function footnotes(rows: readonly Row[]): string {
  const items = (textsOf: (row: Row) => readonly string[]) => {
    const said = rows.flatMap((row) => textsOf(row).map((text) => ({ text, id: row.id })));
    return [...Map.groupBy(said, ({ text }) => text)].map(
      ([text, where]) => `- ${[...new Set(where.map(({ id }) => id))].join(', ')}: ${text}\n`,
    );
  };
  const steal = spread(rows.map(({ conditions }) => conditions.stealPercent)).max;
  return [
    ...items(({ notes }) => notes),
    ...items(({ conditions: { seconds, warmSeconds, machine, calibration } }) => [
      `\`--seconds ${seconds} --warm ${warmSeconds}\` on ${machine}; ${calibration}.`,
    ]),
    `- Other guests of the host took at most ${steal.toFixed(1)} % of the processor time of a row.\n`,
  ].join('');
}

function judged(row: Row): string[] {
  const said = ({ ratio, below }: Bound = {}) =>
    [
      ...(ratio === undefined ? [] : [`${row.better === 'more' ? '≥' : '≤'} ${ratio}`]),
      ...(below === undefined ? [] : [`< ${figure(below)} ${row.unit}`]),
    ].join(', ');
  return [said(row.least), said(row.aim), verdictOf(row) ?? ''];
}

function withRange(figures: Spread): string {
  return `${figure(figures.median)} (${range(figures)})`;
}

function range({ min, max, runs }: Spread): string {
  return runs.length === 1 ? '1 run' : `${figure(min)}-${figure(max)}`;
}

function figure(value: number): string {
  return value.toLocaleString('en', { maximumSignificantDigits: 3 });
}
