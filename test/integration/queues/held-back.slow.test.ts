// What a worker does when its broker holds records back.
import type { Cluster } from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { moldau } from '../../kit/programs/moldau.ts';
import { lagOf, newQueue } from '../../kit/queues/scenarios.ts';
import { sdkWorker } from '../../kit/queues/workers.ts';
import { until } from '../../kit/until.ts';

const WAITING_LIMIT = 50;
let cluster: TestCluster;
let client: Cluster;

beforeAll(async () => {
  const settings = {
    'offsets.topic.num.partitions': 1,
    'group.consumer.stream.grace.ms': 100,
    'group.share.partition.max.waiting.records': WAITING_LIMIT,
  };
  cluster = await startCluster({ brokers: 1, settings });
  client = await cluster.client();
});
afterAll(() => cluster.stop());

async function send(topic: string, records: number, partitions = 1): Promise<void> {
  await using producer = client.producer();
  await producer.sendMany(
    Array.from({ length: records }, (_, at) => ({ topic, partition: at % partitions, value: 'job' })),
  );
}

test.concurrent('the jobs of a killed worker run together again, even at their last attempt', async () => {
  await newQueue({ client }, 'killed', 4, { maxAttempts: 2 });
  await send('killed', 40, 4);
  const count = async (field: 'inflight' | 'suspects') =>
    (await client.admin.describeQueue('killed', { ages: false })).partitions.reduce(
      (sum, each) => sum + each[field],
      0,
    );
  await using worker = sdkWorker(40, 600_000).start(cluster.bootstrap, 'killed');
  await until('the worker holds all jobs', async () => (await count('inflight')) === 40);
  await worker.end('SIGKILL');
  await until('the locks have expired', async () => (await count('inflight')) === 0);
  const { stdout } = await moldau(['queues', 'describe', 'killed'], '', cluster.bootstrap);
  expect([await count('suspects'), stdout]).toEqual([40, expect.stringContaining('40 of the ready records')]);
  const allRun = Promise.withResolvers<void>();
  let running = 0;
  await using queue = client.queue({ group: 'killed', topics: ['killed'] });
  void queue.run({ concurrency: 40, handle: () => (++running === 40 ? allRun.resolve() : allRun.promise) });
  await until('all jobs run at once', () => running === 40).finally(allRun.resolve);
  await until('the queue is drained', async () => (await lagOf({ client }, 'killed')) === 0);
});

test.concurrent('a worker reports a partition in which too many records wait for another attempt', async () => {
  await newQueue({ client }, 'full', 1);
  await send('full', WAITING_LIMIT + 10);
  await using queue = client.queue({ group: 'full', topics: ['full'] });
  const events: string[] = [];
  queue.on('stalled', ({ error }) => events.push(error.message)).on('recovered', () => events.push('recovered'));
  const backoff = { initialMs: 3_600_000 };
  void queue.run({ backoff, handle: () => Promise.reject(new Error('the mail service is down')) });
  await until('the worker reports the stall', () => events.length > 0);
  expect(events).toEqual([expect.stringMatching(/full-0.*group.share.partition.max.waiting.records/)]);
});
