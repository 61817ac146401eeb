import {
  Errors,
  type Instant,
  type Offset,
  type ProducerId,
  type Timestamp,
  type TopicId,
  ZERO_UUID,
} from '@moldau/core';
import { encodeBatch } from '@moldau/records';
import { ProducerState } from '@moldau/storage';
import { describe, expect, test } from 'vitest';
import { ScenarioCluster } from '../testing/scenario-cluster.ts';
import { RejectedBatches } from './rejected-batches.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const destination = { topicId: WEB, topicName: 'web', partition: 0 };
const [wall, unknown] = [0 as Timestamp, { checksSequence: () => false }];
const { NONE, NOT_LEADER_OR_FOLLOWER, OUT_OF_ORDER_SEQUENCE_NUMBER } = Errors;

function sent(sequence: number, { epoch = 0, id = 7 } = {}): Buffer {
  const records = [{ key: null, value: Buffer.from('x'), headers: [], timestamp: 0 as never }];
  return encodeBatch({ records, producerId: id as ProducerId, producerEpoch: epoch, baseSequence: sequence });
}

function memory(producerExpirationMs = 86_400_000) {
  const clock = { time: 0, now: () => clock.time as Instant };
  return { clock, rejected: new RejectedBatches(clock, () => producerExpirationMs, 3) };
}

test('later batches are blocked until the rejected batch is retried', () => {
  const { rejected } = memory();
  rejected.add(sent(0), destination);
  rejected.add(sent(30), destination); // It was rejected for overtaking.
  const isBlocked = (batch: Buffer, at = destination) => rejected.isBlocked(batch, at, unknown);
  expect([sent(30), sent(60), sent(0)].map((batch) => isBlocked(batch))).toEqual([true, true, false]);
  expect(isBlocked(sent(30, { id: 8 }))).toBe(false);
  expect(isBlocked(sent(30, { epoch: 1 }))).toBe(false);
  expect(isBlocked(sent(30), { ...destination, partition: 1 })).toBe(false);
  // The log checks a known producer.
  expect(rejected.isBlocked(sent(30), destination, { checksSequence: () => true })).toBe(false);
  rejected.accepted(sent(0), destination);
  expect(isBlocked(sent(30))).toBe(false);
});

test('batches without a producer id, and truncated batches, are ignored', () => {
  const { rejected } = memory();
  for (const batch of [Buffer.alloc(10), sent(-1, { id: -1 })]) rejected.add(batch, destination);
  expect(rejected.size).toBe(0);
  rejected.add(sent(0), destination);
  const batches = [Buffer.alloc(10), sent(5, { id: -1 })];
  expect(batches.map((batch) => rejected.isBlocked(batch, destination, unknown))).toEqual([false, false]);
});

test('entries expire, and the oldest are evicted when there are too many', () => {
  const { clock, rejected } = memory();
  rejected.add(sent(0), destination);
  clock.time += 60 * 60_000;
  expect(rejected.isBlocked(sent(1), destination, unknown)).toBe(false);
  for (const id of [1, 2, 3, 4]) rejected.add(sent(0, { id }), destination);
  const held = [1, 2, 3, 4].map((id) => rejected.isBlocked(sent(1, { id }), destination, unknown));
  expect(held).toEqual([false, true, true, true]);
});

test('a batch rejected by a follower or in an earlier leader epoch is not overtaken on the new leader', () => {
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

describe('a batch whose predecessor may still wait at the former leader (I2)', () => {
  function newLeader() {
    const cluster = new ScenarioCluster();
    cluster.elect(2);
    cluster.elect(1);
    return (...sequences: number[]) =>
      sequences.map((each) => cluster.one.partition.append(sent(each), -1, wall).error);
  }

  test('is rejected, so that the producer retries its batches in order', () => {
    const append = newLeader();
    expect(append(1, 2)).toEqual([NOT_LEADER_OR_FOLLOWER, NOT_LEADER_OR_FOLLOWER]);
    expect(append(0, 1, 2)).toEqual([NONE, NONE, NONE]);
  });

  test('is appended when it is retried, because the producer may have expired', () => {
    const append = newLeader();
    expect(append(8, 9, 7)).toEqual([NOT_LEADER_OR_FOLLOWER, NOT_LEADER_OR_FOLLOWER, NOT_LEADER_OR_FOLLOWER]);
    expect(append(7, 8, 9)).toEqual([NONE, NONE, NONE]);
  });

  test('needs no retry if the log knows the producer, or if no former leader can have a batch', () => {
    const { clock, rejected } = memory();
    const demandsRetry = (leaderEpoch: number, producers = unknown) =>
      rejected.demandRetry(sent(1), destination, producers, { leaderEpoch, since: 0 as Instant });
    expect([demandsRetry(0), demandsRetry(1, { checksSequence: () => true })]).toEqual([false, false]);
    clock.time = 5 * 60_000;
    expect(demandsRetry(1)).toBe(false);
  });
});

test('a rejection is forgotten before a producer that has retried it elsewhere can expire', () => {
  const { clock, rejected } = memory(15_000);
  rejected.add(sent(0), destination);
  clock.time = 14_999;
  expect(rejected.isBlocked(sent(1), destination, unknown)).toBe(true);
  clock.time = 15_000;
  expect(rejected.isBlocked(sent(1), destination, unknown)).toBe(false);
});

test("only one partition's rejections are forgotten, under its id and under its name", () => {
  const { rejected } = memory();
  const other = { ...destination, partition: 10 };
  rejected.add(sent(0), destination);
  rejected.add(sent(0), { ...destination, topicId: ZERO_UUID as TopicId });
  rejected.add(sent(0), other);
  rejected.forget(destination);
  expect([destination, other].map((each) => rejected.isBlocked(sent(1), each, unknown))).toEqual([false, true]);
});

test('a rejection blocks nothing once the replica has skipped deleted records, which may include the retry', () => {
  const cluster = new ScenarioCluster();
  cluster.elect(2, [2, 3]);
  const append = (id: number, sequence: number) => cluster.broker(id).partition.append(sent(sequence), -1, wall).error;
  cluster.one.log.held = true;
  expect([append(1, 0), append(2, 0)]).toEqual([NOT_LEADER_OR_FOLLOWER, NONE]);
  cluster.run(20);
  cluster.one.log.truncateTo(0 as Offset);
  cluster.one.log.held = false;
  cluster.broker(2).log.raiseStartOffset(1 as Offset);
  cluster.elect(2);
  cluster.run(200);
  cluster.elect(1);
  expect([cluster.one.log.startOffset, append(1, 1), append(1, 1)]).toEqual([1, NOT_LEADER_OR_FOLLOWER, NONE]);
});

test.each([
  [4, OUT_OF_ORDER_SEQUENCE_NUMBER],
  [5, NONE],
])('a rejection of sequence 5 outlives a producer that expires at sequence %i only if it is missing', (last, error) => {
  const cluster = new ScenarioCluster();
  cluster.elect(2);
  const { partition, log } = cluster.one;
  expect(partition.append(sent(5), -1, wall).error).toBe(NOT_LEADER_OR_FOLLOWER);
  const state = new ProducerState();
  state.replay(sent(last), 0);
  for (const now of [0, 1])
    state.expire(now as Instant, 1, (id, entry) => log.owner.onProducerExpired?.(log, id, entry));
  cluster.elect(1);
  partition.append(sent(6), -1, wall); // A new leader demands a retry.
  expect(partition.append(sent(6), -1, wall).error).toBe(error);
});
