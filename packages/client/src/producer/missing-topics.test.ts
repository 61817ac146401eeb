import { expect, test, vi } from 'vitest';
import { startHarness } from '../testing/client-harness.ts';

/** The producer has written one record to `web`, which has since been missing for several metadata refreshes. */
async function withMissingTopic() {
  const { world, brokers, cluster } = startHarness({ metadataMaxAgeMs: 1000 });
  brokers.create('web', 3);
  const [web, producer] = [brokers.topics.get('web')!, cluster.producer({ partitioner: (_, count) => count - 1 })];
  const send = (value: string, topic = 'web') => world.settle(producer.send({ topic, value }));
  const values = () =>
    brokers.topics.get('web')!.partitions.map(({ records }) => records.map(({ value }) => `${value}`));
  await send('first');
  brokers.topics.delete('web');
  await world.sleep(10_000);
  return { world, brokers, cluster, web, send, values };
}

test('a client stops requesting missing topics, unless a consumer waits for them', async () => {
  const { world, brokers, cluster, send } = await withMissingTopic();
  const consumer = cluster.consumer({ topics: ['awaited'] });
  await expect(world.settle(consumer.poll({ timeoutMs: 10_000 }))).rejects.toThrow('UNKNOWN_TOPIC_OR_PARTITION');
  await expect(send('lost', 'absent')).rejects.toThrow('UNKNOWN_TOPIC_OR_PARTITION');
  await world.sleep(5000);
  const lookups = vi.spyOn(brokers.topics, 'get');
  await world.sleep(5000);
  expect(new Set(lookups.mock.calls.flat())).toEqual(new Set(['awaited']));
});

test('a producer continues its sequence numbers if the same topic reappears, as after a denial', async () => {
  const { brokers, web, send, values } = await withMissingTopic();
  await expect(send('lost')).rejects.toThrow('UNKNOWN_TOPIC_OR_PARTITION');
  brokers.topics.set('web', web);
  await send('second');
  expect(values()).toEqual([[], [], ['first', 'second']]);
});

test.each([1, 5])('a producer uses the %i partition(s) of a missing topic that is created again', async (count) => {
  const { brokers, send, values } = await withMissingTopic();
  brokers.create('web', count);
  await send('second');
  expect(values()).toEqual([...Array(count - 1).fill([]), ['second']]);
});
