import type { Clock, ErrorCode, Instant, LeaderEpoch, ProducerId, Timers } from '@moldau/core';
import { defaultConfiguration, Errors } from '@moldau/core';
import { ClusterImage } from '@moldau/metadata';
import type { Partition } from '@moldau/replication';
import { ScenarioNode, ScenarioWorld } from '@moldau/replication/testing';
import { collectGarbage } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { type TransactionalProducer, TransactionVerifier } from './transaction-verifier.ts';

const partition = { topicName: 'web', partition: 0, leaderEpoch: 0 as LeaderEpoch } as Partition;

test('a producer that switches to transaction version 2 waits until its previous transaction has ended', () => {
  const request: number[] = [];
  const verifier = new TransactionVerifier({
    image: new ClusterImage(),
    configuration: defaultConfiguration(),
    clock: { now: () => 0 as Instant } as Clock,
    timers: { at: () => ({ cancel() {} }) } as Timers,
    join: ({ version }, _, done) => {
      request.push(version);
      done(version === 1 ? Errors.NONE : Errors.CONCURRENT_TRANSACTIONS);
    },
  });
  const results: ErrorCode[] = [];
  const enter = (version: TransactionalProducer['version']) => {
    const producer = { transactionalId: 'payments', producerId: 1 as ProducerId, producerEpoch: 0, version };
    verifier.verify(producer, [partition], (error) => results.push(error));
  };
  for (const version of [1, 1, 2] as const) enter(version);
  expect([request, results]).toEqual([
    [1, 2],
    [Errors.NONE, Errors.NONE],
  ]);
});

test.each([
  ['at once when a marker overtook its consent', Errors.NONE, 0],
  ['after a pause when it returned an error', Errors.CONCURRENT_TRANSACTIONS, 20],
])('the coordinator is called again %s', (_, first, pauseMs) => {
  const world = new ScenarioWorld();
  const { clock, timers } = new ScenarioNode(world, 'broker:1');
  const calls: { readonly at: Instant; readonly done: (error: ErrorCode) => void }[] = [];
  const verifier = new TransactionVerifier({
    image: new ClusterImage(),
    configuration: defaultConfiguration(),
    clock,
    timers,
    join: (_producer, _partitions, done) => calls.push({ at: clock.now(), done }),
  });
  const results: ErrorCode[] = [];
  const producer = { transactionalId: 'payments', producerId: 1 as ProducerId, producerEpoch: 0, version: 2 } as const;
  verifier.verify(producer, [partition], (error) => results.push(error));
  verifier.onMarker(partition, producer.producerId);
  calls[0]!.done(first);
  world.run(50);
  expect(calls.map(({ at }) => at - calls[0]!.at)).toEqual([0, pauseMs]);
  expect(results).toEqual([]);
  calls[1]!.done(Errors.NONE);
  expect(results).toEqual([Errors.NONE]);
});

test('a follower that received a transactional write is garbage-collected after its removal', async () => {
  const { clock, timers } = new ScenarioNode(new ScenarioWorld(), 'broker:1');
  const verifier = new TransactionVerifier({
    image: new ClusterImage(),
    configuration: defaultConfiguration(),
    clock,
    timers,
    join: (_producer, _partitions, done) => done(Errors.NONE),
  });
  const producer = { transactionalId: 'payments', producerId: 1 as ProducerId, producerEpoch: 0, version: 2 } as const;
  const write = () => {
    const follower = { ...partition } as Partition;
    verifier.verify(producer, [follower], () => {});
    return new WeakRef(follower);
  };
  const removed = write();
  await new Promise(setImmediate);
  collectGarbage();
  expect([verifier, removed.deref()]).toEqual([verifier, undefined]);
});
