// Stream processing continues from the topics and files that write-format-14.ts has left.
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { openTable } from '@moldau/processing';
import { WAIT } from '@moldau/test-kit';
import { expect, onTestFinished, test, vi } from 'vitest';
import { readTopic } from '../../packages/testing/src/read-topic.ts';
import { NodeCluster } from '../kit/clusters/node-cluster.ts';
import {
  clicks,
  clockFrom,
  defineShop,
  event,
  HALF_HOUR,
  NODE_SETTINGS,
  names,
  results,
  runWithJobs,
  ticks,
  views,
  WRITTEN_AT,
} from './format-14-application.ts';

const DAY = 86_400_000;
const EXPECTED = [
  ['sum a 13', 'sum c 16', 'distinct c 16', 'named a 8+Zoë'],
  ['tumbling a 0..1000 13', 'tumbling b 0..1000 2', 'tumbling c 0..1000 16', 'tumbling d@é 0..1000 64'],
  ['hopping all -500..500 95', 'hopping all 0..1000 95'],
  ['session a 10..40 13', 'session b 20..20 2', 'session c 50..50 16', 'session d@é 20..20 64'],
  ['join a 8+100', 'join b 2+300', 'join c 16+200', 'join d@é 64+undefined'],
  ['event timer b 2 at 520', 'wall timer b 2 at 1800020'],
  ['job once', 'job daily', 'job unread'],
]
  .flat()
  .sort();

test.each([
  ['its state directory', true],
  ['its topics alone', false],
])('an application of format 14 continues from %s', async (_, hasFiles) => {
  // On the real date, the files would be too old to use, and retention would delete the input.
  const clock = vi.spyOn(Date, 'now').mockImplementation(clockFrom(WRITTEN_AT + 2 * HALF_HOUR));
  onTestFinished(() => clock.mockRestore());
  await using nodes = await NodeCluster.create(NODE_SETTINGS, [1]);
  execFileSync('tar', ['-xzmf', join(import.meta.dirname, 'format-14.tar.gz'), '-C', nodes.directory]);
  await nodes.startReady([1]);
  const client = await nodes.client([1]);
  const stateDir = join(nodes.directory, hasFiles ? 'state' : 'empty');
  const values = async (topic: string) => (await readTopic(client, topic)).map(({ value }) => String(value)).sort();
  await client.producer().sendMany([
    event(clicks, 'a', -1, -1), // Only the stored stream time makes it late.
    event(clicks, 'a', 8, 40),
    event(clicks, 'c', 16, 50),
    event(views, 'b', 300, 45),
    ...ticks(10_000),
  ]);

  const [shop, ending] = [defineShop(), new AbortController()];
  const done = runWithJobs(shop, client, stateDir, ending.signal);
  await Promise.race([done, vi.waitFor(async () => expect(await values('results')).toEqual(EXPECTED), WAIT)]);
  // A file lacks at most the last transaction marker of each of the ten changelogs.
  expect(shop.status().tasks.every(({ restore }) => restore!.total <= 10)).toBe(hasFiles);
  ending.abort();
  await done;
  expect(await values('results')).toEqual(EXPECTED);
  expect(await values('shop.late')).toEqual(['-1']);

  const daily = (await readTopic(client, results.name)).find(({ key }) => String(key) === 'daily')!;
  expect(daily.headers.join(' ')).toBe(`trace,é moldau.job.id,daily moldau.job.due,${WRITTEN_AT + HALF_HOUR}`);
  const next = (await readTopic(client, 'jobs.waiting.changelog')).findLast(({ key }) => String(key) === 'daily')!;
  expect(next.headers.join()).toBe(`moldau.timer,${WRITTEN_AT + HALF_HOUR + DAY}`);

  const onProgress = vi.fn();
  expect([...(await openTable(client, names, { stateDir, onProgress })).entries()]).toEqual([['a', 'Zoë']]);
  // The file of a table with several partitions may have an older value of a key, so it is rebuilt once.
  expect(onProgress).toHaveBeenCalledWith({ restored: 0, total: 1 });
});
