import { table } from '../report.ts';
import { replaceMarked } from './marked-part.ts';
import { publishedRows } from './published.ts';
import { isLimit, type Row, rangesOverlap, timesBetter } from './row.ts';
import { againstFlushingKafka, formatNumber, LEVEL, warningsOf } from './tables.ts';

const ROWS_MAX = 6;
/** Up to this many rows show the workloads in which Moldau is furthest behind. */
const BEHIND_MAX = 2;
/** These fill the other rows, in this order. */
const SHOWN = [
  ['services-three-consumers', 'throughput'],
  ['services-groups', 'CPU per record'],
  ['failover-leader', 'longest gap'],
  ['startup', 'first acknowledgement'],
  ['requests-small', 'All kinds, geometric mean'],
  ['three-nodes', 'CPU per record'],
] as const;

const PAGE = 'docs/reference/benchmarks.md';

/** Replaces the marked part of the README with a few results, and a count of all. */
export function writeReadme(readme: string, measured: readonly Row[]): void {
  const rows = publishedRows(measured).filter((row) => !isLimit(row));
  const level = rows.filter(rangesOverlap);
  const behind = rows.filter((row) => !rangesOverlap(row) && timesBetter(row) < 1);
  const byWorkload = Map.groupBy(
    behind.toSorted((a, b) => timesBetter(a) - timesBetter(b)),
    ({ id }) => id,
  );
  const worst = [...byWorkload.values()].map(([row]) => row!).slice(0, BEHIND_MAX);
  const chosen = SHOWN.flatMap(([id, metric]) => rows.filter((row) => row.id === id && row.metric === metric));
  const shown = [...chosen.filter((row) => !worst.includes(row)).slice(0, ROWS_MAX - worst.length), ...worst];
  const cells = shown.map((row) => [
    `${row.what}${warningsOf([row])}`,
    row.metric,
    `${formatNumber(row.moldau.median)} ${row.unit}`,
    ...comparison(row),
    ...comparison(againstFlushingKafka(row)),
  ]);
  const counts = `ahead of Kafka without flushes in ${rows.length - level.length - behind.length}, ${LEVEL} in ${level.length} and behind in ${behind.length}`;
  const parts = [
    table(['Workload', 'Metric', 'Moldau', 'Kafka', 'Moldau is', 'Kafka with flushes', 'Moldau is'], cells, 2),
    `Of all ${rows.length} [comparisons](${PAGE}#results), Moldau is ${counts}.\nTwo results are ${LEVEL} if the ranges of their runs overlap.\n`,
  ];
  replaceMarked(readme, parts.join('\n'));
}

function comparison(row: Row | undefined): string[] {
  if (row === undefined) return ['', ''];
  const times = timesBetter(row);
  const difference = times >= 1 ? `${times.toFixed(1)}× better` : `${(1 / times).toFixed(1)}× worse`;
  return [`${formatNumber(row.kafka.median)} ${row.unit}`, rangesOverlap(row) ? LEVEL : difference];
}
