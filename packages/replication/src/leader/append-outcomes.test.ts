import { type BrokerEpoch, type ErrorCode, Errors, NO_LEADER, type NodeId } from '@moldau/core';
import { metadataRecord } from '@moldau/kafka-protocol';
import { expect, test } from 'vitest';
import { ScenarioCluster } from '../testing/scenario-cluster.ts';
import type { Acks } from './parked-appends.ts';

/**
 * Clients treat these errors as "possibly written", never as proof that a record is absent
 * (docs/internals/produce-errors.md).
 */
const { REQUEST_TIMED_OUT, NOT_ENOUGH_REPLICAS_AFTER_APPEND } = Errors;
/** The client retries on the new leader, which detects duplicates. */
const { NOT_LEADER_OR_FOLLOWER } = Errors;
/** The log has been deleted, along with the record. */
const { UNKNOWN_TOPIC_OR_PARTITION } = Errors;

const DISK_FAILED = { code: 'EIO', message: 'broken' };
const nodes = (...ids: number[]) => ids as NodeId[];

const ways: [string, (cluster: ScenarioCluster) => void, ErrorCode][] = [
  ['its time is up', (cluster) => cluster.run(30_000), REQUEST_TIMED_OUT],
  ['the disk is full', ({ one: { log } }) => log.owner.onDiskFull?.(log), NOT_ENOUGH_REPLICAS_AFTER_APPEND],
  ['the disk fails', ({ one: { log } }) => log.owner.onFailed?.(log, DISK_FAILED), NOT_ENOUGH_REPLICAS_AFTER_APPEND],
  ['another broker leads', (cluster) => cluster.elect(2), NOT_LEADER_OR_FOLLOWER],
  ['the partition has no leader', (cluster) => cluster.change({ leader: NO_LEADER }), NOT_LEADER_OR_FOLLOWER],
  ['the broker registers again', ({ one }) => one.manager.registered(1e6 as BrokerEpoch), NOT_LEADER_OR_FOLLOWER],
  ['the broker stops', ({ one }) => one.manager.close(), NOT_LEADER_OR_FOLLOWER],
  [
    'the replica moves away',
    (cluster) => cluster.change({ replicas: nodes(2, 3), isr: nodes(2, 3), leader: 2 as NodeId }),
    NOT_LEADER_OR_FOLLOWER,
  ],
  [
    'the topic is deleted',
    ({ controller, registration: { topicId } }) => controller.publish(metadataRecord('RemoveTopicRecord', { topicId })),
    UNKNOWN_TOPIC_OR_PARTITION,
  ],
];

test.each(ways.flatMap(([why, end, error]) => ([-1, 1] as Acks[]).map((acks) => [why, acks, end, error] as const)))(
  'a record in the log is never reported as unwritten: %s, acks=%i',
  (_, acks, end, error) => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    const { one } = cluster;
    one.log.held = true;
    const sent = one.send('a', acks);
    expect([sent.error, one.log.values]).toEqual([undefined, ['a@1']]);
    end(cluster);
    cluster.run(10);
    expect(sent.error).toBe(error);
  },
);

test('a record in the log is never reported as unwritten: too few replicas are in sync', () => {
  const cluster = new ScenarioCluster();
  cluster.elect(1);
  cluster.broker(2).log.held = true;
  const sent = cluster.one.send('a');
  cluster.change({ isr: nodes(1) });
  cluster.run(2);
  expect(sent.error).toBe(NOT_ENOUGH_REPLICAS_AFTER_APPEND);
  const again = () => cluster.one.send('a').error;
  expect(again()).toBe(Errors.NOT_ENOUGH_REPLICAS); // The producer is not idempotent.
  cluster.one.log.producers.check = () => ({ lastSequence: 0 });
  expect(again()).toBe(NOT_ENOUGH_REPLICAS_AFTER_APPEND);
});
