// The rate limit of a queue's worker, its pauses, and its `completed` event.
import { type Cluster, type JobCompletion, type QueueOptions, topic } from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { fill, lagOf, newQueue } from '../../kit/queues/scenarios.ts';
import { until } from '../../kit/until.ts';

let cluster: TestCluster;
let client: Cluster;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1, settings: { 'offsets.topic.num.partitions': 1 } });
  client = await cluster.client();
});
afterAll(() => cluster.stop());

async function queueWith(name: string, jobs: number): Promise<QueueOptions> {
  await newQueue({ client }, name, 1);
  await fill({ client }, name, jobs);
  return { group: name, topics: [name] };
}

test('no period has more starts than the rate limit, also while handlers block', async () => {
  await using queue = client.queue({ ...(await queueWith('paced', 12)), rateLimit: { max: 3, durationMs: 60 } });
  const starts: number[] = [];
  const handle = () => {
    if (starts.push(performance.now()) === 1) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
  };
  void queue.run({ concurrency: 8, handle });
  await until('all jobs have started', () => starts.length === 12);
  expect(Math.min(...starts.slice(3).map((at, index) => at - starts[index]!))).toBeGreaterThan(59);
});

test('records beyond the rate limit stay available to other workers, with all their attempts', async () => {
  const options = await queueWith('limited', 6);
  await using slow = client.queue({ ...options, prefetch: 10, rateLimit: { max: 2, durationMs: 3_600_000 } });
  const attempts: string[] = [];
  void slow.run({ concurrency: 4, handle: (_, { attempt }) => attempts.push(`slow ${attempt}`) });
  await until('two jobs are finished', async () => (await lagOf({ client }, 'limited')) === 4);
  await using other = client.queue(options);
  for await (const { attempt } of other) if (attempts.push(`other ${attempt}`) === 6) break;
  expect(attempts).toEqual(['slow 1', 'slow 1', ...Array(4).fill('other 1')]);
});

test.each([
  [{ rateLimit: 10 }, /max, durationMs/],
  [{ rateLimit: { max: 10, duration: 1000 } }, /duration.*durationMs/],
  [{ rateLimit: { max: 10 } }, /durationMs=undefined/],
  [{ rateLimit: { max: '10', durationMs: 1000 } }, /max="10" is a string/],
  [{ rateLimit: null }, /rateLimit=null/],
  [{ rateLimit: { max: 0, durationMs: 1000 } }, /max=0.*pause\(\)/],
  [{ rateLimit: { max: 0.5, durationMs: 1000 } }, /max=0.5.*integer/],
  [{ limiter: { max: 10, duration: 1000 } }, /pass rateLimit/],
])('the mistake in %j is named', (given, cause) => {
  expect(() => client.queue({ group: 'g', topics: ['t'], ...(given as object) })).toThrow(cause);
});

test.each([
  ['prefetch', { prefetch: 10 }, 1],
  ['concurrency', {}, 10],
])('a paused worker with a high %s returns what it has not started, and stays a member', async (name, own, slots) => {
  const options = await queueWith(name, 5);
  await using queue = client.queue({ ...options, ...own });
  const [attempts, running] = [[] as number[], Promise.withResolvers<void>()];
  const handle = (_: unknown, { attempt }: { attempt: number }) => {
    if (attempts.push(attempt) === 1) queue.pause();
    return running.promise;
  };
  void queue.run({ concurrency: slots, handle });
  const counts = async () => {
    const { members, partitions } = await client.admin.describeQueue(name, { ages: false });
    return [members.length, partitions[0]!.inflight, partitions[0]!.ready];
  };
  await expect.poll(counts).toEqual([1, 1, 4]);
  running.resolve();
  await fill({ client }, name, 1);
  await expect.poll(counts).toEqual([1, 0, 5]);
  expect([attempts, queue.isPaused]).toEqual([[1], true]);
  queue.resume();
  await expect.poll(() => attempts).toEqual(Array(6).fill(1));
});

const PER_HOUR = { max: 4, durationMs: 3_600_000 };

