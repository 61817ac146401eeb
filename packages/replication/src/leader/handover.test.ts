import { Errors, type NodeId, type ProducerId, type Timestamp, type TopicId, uuidToBytes } from '@moldau/core';
import { changeToRecord } from '@moldau/metadata';
import { encodeBatch } from '@moldau/records';
import type { messages } from '@moldau/rpc';
import { expect, test } from 'vitest';
import { ScenarioCluster, type Sent } from '../testing/scenario-cluster.ts';

type Respond = (response: messages.peer.AlterPartitionResponse | undefined) => void;
type Attempt = { readonly request: messages.peer.AlterPartitionRequest; readonly respond: Respond };

const TIMEOUT_MS = 300;

function requestHandover(cluster: ScenarioCluster, fields: Partial<messages.peer.WantedHandover> = {}, ms = 10): void {
  const { topicId, partition, leaderEpoch, partitionEpoch } = cluster.registration;
  const wanted = { topicId: uuidToBytes(topicId), partition, leaderEpoch, partitionEpoch, successors: [2] };
  const partitions = [{ ...wanted, isLeaving: false, ...fields }];
  cluster.one.manager.handovers.request({ partitions, timeoutMs: TIMEOUT_MS });
  cluster.run(ms);
}

/** Broker 1 leads, and the test decides the outcome of each of its proposals. */
function leading(): { cluster: ScenarioCluster; attempts: Attempt[] } {
  const cluster = new ScenarioCluster();
  const attempts: Attempt[] = [];
  cluster.elect(1);
  cluster.one.send('first', 1);
  cluster.run(10);
  cluster.alterPartition = (request, respond) => attempts.push({ request, respond });
  return { cluster, attempts };
}

function proposing(): ReturnType<typeof leading> {
  const { cluster, attempts } = leading();
  requestHandover(cluster);
  expect(attempts.map(successorOf)).toEqual([2]);
  return { cluster, attempts };
}

function successorOf({ request }: Attempt): number | undefined {
  return request.partitions[0]!.successor?.brokerId;
}

function reject({ respond }: Attempt): void {
  const result = { error: Errors.INELIGIBLE_REPLICA, leader: 0, leaderEpoch: 0, partitionEpoch: 0, isr: [] };
  respond({ error: Errors.NONE, leaderId: 0, partitions: [result] });
}

function append({ one, registration }: ScenarioCluster, batches: Buffer, timeoutMs: number): Sent {
  const sent: Sent = {};
  const partitions = [{ topicId: registration.topicId, topicName: 'web', partition: 0, batches }];
  one.manager.append({ acks: 1, timeoutMs, partitions }, 0 as Timestamp, ([result]) => (sent.error = result!.error));
  return sent;
}

const records = [{ timestamp: 0 as Timestamp, value: Buffer.from('own') }];

test('the held writes are rejected without a trace once the successor leads', () => {
  const { cluster } = proposing();
  const sent = [cluster.one.send('a', 1), cluster.one.send('b', -1), cluster.one.send('c', 0)];
  cluster.run(50);
  expect([sent, cluster.one.log.values]).toEqual([[{}, {}, {}], ['first@1']]);
  cluster.elect(2);
  expect(sent.map(({ error }) => error)).toEqual(Array(3).fill(Errors.NOT_LEADER_OR_FOLLOWER));
  expect(cluster.one.log.values).toEqual(['first@1']);
});

test.each<[string, (cluster: ScenarioCluster, attempt: Attempt) => void]>([
  ['the proposal is rejected', (_, attempt) => reject(attempt)],
  ['the partition epoch has risen', (cluster) => cluster.change({})],
  [
    'an older controller has ignored the successor',
    (cluster, { request, respond }) => respond(cluster.decide(request)),
  ],
])('the held writes are appended in order when %s', (_, end) => {
  const { cluster, attempts } = proposing();
  cluster.broker(2).log.held = true;
  const sent = [cluster.one.send('a', 1), cluster.one.send('b', 1)];
  end(cluster, attempts[0]!);
  cluster.run(10);
  expect(sent).toEqual([1, 2].map((offset) => ({ error: Errors.NONE, offset })));
});

