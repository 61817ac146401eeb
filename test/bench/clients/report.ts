import { boundStatus, rangesOverlap } from '../peers/row.ts';
import { formatNumber, LEVEL, withRange } from '../peers/tables.ts';
import { table } from '../report.ts';
import { type ClientRow, METRICS } from './compare-clients.ts';

/** How many times each client's rate the SDK must reach on Apache Kafka. */
const RATE_TARGETS: Readonly<Record<string, number>> = {
  KafkaJS: 2,
  '@platformatic/kafka': 1.2,
  '@confluentinc/kafka-javascript': 1,
};
const P50_RATIO_MAX = 1.1;

/** `names` begins with the SDK. Each other client has its result, and the SDK's median divided by its median. */
export function clientTable(names: readonly string[], rows: readonly ClientRow[]): string {
  const cells = rows.map(({ workload, metric, results: [sdk, ...others] }, index) => [
    rows[index - 1]?.workload === workload ? '' : workload,
    metric,
    withRange(sdk!),
    ...others.flatMap((other) => {
      const overlaps = rangesOverlap({ moldau: sdk!, kafka: other });
      return [withRange(other), overlaps ? LEVEL : formatNumber(sdk!.median / other.median)];
    }),
  ]);
  return table(['Workload', 'Metric', names[0]!, ...names.slice(1).flatMap((name) => [name, 'Ratio'])], cells, 2);
}

/**
 * Describes each result in which the SDK misses its target. Against another version of itself, its median may be worse
 * by at most the wider of the two ranges.
 */
export function missedTargets(names: readonly string[], rows: readonly ClientRow[]): string[] {
  return rows.flatMap(({ workload, metric, results: [sdk, ...others] }) =>
    others.flatMap((other, index) => {
      const [name, ratio] = [names[index + 1]!, sdk!.median / other.median];
      const isRate = metric === METRICS.rate || metric === METRICS.ratePerCpu;
      const target = isRate ? RATE_TARGETS[name]! : metric === METRICS.p50 ? P50_RATIO_MAX : 1;
      const least = name in RATE_TARGETS ? { ratio: target } : ({ withinSpread: true } as const);
      const status = boundStatus({ least, better: isRate ? 'more' : 'less', ratio, moldau: sdk!, kafka: other });
      const wanted = 'ratio' in least ? `${isRate ? 'at least' : 'at most'} ${target}` : 'within the spread';
      return status === 'missed' ? `${workload}, ${metric}: ${formatNumber(ratio)} times ${name}, not ${wanted}` : [];
    }),
  );
}
