import { Errors, type TopicId, uuidToBytes, ZERO_UUID } from '@moldau/core';
import { apis, metadataRecord, type ResponseOf } from '@moldau/kafka-protocol';
import { SHARE_STATE_VERSION, SHARE_VERSION } from '@moldau/metadata';
import { messages, methods } from '@moldau/rpc';
import { AclResource, CLUSTER_NAME, Operation, Permission } from '@moldau/security';
import { beforeEach, describe, expect, test } from 'vitest';
import { AuthorizingCluster, PAY, WEB } from '../testing/authorizing-cluster.ts';
import { KafkaClient } from '../testing/kafka-client.ts';
import { MemoryConnection } from '../testing/memory-connection.ts';
import { batchOf, fetchRequest, produceRequest } from '../testing/requests.ts';

const { READ, WRITE, CREATE, DESCRIBE, CLUSTER_ACTION } = Operation;
const { TOPIC, GROUP, CLUSTER } = AclResource;
const { NONE, TOPIC_AUTHORIZATION_FAILED: DENIED } = Errors;

let cluster: AuthorizingCluster;
let client: KafkaClient;
let root: KafkaClient;

beforeEach(() => {
  cluster = new AuthorizingCluster({ 'offsets.topic.num.partitions': 1 });
  client = cluster.broker().connect();
  const connection = Object.assign(new MemoryConnection(cluster.broker().node), {
    identity: { principal: 'User:root', roles: [] },
  });
  cluster.broker().broker.accept(connection, 'CLIENT');
  root = new KafkaClient(connection, (ms) => cluster.run(ms));
});

const partitionsIn = ({ responses }: ResponseOf<'fetch'>) => responses.flatMap(({ partitions }) => partitions);

test('denied items keep their positions in the response, and the others are executed', () => {
  cluster.allow(WRITE, TOPIC, 'web');
  const partitions = [WEB, PAY, WEB].map((id) => ({ topicId: uuidToBytes(id), partition: 0, records: batchOf(['a']) }));
  const request = { ...messages.client.ProduceRequest.create({ acks: 1 }), partitions };
  expect(cluster.broker().call(methods.Data.Produce, request).partitions).toMatchObject([
    { error: NONE, baseOffset: 0 },
    { error: DENIED, message: `User:ANONYMOUS needs WRITE on topic with the id ${PAY}` },
    { error: NONE, baseOffset: 1 },
  ]);
  expect(cluster.broker().log(PAY).endOffset).toBe(0);
});

test('one request cannot flood the audit log', () => {
  const topics = Array.from({ length: 3000 }, (_, i) => ({ name: `topic-${i}` }));
  expect(client.call('metadata', { topics }).topics.filter(({ errorCode }) => errorCode === DENIED)).toHaveLength(3000);
  expect(cluster.takeAuditLines()).toHaveLength(1000);
});

describe('a fetch', () => {
  test('that waits gets no records once its permission is revoked (W16)', () => {
    const takeAway = cluster.allow(READ, TOPIC, 'web');
    client.send('fetch', fetchRequest(WEB, 0, { maxWaitMs: 10_000 }));
    takeAway();
    root.call('produce', produceRequest(WEB, ['secret']));
    cluster.run(20);
    const partitions = partitionsIn(client.responses()[0]!.response as ResponseOf<'fetch'>);
    expect(partitions).toMatchObject([{ errorCode: DENIED, highWatermark: -1, records: Buffer.alloc(0) }]);
    expect(cluster.takeAuditLines()).toHaveLength(1);
  });

  test('in a session is authorized for topics that it no longer names', () => {
    const takeAway = cluster.allow(READ, TOPIC, 'web');
    const { sessionId } = client.call('fetch', { ...fetchRequest(WEB, 0), sessionEpoch: 0 });
    const next = (sessionEpoch: number, requester = client) =>
      requester.call('fetch', { ...fetchRequest(WEB, 0), topics: [], sessionId, sessionEpoch });
    root.call('produce', produceRequest(WEB, ['a']));
    expect(next(1, root).errorCode).toBe(Errors.FETCH_SESSION_ID_NOT_FOUND);
    takeAway();
    expect(partitionsIn(next(1))).toMatchObject([{ errorCode: DENIED, records: Buffer.alloc(0) }]);
    cluster.allow(READ, TOPIC, 'web');
    expect(partitionsIn(next(2))[0]!.records).toEqual(expect.objectContaining({ length: batchOf(['a']).length }));
  });

  test('that is denied opens no session (W15)', () => {
    expect(client.call('fetch', { ...fetchRequest(WEB, 0), sessionEpoch: 0 }).sessionId).toBe(0);
    expect(cluster.broker().broker.fetchSessions.size).toBe(0);
  });

  test('with a replica id needs ClusterAction, whatever the client may read', () => {
    cluster.allow(READ, TOPIC, 'web');
    const asReplica = () => client.call('fetch', { ...fetchRequest(WEB, 0), replicaId: 2 }, 14);
    expect(partitionsIn(asReplica())[0]!.errorCode).toBe(DENIED);
    cluster.allow(CLUSTER_ACTION, CLUSTER, CLUSTER_NAME);
    expect(partitionsIn(asReplica())[0]!.errorCode).toBe(NONE);
  });
});

