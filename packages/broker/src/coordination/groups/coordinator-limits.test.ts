import { Errors, errorInfo, type TopicId } from '@moldau/core';
import { ScenarioNode } from '@moldau/replication/testing';
import { messages, methods, openStream } from '@moldau/rpc';
import { describe, expect, test } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';
import { TransactionalClient } from '../../testing/transactional-client.ts';
import { TRANSACTIONS_TOPIC } from '../transactions/transaction-coordinator.ts';
import { OFFSETS_TOPIC } from './group-coordinator.ts';

const web = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const offsets = 'AAAAAAAAAAAAAAAAAAAACQ' as TopicId;
const transactions = 'AAAAAAAAAAAAAAAAAAAADA' as TopicId;
const longest = 'x'.repeat(32_767);
/** Half as many characters as the limit has bytes. */
const tooLong = 'é'.repeat(16_384);
const longName = 'x'.repeat(4_097);
const partitions = [{ partitionIndex: 0, committedOffset: 7, committedMetadata: '' }];
const range = { name: 'range', metadata: Buffer.alloc(0) };
const JOIN = {
  groupId: 'billing',
  sessionTimeoutMs: 60_000,
  rebalanceTimeoutMs: 60_000,
  memberId: '',
  protocolType: 'connect',
  protocols: [range],
};
const HEARTBEAT = {
  groupId: 'billing',
  memberId: 'member',
  memberEpoch: 0,
  rebalanceTimeoutMs: 1_000,
  subscribedTopicNames: ['web'],
  topicPartitions: [],
};

function setUp() {
  const cluster = new BrokerCluster({ configuration: { 'group.initial.rebalance.delay.ms': 0 } });
  cluster.createTopic({ id: web, name: 'web', replicas: [1] });
  cluster.createTopic({ id: offsets, name: OFFSETS_TOPIC, replicas: [1] });
  cluster.createTopic({ id: transactions, name: TRANSACTIONS_TOPIC, replicas: [1] });
  const client = cluster.broker().connect();
  const commit = (groupId: string, committed = partitions) =>
    client.call('offsetCommit', { groupId, memberId: '', topics: [{ topicId: web, partitions: committed }] }).topics[0]!
      .partitions[0]!.errorCode;
  const fetchOffset = (groupId: string) =>
    client.call('offsetFetch', { groups: [{ groupId, topics: null }] }).groups[0]!.topics[0]?.partitions[0]
      ?.committedOffset;
  return { cluster, client, commit, fetchOffset };
}

describe('a group id', () => {
  test('of 32,767 bytes is stored, loaded after a failover, and deleted', () => {
    const { cluster, client, commit, fetchOffset } = setUp();
    const other = `${longest.slice(1)}y`;
    expect([commit(longest), fetchOffset(other), commit(other)]).toEqual([Errors.NONE, undefined, Errors.NONE]);
    cluster.elect(offsets, 0, -1);
    cluster.elect(offsets, 0, 1);
    const { results } = client.call('deleteGroups', { groupsNames: [longest, longest] });
    expect(results.map(({ errorCode }) => errorCode)).toEqual([Errors.NONE]);
    expect([fetchOffset(longest), fetchOffset(other)]).toEqual([undefined, 7]);
  });

  test('of more bytes is rejected on the Kafka protocol', () => {
    const { cluster, client, commit } = setUp();
    const rejected = { errorCode: Errors.INVALID_GROUP_ID, errorMessage: expect.stringContaining('32,767') };
    expect(client.call('findCoordinator', { keyType: 0, coordinatorKeys: [tooLong] }).coordinators[0]).toMatchObject(
      rejected,
    );
    expect(client.call('consumerGroupHeartbeat', { ...HEARTBEAT, groupId: tooLong })).toMatchObject(rejected);
    const producer = new TransactionalClient(client, 'payments');
    producer.init();
    const { transactionalId, producerId, producerEpoch } = producer;
    expect([
      commit(tooLong),
      client.call('joinGroup', { ...JOIN, groupId: tooLong }).errorCode,
      client.call('addOffsetsToTxn', { transactionalId, producerId, producerEpoch, groupId: tooLong }).errorCode,
      producer.commitOffset(client, tooLong, web, 'web', 7),
    ]).toEqual(Array(4).fill(Errors.INVALID_GROUP_ID));
    const { transactionStates } = client.call('describeTransactions', { transactionalIds: [transactionalId] });
    expect(transactionStates[0]!.transactionState).toBe('Empty');
    expect(cluster.log.filter((queue) => queue.includes('internal error'))).toEqual([]);
  });

  test('of more bytes is rejected on gRPC', () => {
    const broker = setUp().cluster.broker();
    const request = { groups: [tooLong], transactionalIds: [tooLong] };
    expect(broker.call(methods.Groups.FindCoordinators, request).coordinators).toMatchObject([
      { error: Errors.INVALID_GROUP_ID, message: 'the group id has 32,768 bytes, and the limit is 32,767' },
      { error: Errors.INVALID_REQUEST, message: 'the transactional id has 32,768 bytes, and the limit is 32,767' },
    ]);
    const commit = messages.client.CommitOffsetsRequest.create({
      group: tooLong,
      offsets: [messages.client.OffsetToCommit.create({ topic: 'web', offset: 7 })],
    });
    const { error } = broker.call(methods.Groups.CommitOffsets, commit).partitions[0]!;
    expect(errorInfo(error)).toMatchObject({ name: 'INVALID_GROUP_ID', meaning: expect.stringContaining('32,767') });
  });
});

