// A queue's worker whose handlers compute without returning to the event loop.
import type { Cluster, ConsumerRecord } from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { connectThrough, SkippingTime } from '../../kit/load/disturbed-client.ts';
import { fill, lagOf, newQueue } from '../../kit/queues/scenarios.ts';
import { until } from '../../kit/until.ts';

let cluster: TestCluster;
let client: Cluster;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1, settings: { 'offsets.topic.num.partitions': 1 } });
  client = await cluster.client();
});
afterAll(() => cluster.stop());

test.each([
  ['prefetch', { prefetch: 64 }, {}],
  ['concurrency', {}, { concurrency: 64 }],
])('short synchronous handlers keep their locks with a high %s', async (kind, options, runOptions) => {
  const name = `computing-${kind}`;
  await newQueue({ client }, name, 1, { lockMs: 15_000 });
  await fill({ client }, name, 50);
  const time = new SkippingTime();
  const queue = connectThrough(cluster.bootstrap, (stream) => stream, time).queue({
    group: name,
    topics: [name],
    ...options,
  });
  const [seen, lost]: [string[], unknown[]] = [[], []];
  queue.on('lockLost', ({ error }) => lost.push(error));
  // The time that handlers have used since the event loop last ran.
  let [blockedMs, longestMs] = [0, 0];
  const handle = ({ value }: ConsumerRecord) => {
    seen.push(String(value));
    time.skip(400);
    if (blockedMs === 0)
      setImmediate(() => {
        blockedMs = 0;
      });
    blockedMs += 400;
    longestMs = Math.max(longestMs, blockedMs);
  };
  void queue.run({ ...runOptions, handle });
  await until('all jobs are finished', async () => (await lagOf({ client }, name)) === 0);
  expect(longestMs).toBeLessThan(5000);
  expect([seen.length, lost]).toEqual([50, []]);
});

test('a signal returns the records whose handlers have not begun, without counting an attempt', async () => {
  await newQueue({ client }, 'paced', 1, {});
  await fill({ client }, 'paced', 10);
  const [time, stop] = [new SkippingTime(), new AbortController()];
  const queue = connectThrough(cluster.bootstrap, (stream) => stream, time).queue({
    group: 'paced',
    topics: ['paced'],
  });
  let handled = 0;
  const handle = () => {
    handled++;
    time.skip(2000);
    queueMicrotask(() => stop.abort());
  };
  await queue.run({ concurrency: 10, handle, signal: stop.signal });
  await queue.close();
  expect(handled).toBe(1);
  await using next = client.queue({ group: 'paced', topics: ['paced'] });
  const attempts: number[] = [];
  for await (const { attempt } of next) if (attempts.push(attempt) === 9) break;
  expect(attempts).toEqual(Array(9).fill(1));
});