describe('metadata', () => {
  test('for all topics omits hidden ones without an audit line, and reports the authorized operations', () => {
    cluster.allow(READ, TOPIC, 'web');
    const { topics } = client.call('metadata', { topics: null, includeTopicAuthorizedOperations: true });
    expect(topics).toMatchObject([{ name: 'web', topicAuthorizedOperations: (1 << READ) | (1 << DESCRIBE) }]);
    expect(client.call('metadata', { topics: [] }, 0).topics).toHaveLength(1);
    expect(cluster.takeAuditLines()).toEqual([]);
  });

  test('by id reveals neither the name nor the partitions, in both protocols', () => {
    const { topics } = client.call('metadata', { topics: [{ name: null, topicId: PAY }] });
    expect(topics).toMatchObject([{ errorCode: DENIED, name: null, partitions: [] }]);
    const request = messages.client.MetadataRequest.create({ topicIds: [uuidToBytes(PAY)] });
    expect(cluster.broker().call(methods.Admin.Metadata, request).topics).toMatchObject([{ name: '', partitions: [] }]);
  });

  test('in pages has no cursor that names a hidden topic', () => {
    cluster.createTopic({ id: 'AAAAAAAAAAAAAAAAAAAAEA' as TopicId, name: 'app', replicas: [1] });
    cluster.allow(DESCRIBE, TOPIC, '*');
    cluster.allow(DESCRIBE, TOPIC, 'pay', { permissionType: Permission.DENY });
    const first = client.call('describeTopicPartitions', { topics: [], responsePartitionLimit: 1 });
    expect(first).toMatchObject({ topics: [{ name: 'app' }], nextCursor: { topicName: 'web' } });
    const cursor = { topicName: 'pay', partitionIndex: 0 };
    expect(client.call('describeTopicPartitions', { topics: [], cursor }).topics).toMatchObject([{ name: 'web' }]);
  });
});

test('a topic is auto-created as the client, and an internal topic as the cluster', () => {
  const forwarded: messages.peer.ForwardRequest[] = [];
  const { forward } = cluster;
  cluster.forward = (request) => {
    forwarded.push(request);
    return forward(request);
  };
  const send = () => client.call('metadata', { topics: [{ name: 'new', topicId: ZERO_UUID }] }).topics[0]!.errorCode;
  cluster.allow(DESCRIBE, TOPIC, '*');
  expect([send(), forwarded]).toEqual([DENIED, []]);
  cluster.allow(CREATE, TOPIC, 'new');
  send();
  cluster.allow(DESCRIBE, GROUP, 'mine');
  client.call('findCoordinator', { coordinatorKeys: ['mine'] });
  const request = { apiKey: apis.createTopics.key, principal: 'User:ANONYMOUS', clientId: 'test' };
  expect(forwarded).toMatchObject([
    { ...request, isClustersOwn: false, authorizer: { superUsers: ['User:root'] } },
    { ...request, isClustersOwn: true },
  ]);
});