test('a transactional id has at most 32,767 bytes', () => {
  const { client } = setUp();
  const [accepted, rejected] = [new TransactionalClient(client, longest), new TransactionalClient(client, tooLong)];
  expect([accepted.init(), accepted.produce(client, web, 'web', 'a'), accepted.end(true)]).toEqual([0, 0, 0]);
  expect(rejected.init()).toBe(Errors.INVALID_REQUEST);
  Object.assign(rejected, { producerId: 1, producerEpoch: 0 });
  expect(rejected.produce(client, web, 'web', 'a')).toBe(Errors.INVALID_REQUEST);
});

test.each([
  ['member id', { memberId: longName }, '4,096'],
  ['instance id', { instanceId: longName }, '4,096'],
  ['rack id', { rackId: longName }, '4,096'],
  ['topic name', { subscribedTopicNames: [longName] }, '4,096'],
])('ConsumerGroupHeartbeat names the limit for its %s', (what, fields, limit) => {
  const { errorCode, errorMessage } = setUp().client.call('consumerGroupHeartbeat', { ...HEARTBEAT, ...fields });
  expect([errorCode, errorMessage]).toEqual([Errors.INVALID_REQUEST, expect.stringMatching(`${what}.*${limit}`)]);
});

test.each([
  ['subscribed topics', { topics: Array<string>(100_001).fill('web'), clientId: '' }, '100,000'],
  ['client id', { topics: ['web'], clientId: tooLong }, '32,767'],
  ['group id', { topics: ['web'], group: tooLong }, '32,767'],
])('the member stream of gRPC names the limit for its %s', (what, { topics, ...fields }, limit) => {
  const { cluster } = setUp();
  const { transport } = new ScenarioNode(cluster.world, 'member');
  const received: string[] = [];
  const handler = { message: ({ message }: messages.client.MemberResponse) => received.push(message), closed() {} };
  const subscription = { topics, pattern: '', assignor: '', rebalanceTimeoutMs: 1_000 };
  const request = { group: 'billing', memberId: 'member', heartbeat: 1, held: { topics: [] }, subscription, ...fields };
  openStream(transport, cluster.broker().node.name, methods.Membership.Member, 'control', handler).send(
    messages.client.MemberRequest.create(request),
  );
  cluster.run(50);
  expect(received).toEqual([expect.stringMatching(`${what}.*${limit}`)]);
});

test('names of 4,096 bytes are accepted', () => {
  const name = longName.slice(1);
  const request = { ...HEARTBEAT, memberId: name, instanceId: name, rackId: name, subscribedTopicNames: [name] };
  expect(setUp().client.call('consumerGroupHeartbeat', request).errorCode).toBe(Errors.NONE);
});

