import { isKafka } from './cluster-pool.ts';
import { advantage, boundStatus, type Row } from './row.ts';
import { formatNumber, warningsOf } from './tables.ts';

/** The published rows that compare Moldau with Kafka. A fixed rate that Moldau keeps is not a comparison. */
export function comparedWithKafka(rows: readonly Row[]): Row[] {
  const keepsRate = (row: Row) => row.least?.above !== undefined && boundStatus(row) !== 'missed';
  return rows.filter((row) => row.least !== undefined && isKafka(row.rival) && !keepsRate(row));
}

export function isKafkaAhead(row: Row): boolean {
  return advantage(row, row.kafka.median, row.moldau.median) >= 1;
}

/** Lists the results in which Kafka's median is at least as good, and those in which only the ranges overlap. */
export function kafkaAheadList(rows: readonly Row[]): string {
  const compared = comparedWithKafka(rows);
  const ahead = compared.filter(isKafkaAhead).map((row) => {
    const [kafka, moldau] = [row.kafka, row.moldau].map(({ median }) => `${formatNumber(median)} ${row.unit}`);
    const doubt = rangesOverlap(row) ? ' The ranges of the runs overlap.' : '';
    return `- ${row.what}${warningsOf([row])}, ${row.metric}: Kafka has ${kafka}, and Moldau has ${moldau}.${doubt}\n`;
  });
  const close = Map.groupBy(
    compared.filter((row) => !isKafkaAhead(row) && rangesOverlap(row)),
    ({ what }) => what,
  );
  const closeItems = [...close].map(([what, of]) => `- ${what}: ${of.map(({ metric }) => metric).join(', ')}.\n`);
  return [
    `Kafka's median is as good as Moldau's or better in ${ahead.length} of ${compared.length} results.\n`,
    ...(ahead.length === 0 ? [] : [ahead.join('')]),
    ...(close.size === 0
      ? []
      : ["In these results Moldau's median is better, but the ranges of the runs overlap:\n", closeItems.join('')]),
  ].join('\n');
}

function rangesOverlap({ moldau, kafka }: Row): boolean {
  return moldau.min <= kafka.max && kafka.min <= moldau.max;
}
