import { table } from '../report.ts';
import { isKafka } from './cluster-pool.ts';
import { advantage, boundStatus, isLimit, type Row, rangesOverlap } from './row.ts';
import { warningsOf, withRange } from './tables.ts';

/** The published rows that compare Moldau with Kafka. A fixed rate that Moldau keeps is not a comparison, nor is a limit. */
export function comparedWithKafka(rows: readonly Row[]): Row[] {
  const keepsRate = (row: Row) => row.least?.above !== undefined && boundStatus(row) !== 'missed';
  return rows.filter((row) => row.least !== undefined && isKafka(row.rival) && !keepsRate(row) && !isLimit(row));
}

export function isKafkaAhead(row: Row): boolean {
  return advantage(row, row.kafka.median, row.moldau.median) >= 1;
}

/** Lists the results in which Kafka's median is at least as good, and counts those in which only the ranges overlap. */
export function kafkaAheadList(rows: readonly Row[]): string {
  const compared = comparedWithKafka(rows);
  const ahead = compared
    .filter(isKafkaAhead)
    .map((row) => [
      `${row.what}${warningsOf([row])}`,
      `${row.metric}, ${row.unit}`,
      withRange(row.moldau),
      withRange(row.kafka),
    ]);
  const close = compared.filter((row) => !isKafkaAhead(row) && rangesOverlap(row)).length;
  const doubt = close === 0 ? '' : ` In ${close} more, the ranges of the runs overlap.`;
  return [
    `Kafka's median is as good as Moldau's or better in ${ahead.length} of ${compared.length} results.${doubt}\n`,
    ...(ahead.length === 0 ? [] : [table(['Workload', 'Metric', 'Moldau', 'Apache Kafka'], ahead, 2)]),
  ].join('\n');
}
