import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { ChildProgram, until } from './child-program.ts';

const example = (name: string) => new URL(`../../docs/sdk/examples/${name}.ts`, import.meta.url);

test('a work queue gives each job to one worker, and goes on when one is killed', async () => {
  await using cluster = await startCluster({ settings: { 'group.consumer.stream.grace.ms': 100 } });
  const client = await cluster.client();
  const producer = client.producer();
  await client.admin.createTopic({ name: 'jobs', partitions: 12 });
  let added = 0;
  const add100 = async () => {
    const jobs = Array.from({ length: 100 }, (_, index) => ({ task: `job ${added + index}`, takesMs: 1 }));
    added += 100;
    await producer.sendMany(
      jobs.map((job, index) => ({ topic: 'jobs', key: `customer ${index % 20}`, value: JSON.stringify(job) })),
    );
  };
  await using first = new ChildProgram(example('work-queue'), cluster.bootstrap);
  await using second = new ChildProgram(example('work-queue'), cluster.bootstrap);
  const workers = [first, second];
  const done = () => new Set(workers.flatMap(({ lines }) => lines).map((line) => /job \d+/.exec(line)?.[0])).size;
  while (workers.some(({ lines }) => lines.length === 0)) {
    await add100();
    await until(workers, () => done() === added);
  }
  await first.end('SIGKILL');
  await add100();
  await producer.send({ topic: 'jobs', key: 'nobody', value: 'no job' });
  await until([second], () => done() === added);
  while ((await cluster.records('failed-jobs')).length === 0);
  expect(await second.end('SIGTERM')).toBe(0);
  const [failed] = await cluster.records('failed-jobs');
  expect(Object.fromEntries(failed!.headers.map(([name, value]) => [name, `${value}`]))).toMatchObject({
    'x-original-topic': 'jobs',
    'x-exception-message': expect.stringContaining('JSON'),
  });
});

test('a broadcast reaches every reader, and one with a name also after a pause', async () => {
  await using cluster = await startCluster();
  const client = await cluster.client();
  const start = (...name: string[]) => new ChildProgram(example('broadcast'), cluster.bootstrap, ...name);
  const say = (value: string) => client.producer().send({ topic: 'news', value });
  const hears = ({ lines }: ChildProgram, news: string) => lines.some((line) => line.endsWith(`reads: ${news}`));
  await client.admin.createTopic({ name: 'news', partitions: 1 });
  await using somebody = start();
  await using lobby = start('lobby');
  const readers = [somebody, lobby];
  await until(readers, () => readers.every(({ lines }) => lines.includes('reading')));
  // A reader without a place finds the end a moment after it began.
  const saying = (async () => {
    for (let number = 0; !hears(somebody, 'rain'); number++) await say(number % 2 === 0 ? 'rain' : 'snow');
  })();
  await until(readers, () => readers.every((reader) => hears(reader, 'rain')));
  await saying;
  expect(await lobby.end('SIGTERM')).toBe(0);
  await say('sun');
  await using again = start('lobby');
  await until([again, somebody], () => hears(again, 'sun') && hears(somebody, 'sun'));
});

test('a change log has the last price of everything, also when the older ones are gone', async () => {
  await using cluster = await startCluster({ settings: { 'log.cleaner.backoff.ms': 50 } });
  const client = await cluster.client();
  const configs = { 'cleanup.policy': 'compact', 'segment.ms': '100', 'min.cleanable.dirty.ratio': '0.01' };
  await client.admin.createTopic({ name: 'prices', partitions: 1, configs });
  const program = (...words: string[]) => new ChildProgram(example('change-log'), cluster.bootstrap, ...words);
  const set = async (...change: string[]) => {
    await using setting = program(...change);
    expect(await setting.end()).toBe(0);
  };
  await set('tea', '3.20');
  await set('coffee', '4');
  await using early = program();
  await until([early], () => early.lines.at(-1) === 'tea 3.20, coffee 4');
  await set('tea', '3.50');
  await set('coffee');
  await until([early], () => early.lines.at(-1) === 'tea 3.50');
  const producer = client.producer();
  do await producer.send({ topic: 'prices', key: 'milk', value: '1' });
  while ((await cluster.records('prices')).some(({ value }) => String(value) === '3.20'));
  await using late = program();
  await until([late], () => late.lines.at(-1) === 'tea 3.50, milk 1');
  expect(await late.end('SIGTERM')).toBe(0);
});