describe('in a group', () => {
  const OFFSETS = 'AAAAAAAAAAAAAAAAAAAAFA' as TopicId;

  beforeEach(() => {
    cluster.createTopic({ id: OFFSETS, name: '__consumer_offsets', replicas: [1] });
    cluster.run(200);
    cluster.allow(READ, GROUP, 'mine');
    cluster.allow(READ, TOPIC, 'web');
  });

  /** Returns the topics assigned, within a few heartbeats, to a member whose pattern matches everything. */
  function assignedTo(requester: KafkaClient, memberId: string): TopicId[] {
    const member = { groupId: 'mine', memberId, rebalanceTimeoutMs: 9000, subscribedTopicRegex: '.*' };
    let response = requester.call('consumerGroupHeartbeat', { ...member, memberEpoch: 0, topicPartitions: [] });
    for (let beats = 0; beats < 3; beats++) {
      cluster.run(2000);
      response = requester.call('consumerGroupHeartbeat', {
        ...member,
        memberEpoch: response.memberEpoch,
        topicPartitions: [],
      });
    }
    return response.assignment!.topicPartitions.map(({ topicId }) => topicId);
  }

  test('a pattern finds only what the member may describe', () => {
    expect(assignedTo(client, 'one')).toEqual([WEB]);
    const { groups } = client.call('consumerGroupDescribe', { groupIds: ['mine'], includeAuthorizedOperations: true });
    expect(groups).toMatchObject([{ errorCode: NONE, authorizedOperations: (1 << READ) | (1 << DESCRIBE) }]);
  });

  /** A member that sends only what has changed, and everything after an error, as the Java client does. */
  function memberWith(subscription: { subscribedTopicNames: string[] } | { subscribedTopicRegex: string }) {
    const member = { epoch: 0, error: NONE as number, topics: [] as TopicId[], sendsAll: true };
    const beat = () => {
      cluster.run(2000);
      const all = { ...subscription, rebalanceTimeoutMs: 9000, topicPartitions: [] };
      const request = { groupId: 'mine', memberId: 'one', memberEpoch: member.epoch, ...(member.sendsAll && all) };
      const { errorCode, memberEpoch, assignment } = client.call('consumerGroupHeartbeat', request);
      [member.error, member.sendsAll] = [errorCode, errorCode !== NONE];
      if (errorCode === NONE) member.epoch = memberEpoch;
      if (assignment) member.topics = assignment.topicPartitions.map(({ topicId }) => topicId).sort();
      return assignment;
    };
    return { member, beat };
  }
  const LATE = 'AAAAAAAAAAAAAAAAAAAAGA' as TopicId;

  test('a member that may not describe a newly assigned topic of its subscription gets an error, and then the topic', () => {
    const takeAway = cluster.allow(READ, TOPIC, 'late');
    const { member, beat } = memberWith({ subscribedTopicNames: ['late'] });
    beat();
    takeAway();
    cluster.createTopic({ id: LATE, name: 'late', replicas: [1] });
    beat();
    expect(member).toMatchObject({ error: DENIED, topics: [] });
    cluster.allow(READ, TOPIC, 'late');
    beat();
    expect(member).toMatchObject({ error: NONE, topics: [LATE] });
  });

  test.each(['the same', 'a new'])(
    'a match of a pattern is withheld until it may be described, by %s coordinator',
    (which) => {
      const takeAway = cluster.allow(READ, TOPIC, 'pay');
      const { member, beat } = memberWith({ subscribedTopicRegex: 'web|pay' });
      beat();
      takeAway();
      member.sendsAll = true;
      beat();
      expect([member.error, member.topics, beat()]).toEqual([NONE, [WEB], null]);
      cluster.allow(READ, TOPIC, 'pay');
      if (which === 'a new') for (const leader of [-1, 1]) cluster.elect(OFFSETS, 0, leader);
      beat();
      expect([member.error, member.topics, beat()]).toEqual([NONE, [WEB, PAY], null]);
    },
  );

  test('an assignment that may no longer be described when it commits is not sent, and the member retries (W16)', () => {
    const takeAway = cluster.allow(READ, TOPIC, 'pay');
    const log = cluster.broker().log(OFFSETS);
    log.held = true;
    const join = { groupId: 'mine', memberId: 'one', memberEpoch: 0, rebalanceTimeoutMs: 9000, topicPartitions: [] };
    client.send('consumerGroupHeartbeat', { ...join, subscribedTopicRegex: 'pay' });
    takeAway();
    log.release();
    cluster.run(20);
    expect(client.responses()[0]!.response).toMatchObject({
      errorCode: Errors.COORDINATOR_LOAD_IN_PROGRESS,
      assignment: null,
    });
  });

  test('a member of a share group does not miss an assignment that changes during a denial', () => {
    const takeAway = cluster.allow(READ, TOPIC, 'late');
    for (const [name, featureLevel] of [
      [SHARE_STATE_VERSION, 1],
      [SHARE_VERSION, 2],
    ] as const)
      cluster.controller.publish(metadataRecord('FeatureLevelRecord', { name, featureLevel }));
    cluster.run(5);
    const member = { groupId: 'mine', memberId: 'one' };
    const joined = client.call('shareGroupHeartbeat', { ...member, memberEpoch: 0, subscribedTopicNames: ['late'] });
    takeAway();
    cluster.createTopic({ id: LATE, name: 'late', replicas: [1] });
    cluster.run(2000);
    const { assignment } = client.call('shareGroupHeartbeat', { ...member, memberEpoch: joined.memberEpoch });
    expect(assignment?.topicPartitions).toEqual([{ topicId: LATE, partitions: [0] }]);
  });

  test('the members are hidden from a client that may not describe all their topics', () => {
    expect(assignedTo(root, 'one').sort()).toEqual([WEB, PAY, OFFSETS]);
    const { groups } = client.call('consumerGroupDescribe', { groupIds: ['mine'], includeAuthorizedOperations: false });
    expect(groups).toMatchObject([{ errorCode: DENIED, members: [] }]);
    expect(JSON.stringify(groups)).not.toContain('pay');
  });

  test('offsets and lists hold only what the client may see', () => {
    const partitions = [{ partitionIndex: 0, committedOffset: 1, committedMetadata: '' }];
    const topics = [PAY, WEB].map((topicId) => ({ topicId, partitions }));
    const committed = client.call('offsetCommit', { groupId: 'mine', memberId: '', topics }).topics;
    expect(committed.map((topic) => topic.partitions[0]!.errorCode)).toEqual([DENIED, NONE]);
    for (const groupId of ['mine', 'theirs']) root.call('offsetCommit', { groupId, memberId: '', topics });
    const { groups } = client.call('offsetFetch', { groups: [{ groupId: 'mine', topics: null }] }, 9);
    expect(groups[0]!.topics).toMatchObject([{ name: 'web' }]);
    expect(client.call('offsetFetch', { groupId: 'mine', topics: null }, 7).topics).toMatchObject([{ name: 'web' }]);
    expect(client.call('listGroups', {}).groups).toMatchObject([{ groupId: 'mine' }]);
  });
});
