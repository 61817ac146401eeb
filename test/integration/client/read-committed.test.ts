import type { Cluster } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { moldau } from '../../kit/programs/moldau.ts';

const THROWN = new Error('changed my mind');

/** Reads up to the last record. */
async function read(client: Cluster, last: string, isolation?: 'read_uncommitted'): Promise<string[]> {
  const values: string[] = [];
  const consumer = client.consumer({
    topics: ['orders'],
    from: 'beginning',
    ...(isolation && { isolation }),
  });
  for await (const { value } of consumer) {
    values.push(String(value));
    if (values.at(-1) === last) break;
  }
  return values;
}

test('consumers see committed transactions, and aborted ones only with read_uncommitted', async () => {
  await using cluster = await startCluster({ brokers: 3 });
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'orders', partitions: 1 });
  const producer = client.producer({ transactionalId: 'billing-1' });
  const write = (value: string, aborts = false) =>
    producer.transaction(async (tx) => {
      await tx.send({ topic: 'orders', value });
      if (aborts) throw THROWN;
    });
  await write('tea');
  await expect(write('poison', true)).rejects.toThrow(THROWN.message);
  await write('coffee');
  expect(await read(client, 'coffee')).toEqual(['tea', 'coffee']);
  expect(await read(client, 'coffee', 'read_uncommitted')).toEqual(['tea', 'poison', 'coffee']);

  const consume = (...words: string[]) =>
    moldau(['consume', 'orders', '--from-beginning', ...words], '', cluster.bootstrap);
  expect(await consume('--max-messages', '2')).toMatchObject({ code: 0, stdout: 'tea\ncoffee\n' });
  expect(await consume('--max-messages', '3', '--isolation', 'read_uncommitted')).toMatchObject({
    code: 0,
    stdout: 'tea\npoison\ncoffee\n',
  });
});
