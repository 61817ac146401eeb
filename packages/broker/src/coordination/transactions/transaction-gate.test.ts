import type { Clock, ErrorCode, Instant, LeaderEpoch, ProducerId, Timers } from '@moldau/core';
import { defaultConfiguration, Errors } from '@moldau/core';
import { ClusterImage } from '@moldau/metadata';
import type { Partition } from '@moldau/replication';
import { ScenarioNode, ScenarioWorld } from '@moldau/replication/testing';
import { expect, test } from 'vitest';
import { type Entrant, TransactionGate } from './transaction-gate.ts';

const partition = { topicName: 'web', partition: 0, leaderEpoch: 0 as LeaderEpoch } as Partition;

test('a producer that goes over to transactions with epochs waits until its last one has ended', () => {
  const asked: number[] = [];
  const gate = new TransactionGate({
    image: new ClusterImage(),
    configuration: defaultConfiguration(),
    clock: { now: () => 0 as Instant } as Clock,
    timers: { at: () => ({ cancel() {} }) } as Timers,
    join: ({ version }, _, done) => {
      asked.push(version);
      done(version === 1 ? Errors.NONE : Errors.CONCURRENT_TRANSACTIONS);
    },
  });
  const told: ErrorCode[] = [];
  const enter = (version: Entrant['version']) => {
    const entrant = { transactionalId: 'payments', producerId: 1 as ProducerId, producerEpoch: 0, version };
    gate.enter(entrant, [partition], (error) => told.push(error));
  };
  for (const version of [1, 1, 2] as const) enter(version);
  expect([asked, told]).toEqual([
    [1, 2],
    [Errors.NONE, Errors.NONE],
  ]);
});

test.each([
  ['at once when a marker overtook its consent', Errors.NONE, 0],
  ['after a pause when it refused', Errors.CONCURRENT_TRANSACTIONS, 20],
])('the coordinator is asked again %s', (_, first, pauseMs) => {
  const world = new ScenarioWorld();
  const { clock, timers } = new ScenarioNode(world, 'broker:1');
  const questions: { readonly at: Instant; readonly answer: (error: ErrorCode) => void }[] = [];
  const gate = new TransactionGate({
    image: new ClusterImage(),
    configuration: defaultConfiguration(),
    clock,
    timers,
    join: (_entrant, _partitions, answer) => questions.push({ at: clock.now(), answer }),
  });
  const told: ErrorCode[] = [];
  const entrant = { transactionalId: 'payments', producerId: 1 as ProducerId, producerEpoch: 0, version: 2 } as const;
  gate.enter(entrant, [partition], (error) => told.push(error));
  gate.markerCame(partition, entrant.producerId);
  questions[0]!.answer(first);
  world.run(50);
  expect(questions.map(({ at }) => at - questions[0]!.at)).toEqual([0, pauseMs]);
  expect(told).toEqual([]);
  questions[1]!.answer(Errors.NONE);
  expect(told).toEqual([Errors.NONE]);
});
