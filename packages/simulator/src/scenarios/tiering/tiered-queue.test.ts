import type { Job, Queue } from '@moldau/client';
import { defaultConfiguration, memoryShares } from '@moldau/core';
import { expect, test } from 'vitest';
import { QueueClient } from '../../client/queue/queue-client.ts';
import { type AcquiredRecord, QueueSession } from '../../client/queue/queue-session.ts';
import { runScenario, type TieredScenario, TOPIC, WEB } from '../../testing/tiered-scenario.ts';

const QUEUE = { group: 'mail', topics: [TOPIC] };

async function take(queue: Queue, count: number): Promise<Job[]> {
  const jobs: Job[] = [];
  for await (const job of queue) if (jobs.push(job) === count) break;
  return jobs;
}

const deliveries = (jobs: readonly Job[]) => jobs.map(({ record, attempt }) => `${record.offset}#${attempt}`);
const described = (s: TieredScenario) => s.admin.describeQueue(QUEUE.group, { ages: false });

test('while the store is down, a queue delivers its local records, and the remote ones and their dead letters wait', () =>
  runScenario({}, async (s) => {
    await s.create();
    await s.admin.createQueue(QUEUE);
    await s.write(2);
    await using queue = s.cluster.queue(QUEUE);
    const [retried, rejected] = await take(queue, 2);
    await s.offloaded();
    const endOutage = s.store.inject(() => 'rejected');
    await Promise.all([retried!.release(), rejected!.reject()]);
    // After 30 s a remote read fails instead of waiting.
    for (const [offset, waitMs] of [1000, 40_000].entries()) {
      await s.sleep(waitMs);
      await s.write(1);
      const [local] = await take(queue, 1);
      expect(local!.record.offset).toBe(2 + offset);
      await local!.ack();
    }
    const deadLetterFault = expect.stringContaining('object store');
    expect(await described(s)).toMatchObject({ deadLetters: 0, partitions: [{ lag: 2, deadLetterFault }] });
    endOutage();
    expect(deliveries(await take(queue, 1))).toEqual(['0#2']);
    await using letters = s.cluster.consumer({ topics: ['dlq.mail'], from: 'beginning' });
    expect((await letters[Symbol.asyncIterator]().next()).value!.value).toEqual(rejected!.record.value);
  }));

test('a new leader takes over a queue and its running jobs in the remote records of earlier leaders', () =>
  runScenario({ nodes: 3 }, async (s) => {
    await s.create({}, [1, 2]);
    await s.admin.createQueue(QUEUE);
    await s.write(3);
    await s.moveTo(2, 1);
    await s.writeAndOffload(1);
    await using queue = s.cluster.queue(QUEUE);
    const [finished, running] = await take(queue, 2);
    await finished!.ack();
    s.store.inject(({ operation }) => (operation === 'get' ? 'slow' : undefined));
    await s.moveTo(1, 2);
    await running!.ack();
    expect(deliveries(await take(queue, 2))).toEqual(['2#1', '3#1']);
  }));

/** Every download evicts whatever has been read, and an unread one makes all others wait. */
const FULL_CACHE = { settings: { 'remote.log.cache.bytes': 1 } };

/** Creates a queue with two records in separate remote segments, and returns their running jobs. */
async function remoteJobs(s: TieredScenario): Promise<{ queue: Queue; jobs: Job[] }> {
  await s.create();
  await s.admin.createQueue(QUEUE);
  const queue = s.cluster.queue(QUEUE);
  const jobs: Job[] = [];
  while (jobs.length < 2) {
    await s.write(1);
    jobs.push(...(await take(queue, 1)));
    await s.offloaded();
  }
  return { queue, jobs };
}

/** Holds back the downloads of records until the returned function is called. */
function holdDownloads(s: TieredScenario): () => void {
  const { promise, resolve } = Promise.withResolvers<void>();
  s.store.inject(({ operation, key }) => (operation === 'get' && key.endsWith('.log') ? promise : undefined));
  return resolve;
}

test('a retry does not wait behind the download for a later one', () =>
  runScenario(FULL_CACHE, async (s) => {
    const { queue, jobs } = await remoteJobs(s);
    await using _ = queue;
    const resume = holdDownloads(s);
    const retries = take(queue, 2);
    for (const job of jobs.toReversed()) await job.release({ delayMs: 0 }).then(() => s.sleep(500));
    resume();
    const resumedAt = s.world.scheduler.now;
    expect(deliveries(await retries).sort()).toEqual(['0#2', '1#2']);
    expect(s.world.scheduler.now - resumedAt).toBeLessThan(5000);
  }));

test('a dead letter is written as soon as its record is downloaded, also behind the download for a later one', () =>
  runScenario(FULL_CACHE, async (s) => {
    const { queue, jobs } = await remoteJobs(s);
    await using _ = queue;
    const resume = holdDownloads(s);
    for (const job of jobs.toReversed()) await job.reject().then(() => s.sleep(800));
    resume();
    await s.sleep(500);
    expect(await described(s)).toMatchObject({ deadLetters: 2, partitions: [{ lag: 0 }] });
  }));

test('a queue gets the records of a full cache after it has waited for the memory of the response', () =>
  runScenario({ ...FULL_CACHE, memory: { ...memoryShares(defaultConfiguration()), responses: 400 } }, async (s) => {
    await s.create({ 'local.retention.bytes': '-2' });
    await s.admin.createQueue(QUEUE);
    await s.write(14);
    await s.set({ 'local.retention.bytes': '0' });
    await s.offloaded();
    await using queue = s.cluster.queue(QUEUE);
    let jobs: Job[] | undefined;
    void take(queue, 2).then((taken) => (jobs = taken));
    // The downloads of these consumers wait for the room of the queue's chunk.
    const consume = async (from: number) => {
      const client = s.newClient();
      for (let left = 20; left > 0 && jobs === undefined; left--) await client.read(WEB, from, from + 4);
      return deliveries(jobs ?? []);
    };
    const seen = await Promise.all([2, 6, 10].map(consume));
    expect(seen).toEqual(Array(3).fill(['0#1', '1#1']));
  }));

test('a fetch with minBytes gets a retry and a later isolated record, which do not fit into the cache together', () =>
  runScenario(FULL_CACHE, async (s) => {
    await s.create();
    await s.admin.createQueue({ ...QUEUE, maxAttempts: 2 });
    await s.writeAndOffload(1);
    await s.writeAndOffload(1);
    const client = new QueueClient(s.ports, s.world.addresses, QUEUE.group);
    const partitions = [{ ...WEB, topicId: s.registration.topicId }];
    const fetchBoth = async (session: QueueSession, minBytes: number) => {
      const records: AcquiredRecord[] = [];
      for (let fetches = 0; fetches < 5 && records.length < 2; fetches++) {
        const acks = minBytes > 1 ? records.map((record) => ({ record, type: 'accept' as const })) : [];
        records.push(...(await session.fetch(partitions, acks, minBytes))!.records);
      }
      return records;
    };
    const crashing = new QueueSession(client, s.world.addresses[0]!, 'crashing');
    const [released] = await fetchBoth(crashing, 1);
    await crashing.acknowledge([{ record: released!, type: 'release' }]);
    crashing.drop();
    await s.sleep(40_000);
    const records = await fetchBoth(new QueueSession(client, s.world.addresses[0]!, 'next'), 2);
    expect(records.map(({ offset }) => offset).sort()).toEqual([0, 1]);
  }));