test('while a lost proposal may still commit, acks=1 waits for the successor', () => {
  const { cluster, attempts } = proposing();
  cluster.broker(2).log.held = true;
  const sent = cluster.one.send('a', 1);
  attempts[0]!.respond(undefined);
  cluster.run(150);
  reject(attempts[1]!);
  cluster.run(TIMEOUT_MS);
  expect([sent.error, cluster.one.log.values]).toEqual([undefined, ['first@1', 'a@1']]);
  // The leader proposes the unchanged state instead, which makes the lost proposal invalid.
  expect(attempts.map(successorOf)).toEqual([2, 2, undefined]);
  attempts[2]!.respond(cluster.decide(attempts[2]!.request));
  cluster.run(10);
  const later = cluster.one.send('b', 1);
  cluster.run(10);
  expect(later.error).toBe(Errors.NONE);
});

test('a held write that has timed out is never appended', () => {
  const { cluster, attempts } = proposing();
  const sent = append(cluster, encodeBatch({ records }), 20);
  cluster.run(50);
  reject(attempts[0]!);
  cluster.run(10);
  expect([sent.error, cluster.one.log.values]).toEqual([Errors.REQUEST_TIMED_OUT, ['first@1']]);
});

test('a transactional batch is appended before a marker can overtake it, and waits for the successor', () => {
  const { cluster } = proposing();
  cluster.broker(2).log.held = true;
  const producer = { producerId: 7 as ProducerId, producerEpoch: 0, baseSequence: 0, transactional: true };
  const sent = append(cluster, encodeBatch({ records, ...producer }), 30_000);
  expect(cluster.one.log.values).toEqual(['first@1', 'own@1']);
  cluster.run(50);
  expect(sent.error).toBeUndefined();
});

test('a successor that lacks records is not proposed, and the leader logs that once', () => {
  const { cluster, attempts } = leading();
  cluster.broker(2).log.held = true;
  cluster.one.send('a', 1);
  requestHandover(cluster);
  const sent = cluster.one.send('b', 1);
  cluster.run(10);
  expect(sent.error).toBe(Errors.NONE);
  cluster.run(TIMEOUT_MS);
  expect(attempts).toEqual([]);
  expect(cluster.warnings).toMatchObject([{ topic: 'web', partition: 0, successors: [2] }]);
});

test('a request that arrives before its metadata waits for it', () => {
  const { cluster, attempts } = leading();
  requestHandover(cluster, { partitionEpoch: cluster.registration.partitionEpoch + 1 });
  expect(attempts).toEqual([]);
  cluster.change({});
  cluster.run(10);
  expect(attempts.map(successorOf)).toEqual([2]);
});

test('a broker that closes rejects the held writes', () => {
  const { cluster } = proposing();
  const sent = cluster.one.send('a', 1);
  cluster.one.manager.close();
  expect(sent.error).toBe(Errors.NOT_LEADER_OR_FOLLOWER);
});

test('a leader that never gets a handover request reminds the controller of its removal', () => {
  const { cluster, attempts } = leading();
  cluster.change({ removing: [1 as NodeId] });
  cluster.run(300);
  expect(attempts.map(successorOf)).toEqual([undefined]);
});

test('a shutdown holds writes at once, also if an earlier handover still waits for its successor', () => {
  const { cluster } = leading();
  cluster.broker(2).log.held = true;
  cluster.one.send('second', 1);
  requestHandover(cluster);
  requestHandover(cluster, { isLeaving: true });
  const sent = cluster.one.send('third', 1);
  cluster.run(50);
  expect(sent).toEqual({});
});

test('a shutdown holds writes at once, also behind requests that wait for their turn', () => {
  const { cluster } = leading();
  const { controller } = cluster;
  const id = 'AAAAAAAAAAAAAAAAAAAADA' as TopicId;
  controller.createTopic({ id, name: 'many', replicas: [1, 2], partitions: 501 });
  const many = () => controller.image.topics.get(id)!.partitions;
  controller.publish(...many().map((each) => changeToRecord(each, { leader: 1 as NodeId })));
  cluster.run(10);
  const wanted = { topicId: uuidToBytes(id), successors: [2], isLeaving: false };
  const partitions = many().map((each) => ({ ...each, ...wanted }));
  cluster.one.manager.handovers.request({ partitions, timeoutMs: TIMEOUT_MS });
  requestHandover(cluster, { isLeaving: true });
  const sent = cluster.one.send('second', 1);
  cluster.run(50);
  expect(sent).toEqual({});
});

test('a successor that has fetched more makes progress, although its flush still runs', () => {
  const { cluster } = leading();
  cluster.broker(2).log.held = true;
  cluster.one.send('second', 1);
  requestHandover(cluster, { isLeaving: true }, 0);
  const { handovers } = cluster.one.manager;
  const before = handovers.progress;
  cluster.run(100);
  expect([cluster.broker(2).log.values.length, handovers.progress > before]).toEqual([2, true]);
});
