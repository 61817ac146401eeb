import { Errors, type Instant, type ProducerId, type Timestamp, type TopicId } from '@moldau/core';
import { encodeBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import { ScenarioCluster } from '../testing/scenario-cluster.ts';
import { RejectedBatches } from './rejected-batches.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const place = { topicId: WEB, topicName: 'web', partition: 0 };
const [wall, unknown] = [0 as Timestamp, { knows: () => false }];
const { NONE, NOT_LEADER_OR_FOLLOWER, OUT_OF_ORDER_SEQUENCE_NUMBER } = Errors;

function sent(sequence: number, { epoch = 0, id = 7 } = {}): Buffer {
  const records = [{ key: null, value: Buffer.from('x'), headers: [], timestamp: 0 as never }];
  return encodeBatch({ records, producerId: id as ProducerId, producerEpoch: epoch, baseSequence: sequence });
}

function memory() {
  const clock = { time: 0, now: () => clock.time as Instant };
  return { clock, refused: new RejectedBatches(clock, 3) };
}

test('what was sent behind a refused batch waits until that has come again', () => {
  const { refused } = memory();
  refused.add(sent(0), place);
  refused.add(sent(30), place); // refused for overtaking
  const holdsBack = (batch: Buffer, at = place) => refused.holdsBack(batch, at, unknown);
  expect([sent(30), sent(60), sent(0)].map((batch) => holdsBack(batch))).toEqual([true, true, false]);
  expect(holdsBack(sent(30, { id: 8 }))).toBe(false);
  expect(holdsBack(sent(30, { epoch: 1 }))).toBe(false);
  expect(holdsBack(sent(30), { ...place, partition: 1 })).toBe(false);
  expect(refused.holdsBack(sent(30), place, { knows: () => true })).toBe(false); // perhaps it is in the log
  refused.taken(sent(0), place);
  expect(holdsBack(sent(30))).toBe(false);
});

test('producers without an id, and bytes that are no batch, are nobody', () => {
  const { refused } = memory();
  for (const batch of [Buffer.alloc(10), sent(-1, { id: -1 })]) refused.add(batch, place);
  expect(refused.size).toBe(0);
  refused.add(sent(0), place);
  const batches = [Buffer.alloc(10), sent(5, { id: -1 })];
  expect(batches.map((batch) => refused.holdsBack(batch, place, unknown))).toEqual([false, false]);
});

test('what no client can still count on is forgotten, and of too many the oldest', () => {
  const { clock, refused } = memory();
  refused.add(sent(0), place);
  clock.time += 60 * 60_000;
  expect(refused.holdsBack(sent(1), place, unknown)).toBe(false);
  for (const id of [1, 2, 3, 4]) refused.add(sent(0, { id }), place);
  const held = [1, 2, 3, 4].map((id) => refused.holdsBack(sent(1, { id }), place, unknown));
  expect(held).toEqual([false, true, true, true]);
});

test('a batch refused by a follower is not overtaken once it leads, nor one refused in an earlier leader epoch', () => {
  const cluster = new ScenarioCluster();
  cluster.elect(2);
  const { partition } = cluster.broker(1);
  const append = (sequence: number) => partition.append(sent(sequence), -1, wall).error;
  expect(append(0)).toBe(NOT_LEADER_OR_FOLLOWER);
  cluster.elect(1);
  expect(append(1)).toBe(OUT_OF_ORDER_SEQUENCE_NUMBER);
  cluster.elect(1);
  expect([append(1), append(0), append(1)]).toEqual([OUT_OF_ORDER_SEQUENCE_NUMBER, NONE, NONE]);
});
