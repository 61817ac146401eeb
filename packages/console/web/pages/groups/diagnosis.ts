import type { DescribedGroup, GroupTrend } from '@moldau/operations/shapes';
import { timeToFinish } from '../../../src/stats/rate.ts';
import { count, duration, perSecond } from '../../format.ts';

/** Returns the total lag, or null if no partition has a committed offset. */
export function lagOf({ partitions }: DescribedGroup): number | null {
  const known = partitions.flatMap(({ lag }) => lag ?? []);
  return known.length === 0 ? null : known.reduce((sum, lag) => sum + lag);
}

/** Explains in a few sentences why a group lags and what to do. */
export function diagnosis(group: DescribedGroup, trend: GroupTrend | undefined): string {
  const lag = lagOf(group);
  if (lag === null) return 'The group has committed no offsets yet, so its lag is unknown.';
  const overtaken = group.partitions.some(({ outside }) => outside === 'below-start');
  const loss = overtaken ? ' Retention deleted records before the group consumed them.' : '';
  if (lag === 0) return `The group has no lag.${loss}`;
  return `${cause(group, trend, lag)}${hotPartition(group, lag)}${loss}`;
}

function cause({ members, state }: DescribedGroup, trend: GroupTrend | undefined, lag: number): string {
  if (members.length === 0) return 'The group has no members. Start a consumer.';
  if (/rebalance/i.test(state)) return 'The group is rebalancing, and consumes nothing until that ends.';
  if (trend?.verdict === 'stopped') return 'The group has stopped committing. Check the member in the first row.';
  if (trend?.verdict === 'stalled')
    return 'The group keeps committing the same offset. Check the record at that offset: the consumer may be failing on it.';
  if (trend?.verdict === 'rewound') return "The group's offsets moved back, so it is consuming records again.";
  if (trend?.recordsIn == null || trend.recordsOut == null) return 'The group is consuming.';
  const rates = `Records arrive at ${perSecond(trend.recordsIn)}, and the group consumes ${perSecond(trend.recordsOut)}`;
  const left = timeToFinish(lag, trend.recordsOut - trend.recordsIn);
  if (left !== null) return `${rates}: it will catch up in ${duration(left)}.`;
  return trend.verdict === 'ok'
    ? `${rates}.`
    : `${rates}: it will not catch up at this rate. Add members, or make them faster.`;
}

function hotPartition({ partitions }: DescribedGroup, lag: number): string {
  const hot = partitions.find((row) => (row.lag ?? 0) > 0.8 * lag);
  return hot === undefined || partitions.length < 2
    ? ''
    : ` ${hot.topic}-${hot.partition} accounts for ${count(hot.lag)} records of the lag.`;
}
