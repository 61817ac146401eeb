// Runs the loop of docs/sdk/queues.md that acknowledges by hand, as the page prints it.
import { readFileSync } from 'node:fs';
import { stripTypeScriptTypes } from 'node:module';
import { runInThisContext } from 'node:vm';
import type { ConsumerRecord, Queue, QueueOptions } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { lagOf } from '../../kit/queues/scenarios.ts';
import { until } from '../../kit/until.ts';

type Example = (
  client: { queue(options: QueueOptions): Queue },
  handle: (record: ConsumerRecord) => Promise<void>,
) => Promise<void>;

/** Returns the page's code as a function. Only its delays are shortened. */
function readExample(): Example {
  const page = readFileSync(new URL('../../../docs/sdk/queues.md', import.meta.url), 'utf8');
  const [, code] = /## Acknowledge by hand\n+```ts\n(.*?)```/s.exec(page)!;
  const body = code!.replaceAll(/delayMs: [\d_]+/g, 'delayMs: 10');
  return runInThisContext(stripTypeScriptTypes(`async (client, handle) => {${body}}`));
}

/** Runs the example until these jobs are finished. The handler of the job `failing` throws at its first attempt. */
async function runExample(jobs: readonly { key: string; value: string | null; timestamp?: number }[]) {
  await using cluster = await startCluster({ brokers: 1, settings: { 'offsets.topic.num.partitions': 1 } });
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'orders', partitions: 1 });
  await client.admin.createQueue({ group: 'mail', topics: ['orders'], from: 'beginning' });
  await client.producer().sendMany(jobs.map((job) => ({ topic: 'orders', ...job })));
  const handled: string[] = [];
  const stop = new AbortController();
  const queue = (options: QueueOptions) => client.queue({ ...options, signal: stop.signal });
  const loop = readExample()({ queue }, async ({ key }) => {
    const isFirstAttempt = !handled.includes(String(key));
    handled.push(String(key));
    if (String(key) === 'failing' && isFirstAttempt) throw new Error('the mail server is down');
  });
  // A loop that has thrown takes no more jobs, so its error ends the wait.
  await Promise.race([loop, until('every job is finished', async () => (await lagOf({ client }, 'mail')) === 0)]);
  stop.abort();
  await loop;
  return { handled, deadLetters: (await cluster.records('dlq.mail')).map(({ key }) => String(key)) };
}

test("the manual's loop handles a job whose timestamp is in the future", async () => {
  const jobs = [{ key: 'future', value: 'x', timestamp: Date.now() + 600_000 }];
  expect(await runExample(jobs)).toEqual({ handled: ['future'], deadLetters: [] });
});

test("the manual's loop retries a failed job, and rejects an empty one", async () => {
  const jobs = [
    { key: 'empty', value: null },
    { key: 'failing', value: 'x' },
  ];
  expect(await runExample(jobs)).toEqual({ handled: ['failing', 'failing'], deadLetters: ['empty'] });
});
