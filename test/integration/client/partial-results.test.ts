// Admin calls that need several requests, of which one fails.
import { Errors } from '@moldau/core';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { messages, methods } from '../../../packages/rpc/src/index.ts';
import { connectThrough } from '../../kit/load/disturbed-client.ts';

test('a transaction whose coordinator cannot describe it does not count as hanging', async () => {
  await using cluster = await startCluster({ brokers: 1, settings: { 'transaction.state.log.num.partitions': 1 } });
  const { Describe } = methods.Transactions;
  const client = connectThrough(cluster.bootstrap, (stream, method) => {
    if (method !== Describe.path) return stream;
    const receive = stream.receive.bind(stream);
    const loading = { transactionalId: 'billing', error: Errors.COORDINATOR_LOAD_IN_PROGRESS };
    const response = Describe.response.encode({ transactions: [messages.client.DescribedTransaction.create(loading)] });
    stream.receive = (handler) => receive({ ...handler, message: () => handler.message(response) });
    return stream;
  });
  await client.admin.createTopic({ name: 'web' });
  await client.producer({ transactionalId: 'billing' }).transaction(async (tx) => {
    await tx.send({ topic: 'web', value: 'x' });
    const open = await client.admin.openTransactions([{ topic: 'web', partition: 0 }]);
    expect(open).toHaveLength(1);
    await expect(client.admin.hangingTransactions(open, { timeoutMs: 1500 })).rejects.toThrow('billing');
  });
});
