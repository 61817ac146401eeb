import assert from 'node:assert/strict';
import { order, type ProcessingBench, type Row, whole } from './processing-bench.ts';

export async function calls(bench: ProcessingBench): Promise<Row[]> {
  const count = bench.scaled(20_000, 5000);
  await bench.createTopics(['calls-orders', 'calls-out'], { partitions: 1 });
  await bench.balanced([bench.worker('worker', { apps: { calls: 'calls' } })], 1);
  let next = 0;
  await using output = bench.follow('calls-out', ({ key }) => {
    assert.equal(String(key), String(next++));
    return 1;
  });
  await bench.asBacklog('calls-orders', 1, () => bench.write('calls-orders', count, order));
  const beganAt = Date.now();
  await bench.until('every call is done', () => output.total >= count);
  const rate = (1000 * count) / (Date.now() - beganAt);
  return [['calls of 50 ms, 64 at once', `${whole(rate)} records/s, in order`, '≥ 900']];
}
