import type { Cluster } from '@moldau/client';
import { expect, test } from 'vitest';
import { threeNodes } from '../../kit/clusters/node-cluster.ts';
import { KafkaConversation } from '../../kit/protocol/kafka-conversation.ts';
import { until } from '../../kit/until.ts';

async function fill(client: Cluster): Promise<void> {
  await client.producer().sendMany(Array.from({ length: 10 }, () => ({ topic: 'web', value: 'x' })));
}

test('a consumer does not start at the log start offset of a deleted topic that an isolated broker still has', async () => {
  await using cluster = await threeNodes();
  await cluster.startReady([1, 2, 3]);
  const client = await cluster.client([1, 2]);
  const { admin } = client;
  await admin.createTopic({ name: 'web', assignment: [[3, 1, 2]] });
  await fill(client);
  const leader = await KafkaConversation.open(cluster.portsOf(3).client);
  const topics = [{ name: 'web', partitions: [{ partitionIndex: 0, offset: 5 }] }];
  const deleted = await leader.request('deleteRecords', { topics, timeoutMs: 30_000 }).finally(() => leader.close());
  expect(deleted.topics[0]!.partitions).toMatchObject([{ errorCode: 0, lowWatermark: 5 }]);
  cluster.isolate(3);
  await until('the topic is deleted', async () => {
    const { error } = (await admin.deleteTopics(['web'], { timeoutMs: 5000 }))[0]!;
    return error === undefined || error.error === 'UNKNOWN_TOPIC_OR_PARTITION';
  });
  await admin.createTopic({ name: 'web', assignment: [[1, 2]] });
  await fill(await cluster.client([1, 2]));

  // The consumer's metadata comes from broker 1. Its lookups go to each broker in turn.
  const consumer = (await cluster.client([1, 2, 3])).consumer({ topics: ['web'], from: 'beginning' });
  const starts: (number | undefined)[] = [];
  for (let lookups = 0; lookups < 6; lookups++) {
    starts.push((await consumer.poll({ timeoutMs: 60_000 }))[0]?.offset);
    consumer.seek({ topic: 'web', partition: 0 }, 'beginning');
  }
  expect(starts).toEqual([0, 0, 0, 0, 0, 0]);
});