test.each([
  ['member id', { memberId: longName }, Errors.UNKNOWN_MEMBER_ID, '4,096'],
  ['instance id', { groupInstanceId: longName }, Errors.INVALID_REQUEST, '4,096'],
  ['protocol type', { protocolType: longName }, Errors.INVALID_REQUEST, '4,096'],
  ['protocol name', { protocols: [{ ...range, name: longName }] }, Errors.INVALID_REQUEST, '4,096'],
  ['protocols', { protocols: Array(101).fill(range) }, Errors.INVALID_REQUEST, '100'],
  [
    'metadata',
    { protocols: [{ ...range, metadata: Buffer.alloc(2 ** 24 + 1) }] },
    Errors.INVALID_REQUEST,
    '16,777,216',
  ],
])('JoinGroup has no error message, so the broker logs the limit for its %s', (what, fields, error, limit) => {
  const { cluster, client } = setUp();
  for (let i = 0; i < 2; i++) expect(client.call('joinGroup', { ...JOIN, ...fields }).errorCode).toBe(error);
  expect(cluster.log.filter((queue) => new RegExp(`${what}.*${limit}`).test(queue))).toHaveLength(1);
});

test('a partition that one commit names many times is stored once, with its last offset', () => {
  const { cluster, commit, fetchOffset } = setUp();
  const repeated = Array.from({ length: 100 }, (_, committedOffset) => ({ ...partitions[0]!, committedOffset }));
  expect([commit('billing', repeated), fetchOffset('billing')]).toEqual([Errors.NONE, 99]);
  expect(cluster.broker().log(offsets).endOffset).toBe(1);
});

test('a request cannot multiply its response by repeating a group, and keeps its order', () => {
  const { client, commit } = setUp();
  commit('billing');
  const ids = [...Array.from({ length: 12 }, () => 'billing'), 'other'];
  const responses = [
    client.call('describeGroups', { groups: ids, includeAuthorizedOperations: false }),
    client.call('consumerGroupDescribe', { groupIds: ids, includeAuthorizedOperations: false }),
    client.call('offsetFetch', { groups: ids.map((groupId) => ({ groupId, topics: null })) }),
  ];
  for (const { groups } of responses) {
    expect(groups.map(({ groupId }) => groupId)).toEqual(ids);
    const rejected = groups.flatMap(({ errorCode }, index) => (errorCode === Errors.INVALID_REQUEST ? index : []));
    expect(rejected).toEqual([10, 11]);
  }
});

test('an OffsetFetch may repeat a group for other partitions, but not one partition without limit', () => {
  const { client, commit } = setUp();
  commit('billing');
  const errors = (entries: readonly number[][]) =>
    client
      .call('offsetFetch', {
        groups: entries.map((partitionIndexes) => ({
          groupId: 'billing',
          topics: [{ topicId: web, partitionIndexes }],
        })),
      })
      .groups.map(({ errorCode }) => errorCode);
  const distinct = Array.from({ length: 12 }, (_, index) => [index]);
  expect(errors(distinct)).toEqual(distinct.map(() => Errors.NONE));
  expect(errors([Array(10).fill(0), [0], [1]])).toEqual([Errors.NONE, Errors.INVALID_REQUEST, Errors.NONE]);
  expect(errors([Array(11).fill(0)])).toEqual([Errors.INVALID_REQUEST]);
});

test('DescribeTransactions and DescribeProducers describe a resource at most ten times', () => {
  const { client } = setUp();
  new TransactionalClient(client, 'ledger', 'before').init();
  const expected = [...Array(10).fill(Errors.NONE), Errors.INVALID_REQUEST];
  const { transactionStates } = client.call('describeTransactions', { transactionalIds: Array(11).fill('ledger') });
  expect(transactionStates.map(({ errorCode }) => errorCode)).toEqual(expected);
  const topics = [6, 5].map((count) => ({ name: 'web', partitionIndexes: Array(count).fill(0) }));
  const described = client.call('describeProducers', { topics }).topics.flatMap((topic) => topic.partitions);
  expect(described.map(({ errorCode }) => errorCode)).toEqual(expected);
});
