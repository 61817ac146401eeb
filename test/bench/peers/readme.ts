import { table } from '../report.ts';
import { comparedWithKafka, isKafkaAhead } from './kafka-ahead.ts';
import { replaceMarked } from './marked-part.ts';
import type { Row } from './row.ts';
import { formatNumber, warningsOf } from './tables.ts';

/** The metrics that the README shows, by workload. */
type Selection = Readonly<Record<string, readonly string[]>>;

const FLAT_OUT = ['throughput', 'CPU per record'];
const FIXED_RATE = ['end-to-end p99', 'CPU per record'];

const PAGE_CACHE: Selection = {
  'everyday-waiting': FLAT_OUT,
  'everyday-lz4': FLAT_OUT,
  'everyday-partitions': FIXED_RATE,
  'large-batches-1kib': ['produce', 'consume'],
  'large-batches-replicated': ['produce', 'consume'],
  'failover-leader': ['longest gap'],
  startup: ['first acknowledgement', 'memory, shared pages once'],
};

const DEFAULTS: Selection = {
  'defaults-waiting': FLAT_OUT,
  'defaults-lz4': FLAT_OUT,
  'defaults-partitions': FIXED_RATE,
  'services-three-consumers': FLAT_OUT,
  'services-tls': FLAT_OUT,
  'services-groups': FIXED_RATE,
};

const PAGE = 'docs/reference/benchmarks.md';

/** Replaces the marked part of the README with its two comparisons. */
export function writeReadme(readme: string, rows: readonly Row[]): void {
  const compared = comparedWithKafka(rows);
  const parts = [
    '**Page cache against page cache.** Both acknowledge before they flush. Kafka is tuned, unless its defaults were measured and did better.\n',
    comparison(PAGE_CACHE, rows),
    "**With Moldau's defaults.** Moldau flushes each record to disk before it acknowledges it, and Kafka does not.\n",
    comparison(DEFAULTS, rows),
    `The [benchmarks](${PAGE}) have all workloads and their spread. In ${compared.filter(isKafkaAhead).length} of their ${compared.length} comparisons,\n[Kafka is as fast or faster](${PAGE}#where-kafka-is-as-fast-or-faster).\n`,
  ];
  replaceMarked(readme, parts.join('\n'));
}

function comparison(selection: Selection, rows: readonly Row[]): string {
  const cells = Object.entries(selection).flatMap(([id, metrics]) => {
    const shown = metrics.flatMap((metric) => rows.filter((row) => row.id === id && row.metric === metric));
    if (shown.length === 0) return [];
    const joined = (text: (row: Row) => string) => shown.map(text).join(' · ');
    const results = (['moldau', 'kafka'] as const).map((system) =>
      joined((row) => `${formatNumber(row[system].median)} ${row.unit}`),
    );
    return [[`${shown[0]!.what}${warningsOf(shown)}`, joined(({ metric }) => metric), ...results]];
  });
  if (cells.length === 0) return 'This comparison has no published results.\n';
  return table(['Workload', 'Metric', 'Moldau', 'Apache Kafka'], cells, 2);
}
