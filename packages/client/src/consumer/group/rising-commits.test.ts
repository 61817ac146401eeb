import { Errors } from '@moldau/core';
import { methods, serveUnary } from '@moldau/rpc';
import { describe, expect, test } from 'vitest';
import type { ConsumerOptions } from '../../consumer.ts';
import { startGroup } from '../../testing/group-harness.ts';

const web = { topic: 'web', partition: 0 };
const TWO_COMMITS_MS = 11_000;

/** A member that has left a loop with three unprocessed records. */
async function startWithRecords(options: Partial<ConsumerOptions> = {}) {
  const harness = await startGroup(1, 10);
  const consumer = harness.join({ maxPollRecords: 3, ...options });
  const loop = consumer.batches();
  const { value: records } = await harness.world.settle(loop.next());
  await loop.return();
  const next = async () => (await harness.world.settle(consumer.poll()))[0]!.offset;
  return { ...harness, consumer, records: records!, next, committed: () => harness.groups.committed.get('web-0') };
}

describe('a commit by the application', () => {
  test('is not undone for records of the last poll, which are not delivered again', async () => {
    const { world, consumer, next, committed } = await startWithRecords();
    await world.settle(consumer.commit([{ ...web, offset: 2 }]));
    await world.sleep(TWO_COMMITS_MS);
    expect([committed(), await next()]).toEqual([2, 2]);
  });

  test('is not undone by an earlier commitLater', async () => {
    const { world, consumer, records, committed } = await startWithRecords({ enableAutoCommit: false });
    consumer.commitLater(records[0]!);
    await world.settle(consumer.commit());
    await world.sleep(TWO_COMMITS_MS);
    expect(committed()).toBe(3);
  });

  test('does not cover records that are delivered afterward', async () => {
    const { world, consumer, next, committed } = await startWithRecords();
    await world.settle(consumer.commit([{ ...web, offset: 9 }]));
    expect(await next()).toBe(3);
    await world.sleep(TWO_COMMITS_MS);
    expect(committed()).toBe(3);
  });
});

describe('a commit by a transaction', () => {
  test('is not undone by close', async () => {
    const { world, consumer, groups, committed } = await startWithRecords();
    await world.sleep(1000);
    const handedOver = consumer.handOver();
    groups.committed.set('web-0', 3);
    handedOver.ended('committed');
    await world.settle(consumer.close());
    expect(committed()).toBe(3);
  });

  test('is not redelivered when the next transaction is aborted', async () => {
    const { consumer, records, next } = await startWithRecords();
    consumer.handOver(records.slice(0, 1)).ended('committed');
    consumer.handOver(records.slice(1, 2)).ended('aborted');
    expect(await next()).toBe(1);
  });

  test('is not overtaken by another commit while the transaction is open', async () => {
    const { world, consumer, groups, next, committed } = await startWithRecords();
    await next();
    await next(); // Three records are processed but not committed.
    const handedOver = consumer.handOver();
    const before = groups.commits;
    await world.sleep(TWO_COMMITS_MS);
    expect(groups.commits).toBe(before);
    handedOver.ended('aborted');
    await world.sleep(TWO_COMMITS_MS);
    expect(committed()).toBe(3);
  });

  test('waits for a commit that is in flight', async () => {
    const { world, brokers, cluster, consumer, groups, committed } = await startWithRecords();
    const found: (number | undefined)[] = [];
    const { CommitOffsets, End } = methods.Transactions;
    const commit = serveUnary(CommitOffsets, (_request, _peer, reply) => {
      found.push(committed());
      reply({ error: Errors.NONE, partitions: [] });
    });
    const end = serveUnary(End, (_request, _peer, reply) =>
      reply({ error: Errors.NONE, producerId: 1, producerEpoch: 1 }),
    );
    world.listen('broker-2:9092', new Map([...brokers.services(2), [CommitOffsets.path, commit], [End.path, end]]));
    await world.sleep(1000);
    brokers.frozen.add(1);
    groups.coordinator = 2;
    void consumer.commit([{ ...web, offset: 1 }]);
    await world.sleep(1000);
    brokers.frozen.delete(1);
    await world.settle(cluster.producer({ transactionalId: 'billing-1' }).transaction((tx) => tx.commit(consumer)));
    expect(found).toEqual([1]);
  });
});
