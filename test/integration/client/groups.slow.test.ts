import type { Cluster } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { quickRemoval } from '../../kit/client-protocol.ts';
import { ChildProgram, until } from '../../kit/programs/child-program.ts';

async function write(client: Cluster, from: number, to: number): Promise<void> {
  const producer = client.producer();
  const values = Array.from({ length: to - from }, (_, index) => from + index);
  await producer.sendMany(values.map((value) => ({ topic: 'orders', key: `${value % 50}`, value: `${value}` })));
  await producer.close();
}

test('errors of group operations come with a remedy', async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const client = await cluster.client();
  const { admin } = client;
  await admin.createTopic({ name: 'orders', partitions: 1 });
  await write(client, 0, 1);
  const consumer = client.consumer({ group: 'billing', topics: ['orders'], from: 'beginning' });
  await consumer.poll();
  const position = { topic: 'orders', partition: 0, offset: 1 };
  await expect(admin.alterGroupOffsets('billing', [position])).rejects.toThrow('stop its consumers first');
  const results = [
    ...(await admin.deleteGroups(['billing'])),
    ...(await admin.deleteGroupOffsets('billing', [position])),
    ...(await admin.alterGroupOffsets('other', [{ ...position, metadata: 'x'.repeat(4097) }])),
    ...(await admin.alterGroupOffsets('other', [{ ...position, partition: 1 }])),
  ];
  expect(results.map(({ error }) => error?.message)).toEqual([
    expect.stringMatching(/NON_EMPTY_GROUP.*stop its consumers first/),
    expect.stringMatching(/GROUP_SUBSCRIBED_TO_TOPIC.*stop the consumers that read it/),
    expect.stringMatching(/OFFSET_METADATA_TOO_LARGE.*offset.metadata.max.bytes/),
    expect.stringMatching(/UNKNOWN_TOPIC_OR_PARTITION.*check the topic name and the partition number/),
  ]);
});

test('three members share six partitions; one is killed, and the others resume from its last commit', async () => {
  await using cluster = await startCluster({ settings: quickRemoval(500) });
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'orders', partitions: 6 });
  const worker = new URL('delivery-worker.ts', import.meta.url);
  const start = () => new ChildProgram(worker, cluster.bootstrap, 'at least once', 'lives');
  await using first = start();
  await using second = start();
  await using third = start();
  const members = [first, second, third];
  const handled = () => members.flatMap(({ lines }) => lines);
  const all = (count: number) => () => new Set(handled()).size === count;
  // A member owns its two partitions once it has handled records of all their keys.
  let written = 0;
  while (members.some(({ lines }) => lines.length === 0)) {
    await write(client, written, written + 100);
    written += 100;
    await until(members, all(written));
  }
  const before = second.lines.length;
  await first.end('SIGKILL');
  await write(client, written, written + 1000);
  await until([second, third], all(written + 1000));
  expect(second.lines.length).toBeGreaterThan(before);
  // Only the last batch of the killed member is repeated.
  expect(handled().length - new Set(handled()).size).toBeLessThanOrEqual(10);
});
