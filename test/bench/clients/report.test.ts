import { expect, test } from 'vitest';
import { spread } from '../../kit/statistics.ts';
import { METRICS } from './compare-clients.ts';
import { clientTable, missedTargets } from './report.ts';

const row = (metric: string, ...runs: (readonly number[])[]) => ({ workload: 'W', metric, results: runs.map(spread) });

test.each([
  ['KafkaJS', METRICS.rate, [200], [100], false],
  ['KafkaJS', METRICS.ratePerCpu, [199], [100], true],
  ['@platformatic/kafka', METRICS.rate, [119], [100], true],
  ['KafkaJS', METRICS.cpu, [101], [100], true],
  ['KafkaJS', METRICS.p50, [109], [100], false],
  ['KafkaJS', METRICS.p50, [111], [100], true],
  ['SDK in before', METRICS.rate, [90, 91, 92], [95, 100, 105], false],
  ['SDK in before', METRICS.connect, [110, 111, 112], [95, 100, 105], true],
])('against %s, %s of %j beside %j misses its target: %s', (name, metric, ours, theirs, isMissed) => {
  expect(missedTargets(['SDK', name], [row(metric, ours, theirs)])).toHaveLength(Number(isMissed));
});

test('the table gives each ratio, and marks one whose ranges overlap', () => {
  const text = clientTable(['SDK', 'A', 'B'], [row(METRICS.rate, [5, 6, 7], [2, 3, 4], [3, 4, 5])]);
  expect(text.replace(/ +/g, ' ')).toContain('| W | records/s | 6 (5-7) | 3 (2-4) | 2 | 4 (3-5) | level |');
});
