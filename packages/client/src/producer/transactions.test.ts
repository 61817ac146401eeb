import { Errors } from '@moldau/core';
import { methods, serveUnary } from '@moldau/rpc';
import { expect, test } from 'vitest';
import { startHarness } from '../testing/client-harness.ts';
import type { HandedOver } from './transaction.ts';

test.each([
  ['aborted', 'its producer is fenced', 'PRODUCER_FENCED', [Errors.PRODUCER_FENCED]],
  ['unknown', 'it is fenced after a retry', 'PRODUCER_FENCED', [Errors.NOT_COORDINATOR, Errors.PRODUCER_FENCED]],
  ['unknown', 'no coordinator confirms its outcome', 'REQUEST_TIMED_OUT', []],
] as const)('a transaction is %s when %s', async (outcome, _, error, errorCodes) => {
  const { world, brokers, cluster } = startHarness();
  brokers.create('web', 1);
  const left: number[] = [...errorCodes];
  const end = serveUnary(methods.Transactions.End, (_request, _peer, reply) =>
    reply({ error: left.shift() ?? Errors.NOT_COORDINATOR, producerId: -1, producerEpoch: -1 }),
  );
  const commit = serveUnary(methods.Transactions.CommitOffsets, (_request, _peer, reply) =>
    reply({ error: 0, partitions: [] }),
  );
  for (const [index, address] of brokers.bootstrap.entries())
    world.listen(
      address,
      new Map([
        ...brokers.services(index + 1),
        [methods.Transactions.End.path, end],
        [methods.Transactions.CommitOffsets.path, commit],
      ]),
    );
  const outcomes: string[] = [];
  const offsets = { group: 'billing', memberId: '', memberEpoch: -1, offsets: [] };
  const handedOver: HandedOver = { ...offsets, ended: (how) => outcomes.push(how) };
  const producer = cluster.producer({ transactionalId: 'billing-1' });
  const run = producer.transaction((transaction) => transaction.commit({ handOver: () => handedOver }));
  await expect(world.settle(run)).rejects.toMatchObject({ error });
  expect(outcomes).toEqual([outcome]);
});

test('a producer continues after offsets that arrived too late for their transaction', async () => {
  const { world, brokers, cluster } = startHarness();
  const errorCodes = [Errors.INVALID_PRODUCER_EPOCH, Errors.NONE];
  const commits: boolean[] = [];
  const end = serveUnary(methods.Transactions.End, ({ commit: isCommit }, _peer, reply) => {
    commits.push(isCommit);
    reply({ error: Errors.NONE, producerId: 1, producerEpoch: 1 });
  });
  const commit = serveUnary(methods.Transactions.CommitOffsets, (_request, _peer, reply) =>
    reply({ error: errorCodes.shift()!, partitions: [] }),
  );
  const transactions = new Map([
    [methods.Transactions.End.path, end],
    [methods.Transactions.CommitOffsets.path, commit],
  ]);
  for (const [index, address] of brokers.bootstrap.entries())
    world.listen(address, new Map([...brokers.services(index + 1), ...transactions]));
  const handedOver: HandedOver = { group: 'billing', memberId: '', memberEpoch: -1, offsets: [], ended() {} };
  const producer = cluster.producer({ transactionalId: 'billing-1' });
  const run = () => world.settle(producer.transaction((tx) => tx.commit({ handOver: () => handedOver })));
  await expect(run()).rejects.toMatchObject({ error: 'TRANSACTION_ABORTABLE' });
  await run();
  expect(commits).toEqual([false, true]);
});
