import { connect } from '@moldau/client';
import { expect, test } from 'vitest';
import { startKafkaNodes } from '../kit/clusters/apache-kafka.ts';
import { moveKafkaLeaders } from '../kit/clusters/move-kafka-leaders.ts';
import { until } from '../kit/until.ts';

test('a coordinator that has just moved reports the last committed offset, also during a transaction', async () => {
  // A follower learns of the high watermark with its next fetch response, so long fetches keep a new leader's behind.
  await using kafka = await startKafkaNodes(3, { settings: { 'replica.fetch.wait.max.ms': 3000 } });
  await using client = await connect({ bootstrap: kafka.bootstrap, protocol: 'kafka' });
  const { admin } = client;
  await admin.createTopic({ name: 'orders', partitions: 3 });
  const partition = { topic: 'orders', partition: 0 };
  const coordinator = async () => (await admin.describeGroups(['billing']))[0]!.coordinator;
  for (const offset of [10, 20, 30]) {
    await admin.alterGroupOffsets('billing', [{ ...partition, offset: offset - 1 }]);
    await admin.alterGroupOffsets('billing', [{ ...partition, offset }]);
    const former = await coordinator();
    await moveKafkaLeaders(kafka, former);
    await until('the coordinator has moved', async () => (await coordinator()) !== former);
    expect(await admin.groupOffsets('billing')).toMatchObject([{ ...partition, offset }]);
  }

  // The offsets of the first group are pending while the transaction waits to send those of the second.
  const isPending = Promise.withResolvers<void>();
  const mayEnd = Promise.withResolvers<string>();
  const offsets = { memberId: '', memberEpoch: -1, offsets: [{ ...partition, offset: 40 }], ended() {} };
  const resolveMemberId = () => {
    isPending.resolve();
    return mayEnd.promise;
  };
  const transaction = client.producer({ transactionalId: 'billing' }).transaction((tx) => {
    tx.commit({ handOver: () => ({ ...offsets, group: 'billing' }) });
    tx.commit({ handOver: () => ({ ...offsets, group: 'other', resolveMemberId }) });
  });
  await isPending.promise;
  expect(await admin.groupOffsets('billing')).toMatchObject([{ ...partition, offset: 30 }]);
  mayEnd.resolve('');
  await transaction;
});
