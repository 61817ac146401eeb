import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';

test.each(['range', 'copartitioned'] as const)(
  '%s gives a member the same partitions of two topics',
  async (assignor) => {
    await using cluster = await startCluster({ brokers: 1 });
    const client = await cluster.client();
    const topics = ['orders', 'payments'];
    await client.admin.createTopics(topics.map((name) => ({ name, partitions: 3 })));
    const members = [{ assignor }, { groupRemoteAssignor: assignor }].map((option) =>
      client.consumer({ group: 'matching', topics, ...option }),
    );
    const runs = members.map((member) => member.run({ handle() {} }));
    const numbersIn = (name: string) =>
      members.map((member) =>
        member.assignment.flatMap(({ topic, partition }) => (topic === name ? [partition] : [])).sort(),
      );
    const counts = () =>
      topics.map((name) =>
        numbersIn(name)
          .map(({ length }) => length)
          .sort()
          .join(),
      );
    await Promise.race([...runs, expect.poll(counts).toEqual(['1,2', '1,2'])]);
    expect(numbersIn('orders')).toEqual(numbersIn('payments'));
    expect(await client.admin.describeGroups(['matching'])).toMatchObject([{ assignor }]);
    await client.close();
    await Promise.all(runs);
  },
);

test('a consumer fails if the brokers lack its assignor', async () => {
  await using cluster = await startCluster({
    brokers: 1,
    settings: { 'group.consumer.assignors': 'org.apache.kafka.coordinator.group.assignor.RangeAssignor' },
  });
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'orders' });
  const consumer = client.consumer({ group: 'matching', topics: ['orders'], assignor: 'copartitioned' });
  await expect(consumer.run({ handle() {} })).rejects.toMatchObject({
    error: 'UNSUPPORTED_ASSIGNOR',
    message: expect.stringMatching(/copartitioned.*range/),
  });
});
