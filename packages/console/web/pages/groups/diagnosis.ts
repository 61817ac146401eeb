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
  if (lag === null) return 'It has committed nothing yet, so its lag is not known.';
  const overtaken = group.partitions.some(({ outside }) => outside === 'below-start');
  const loss = overtaken ? ' Retention has deleted records that it had not read.' : '';
  if (lag === 0) return `It has read everything.${loss}`;
  return `${cause(group, trend, lag)}${hotPartition(group, lag)}${loss}`;
}

function cause({ members, state }: DescribedGroup, trend: GroupTrend | undefined, lag: number): string {
  if (members.length === 0) return 'It has no members, so nobody reads. Start a consumer.';
  if (/rebalance/i.test(state)) return 'Its members are sharing the partitions out anew, and read nothing meanwhile.';
  if (trend?.verdict === 'stopped') return 'It has stopped committing. Look at the member that the first row names.';
  if (trend?.verdict === 'stalled')
    return 'It commits the same offset again and again. Look at the record there: its consumer may fail on it.';
  if (trend?.verdict === 'rewound') return 'Its offsets were set back, so it reads records again.';
  if (trend?.recordsIn == null || trend.recordsOut == null) return 'It is reading.';
  const rates = `Records come at ${perSecond(trend.recordsIn)}, and it reads ${perSecond(trend.recordsOut)}`;
  const left = timeToFinish(lag, trend.recordsOut - trend.recordsIn);
  if (left !== null) return `${rates}: it catches up in ${duration(left)}.`;
  return trend.verdict === 'ok'
    ? `${rates}.`
    : `${rates}: it never catches up at this rate. Add members, or make them faster.`;
}

function hotPartition({ partitions }: DescribedGroup, lag: number): string {
  const hot = partitions.find((row) => (row.lag ?? 0) > 0.8 * lag);
  return hot === undefined || partitions.length < 2
    ? ''
    : ` ${count(hot.lag)} of its lag are in ${hot.topic}-${hot.partition}.`;
}