test.each(['pause', 'abort'])('the jobs that %s keeps from starting do not use up the rate limit', async (how) => {
  await using queue = client.queue({ ...(await queueWith(how, 6)), rateLimit: PER_HOUR });
  const stop = new AbortController();
  let starts = 0;
  const handle = () => ++starts === 1 && (how === 'pause' ? queue.pause() : stop.abort());
  const first = queue.run({ concurrency: 4, signal: stop.signal, handle });
  await until('the first job has started', () => starts === 1);
  if (how === 'pause') queue.resume();
  else void first.then(() => queue.run({ concurrency: 4, handle }));
  await expect.poll(() => starts).toBe(4);
});

/** A topic whose codec returns nothing until `open` is called. */
function slowTopic(name: string) {
  const { promise, resolve: open } = Promise.withResolvers<void>();
  const decoding = { count: 0, open };
  const decode = async (bytes: Uint8Array) => {
    decoding.count++;
    await promise;
    return bytes;
  };
  return { decoding, topics: [topic(name, { value: { encode: (bytes: Uint8Array) => bytes, decode } })] };
}

test('the period of the rate limit begins with the handler, not with the codec', async () => {
  const { decoding, topics } = slowTopic('cold');
  await using queue = client.queue({ ...(await queueWith('cold', 6)), topics, rateLimit: { max: 2, durationMs: 1 } });
  const starts: number[] = [];
  void queue.run({ concurrency: 6, handle: () => starts.push(performance.now()) });
  await until('it decodes', () => decoding.count >= 2);
  await using other = client.queue({ group: 'cold', topics: ['cold'] });
  void other.run({ handle: () => {} });
  await expect.poll(() => lagOf({ client }, 'cold')).toBe(2);
  expect([decoding.count, starts]).toEqual([2, []]);
  decoding.open();
  await until('both jobs have started', () => starts.length === 2);
});

test.each(['run', 'loop'])('a %s starts no job that was being decoded when it was paused', async (how) => {
  const { decoding, topics } = slowTopic(how);
  await using queue = client.queue({ ...(await queueWith(how, 1)), topics, rateLimit: { ...PER_HOUR, max: 1 } });
  const attempts: number[] = [];
  if (how === 'run') void queue.run({ handle: (_, { attempt }) => attempts.push(attempt) });
  else
    void queue[Symbol.asyncIterator]()
      .next()
      .then(({ value }) => attempts.push(value!.attempt));
  await until('it decodes', () => decoding.count === 1);
  queue.pause();
  decoding.open();
  await expect.poll(async () => (await client.admin.describeQueue(how)).partitions[0]!.ready).toBe(1);
  expect(attempts).toEqual([]);
  queue.resume();
  await expect.poll(() => attempts).toEqual([1]);
});

test('a loop that begins paused yields nothing until it is resumed, and a paused worker closes', async () => {
  const queue = client.queue(await queueWith('waiting', 2));
  queue.pause();
  const jobs = queue[Symbol.asyncIterator]();
  const first = jobs.next();
  await until('it has joined', async () => (await client.admin.describeQueue('waiting')).members.length === 1);
  expect(await client.admin.listInflight('waiting')).toEqual([]);
  queue.resume();
  await (await first).value!.ack();
  queue.pause();
  const second = jobs.next();
  await queue.close();
  expect([(await second).done, await lagOf({ client }, 'waiting')]).toEqual([true, 1]);
  queue.resume();
});

test('completed follows the acknowledgement of each job that succeeds', async () => {
  await using queue = client.queue(await queueWith('done', 1));
  const events: JobCompletion[] = [];
  const lags: Promise<number>[] = [];
  queue.on('completed', (event) => events.push(event) && lags.push(lagOf({ client }, 'done')));
  const stop = new AbortController();
  await queue.run({
    signal: stop.signal,
    backoff: { initialMs: 1 },
    handle(_, { attempt }) {
      if (attempt === 1) throw new Error('not yet');
      stop.abort();
      return 'sent';
    },
  });
  expect(events).toMatchObject([{ record: { offset: 0 }, decoded: { offset: 0 }, result: 'sent', attempts: 2 }]);
  expect(await lags[0]).toBe(0);
  await fill({ client }, 'done', 2);
  const jobs = queue[Symbol.asyncIterator]();
  await (await jobs.next()).value!.reject();
  await (await jobs.next()).value!.ack();
  expect(events.slice(1)).toMatchObject([{ record: { offset: 2 }, result: undefined, attempts: 1 }]);
  await Promise.all(lags);
});
