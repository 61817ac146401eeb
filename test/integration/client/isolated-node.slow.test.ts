import type { Cluster, Consumer } from '@moldau/client';
import { WAIT } from '@moldau/test-kit';
import { expect, test, vi } from 'vitest';
import { threeNodes } from '../../kit/clusters/node-cluster.ts';
import { within } from '../../kit/until.ts';

const ONE_SHARD = { 'offsets.topic.num.partitions': 1, 'transaction.state.log.num.partitions': 1 };

async function send(client: Cluster, from: number, to: number): Promise<void> {
  const producer = client.producer();
  for (let value = from; value < to; value++) producer.enqueue({ topic: 'web', value: String(value) });
  await producer.flush();
}

/** The offsets of the records that the consumer receives, up to at least `last`. */
async function readTo(consumer: Consumer, last: number): Promise<number[]> {
  const offsets: number[] = [];
  const signal = AbortSignal.timeout(WAIT.timeout);
  while (!offsets.includes(last) && !signal.aborted)
    for (const { offset } of await consumer.poll({ signal })) offsets.push(offset);
  return offsets;
}

test('a standby member with stale metadata keeps the committed offset at a deposed leader', async () => {
  await using cluster = await threeNodes(ONE_SHARD);
  await cluster.startReady([1, 2, 3]);
  const { admin } = await cluster.client([1, 2, 3]);
  const { coordinator } = (await admin.describeGroups(['billing']))[0]!;
  const [deposed, ...others] = [1, 2, 3].map((step) => ((coordinator + step - 1) % 3) + 1) as [number, number, number];
  await admin.createTopic({ name: 'web', assignment: [[deposed, ...others]] });
  await send(await cluster.client(others), 0, 10);

  const options = { group: 'billing', topics: ['web'], from: 'beginning', enableAutoCommit: false } as const;
  // It finds the new leader without a failed request.
  const firstClient = await cluster.client(others, { metadataMaxAgeMs: 500 });
  const first = firstClient.consumer(options);
  await readTo(first, 9);
  const standbyClient = await cluster.client([deposed]);
  const standby = standbyClient.consumer(options);
  await standbyClient.producer().send({ topic: 'web', value: '10' }); // Its client now caches the leader.
  const takeover = standby.poll({ timeoutMs: WAIT.timeout });
  await vi.waitUntil(async () => (await admin.describeGroups(['billing']))[0]!.members.length === 2, WAIT);

  cluster.isolate(deposed);
  await send(await cluster.client(others), 11, 110);
  await readTo(first, 109);
  await first.commit();
  await first.close();
  await send(await cluster.client(others), 110, 210);
  // The standby member takes over, and its metadata leads it to the deposed leader, whose log ends at 11.
  const offsets: number[] = (await takeover).map(({ offset }) => offset);
  expect(offsets[0]).toBe(110);
  cluster.heal();
  if (!offsets.includes(209)) offsets.push(...(await readTo(standby, 209)));
  expect(offsets).toEqual(Array.from({ length: 100 }, (_, index) => 110 + index));
});

test('a transaction commits without a request timeout after its coordinator was cut off from its peers', async () => {
  await using cluster = await threeNodes(ONE_SHARD);
  await cluster.startReady([1, 2, 3]);
  const client = await cluster.client([1, 2, 3], { requestTimeoutMs: 3_600_000, defaultApiTimeoutMs: 3_600_000 });
  await client.admin.createTopic({ name: 'web' });
  // The client sends its lookups to each broker in turn, so one of three producers queries the deposed coordinator.
  const producers = ['a', 'b', 'c'].map((transactionalId) =>
    client.producer({ transactionalId, deliveryTimeoutMs: 7_200_000 }),
  );
  const isolated = Promise.withResolvers<void>();
  let written = 0;
  const commits = producers.map((producer) =>
    producer.transaction(async (transaction) => {
      await transaction.send({ topic: 'web', value: 'x' });
      written++;
      await isolated.promise;
    }),
  );
  await vi.waitUntil(() => written === producers.length, WAIT);
  const { topics } = await client.admin.metadata({ topics: ['__transaction_state'] });
  cluster.isolate(topics[0]!.partitions[0]!.leader);
  isolated.resolve();
  await expect(within('the commits', Promise.all(commits))).resolves.toHaveLength(3);
});
