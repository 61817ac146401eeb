import { Ack, GROUP, JOBS, OFFSETS, ShareCluster } from '@moldau/broker/testing';
import { type Configuration, Errors, type Timestamp, type TopicId } from '@moldau/core';
import { apis, decodeRequest } from '@moldau/kafka-protocol';
import { ResourceType, SHARE_VERSION } from '@moldau/metadata';
import { encodeBatch } from '@moldau/records';
import { describe, expect, test } from 'vitest';

const { ACCEPT, RELEASE, REJECT } = Ack;
const LETTERS = 'AAAAAAAAAAAAAAAAAAAADA' as TopicId;
const ACCEPTS = 'errors.deadletterqueue.group.enable';

function withDeadLetters(configs: Record<string, string> = {}, configuration: Partial<Configuration> = {}) {
  const own = { 'errors.deadletterqueue.topic.name': 'dlq.jobs', 'errors.deadletterqueue.copy.record.enable': 'true' };
  return new ShareCluster({ ...own, ...configs }, configuration);
}

function createTopic(cluster: ShareCluster, replica = 4, configs: Record<string, string> = { [ACCEPTS]: 'true' }) {
  cluster.createTopic({ id: LETTERS, name: 'dlq.jobs', replicas: [replica], configs });
}

/** Produces `count` records, and rejects them. */
function reject(cluster: ShareCluster, count = 1, value = 'job'): void {
  cluster.produce(count, 0, value);
  const consumer = cluster.consumer('a');
  consumer.fetch();
  expect(consumer.acknowledge([0, count - 1, REJECT])).toBe(Errors.NONE);
  cluster.run(500);
}

function letters(cluster: ShareCluster) {
  return cluster.recordsOf(LETTERS).map(({ key, value, headers }) => ({
    key: key?.toString(),
    value: value?.toString(),
    ...Object.fromEntries(headers.map(([name, text]) => [name.replace('__dlq.errors.', ''), String(text)])),
  }));
}

const blockedBy = (cluster: ShareCluster) => [...cluster.broker(1).broker.shares.statuses()][0]!.deadLetterError;

test.each([1, 4])('a dead letter on broker %i has the record, its headers and its origin', (replica) => {
  const cluster = withDeadLetters({ 'share.delivery.count.limit': '2' });
  createTopic(cluster, replica);
  const record = { timestamp: 0 as Timestamp, key: Buffer.from('k'), value: Buffer.from('v') };
  const records = encodeBatch({ records: [record, { ...record, headers: [['trace', Buffer.from('t')]] }] });
  const topicData = [{ topicId: JOBS, partitionData: [{ index: 0, records }] }];
  cluster.broker(1).connect().call('produce', { acks: -1, timeoutMs: 1000, topicData });
  const a = cluster.consumer('a');
  a.fetch();
  a.fetch({}, [[0, 1, ACCEPT, RELEASE]]);
  expect(a.fetch({}, [[1, 1, RELEASE]])).toEqual([]);
  const origin = { topic: 'jobs', partition: '0', offset: '1', group: GROUP, 'delivery.count': '2' };
  expect(letters(cluster)).toEqual([
    { key: 'k', value: 'v', trace: 't', ...origin, message: expect.stringContaining('delivery limit') },
  ]);
  expect(cluster.progress()).toEqual([2, 0]);
});

test('a dead letter has only the origin, unless the group copies records', () => {
  const cluster = withDeadLetters({ 'errors.deadletterqueue.copy.record.enable': 'false' });
  createTopic(cluster);
  reject(cluster);
  expect(letters(cluster)).toMatchObject([
    { value: undefined, offset: '0', message: 'A consumer rejected the record.' },
  ]);
});

test('a record waits for a topic that exists and accepts dead letters, also at the next leader', () => {
  const cluster = withDeadLetters();
  reject(cluster);
  expect([blockedBy(cluster), cluster.progress()]).toEqual([expect.stringContaining("no topic 'dlq.jobs'"), [0, 1]]);
  createTopic(cluster, 4, {});
  cluster.run(3000);
  expect([blockedBy(cluster), letters(cluster)]).toEqual([expect.stringContaining(`${ACCEPTS}=true`), []]);
  cluster.elect(JOBS, 0, 2);
  cluster.configure({ [ACCEPTS]: 'true' }, ResourceType.TOPIC, 'dlq.jobs');
  expect(cluster.consumer('b').fetch({ maxWaitMs: 1000 })).toEqual([]);
  expect([letters(cluster), cluster.progress()]).toMatchObject([[{ value: 'job' }], [1, 0]]);
});

test('no dead letter is written before the rejection is committed', () => {
  const cluster = withDeadLetters();
  createTopic(cluster, 2);
  cluster.produce(1);
  const a = cluster.consumer('a');
  a.fetch();
  cluster.broker(4).log(OFFSETS).held = true;
  expect([a.acknowledge([0, 0, REJECT]), letters(cluster)]).toEqual([Errors.COORDINATOR_NOT_AVAILABLE, []]);
});

test('a record that is gone or too large leaves a dead letter that says so', () => {
  const cluster = withDeadLetters();
  reject(cluster, 3, 'x'.repeat(2000));
  const topics = [{ name: 'jobs', partitions: [{ partitionIndex: 0, offset: 1 }] }];
  cluster.broker(1).connect().call('deleteRecords', { topics, timeoutMs: 1000 });
  createTopic(cluster);
  cluster.broker(4).log(LETTERS).maxBatchBytes = 1000;
  cluster.run(3000);
  expect(letters(cluster)).toMatchObject([
    { offset: '0', value: undefined, message: expect.stringContaining('retention or compaction') },
    { offset: '1', value: undefined, message: expect.stringContaining('too large') },
    { offset: '2', value: undefined, message: expect.stringContaining('too large') },
  ]);
  expect(cluster.progress()).toEqual([3, 0]);
});

test('a group can neither join with its dead-letter topic nor write to a topic that it reads', () => {
  const cluster = withDeadLetters({}, { 'errors.deadletterqueue.topic.name.prefix': '' });
  expect(cluster.heartbeatOf('second', 0, ['dlq.jobs'])).toMatchObject({
    errorCode: Errors.INVALID_REQUEST,
    errorMessage: expect.stringContaining('its own dead-letter topic'),
  });
  cluster.configure({ [ACCEPTS]: 'true' }, ResourceType.TOPIC, 'jobs');
  cluster.configure({ 'errors.deadletterqueue.topic.name': 'jobs' });
  reject(cluster);
  expect([blockedBy(cluster), cluster.progress()]).toEqual([expect.stringContaining('its own'), [0, 1]]);
});

test('the prefix is checked at each write', () => {
  const cluster = withDeadLetters();
  createTopic(cluster);
  cluster.configure({ 'errors.deadletterqueue.topic.name.prefix': 'dead.' }, ResourceType.BROKER, '');
  reject(cluster);
  expect([blockedBy(cluster), letters(cluster)]).toEqual([expect.stringContaining("begin with 'dead.'"), []]);
});

test('the broker creates the topic only if it may', () => {
  const cluster = withDeadLetters();
  const created: unknown[] = [];
  const { forward } = cluster;
  cluster.forward = (request) => {
    created.push(decodeRequest(apis.createTopics, request.apiVersion, request.request).topics[0]);
    return forward(request);
  };
  reject(cluster);
  expect(created).toEqual([]);
  cluster.configure({ 'errors.deadletterqueue.auto.create.topics.enable': 'true' }, ResourceType.BROKER, '');
  cluster.run(3000);
  expect(created[0]).toMatchObject({
    name: 'dlq.jobs',
    configs: expect.arrayContaining([expect.objectContaining({ name: ACCEPTS, value: 'true' })]),
  });
});

test('share.version 1 turns dead letters off, and 0 the whole group, which keeps its state', () => {
  const cluster = withDeadLetters();
  cluster.setFeature(SHARE_VERSION, 1);
  reject(cluster);
  cluster.produce(1);
  cluster.setFeature(SHARE_VERSION, 0);
  expect([cluster.consumer('b').fetch(), cluster.heartbeatOf('second', 0).errorCode]).toEqual([['error 35'], 35]);
  cluster.setFeature(SHARE_VERSION, 2);
  expect([cluster.progress(), cluster.consumer('b').fetch()]).toEqual([[1, 1], ['1-1#1']]);
});

test.each([
  ['leader', (cluster: ShareCluster) => cluster.elect(JOBS, 0, 2)],
  ['leader and coordinator', (cluster: ShareCluster) => [cluster.elect(JOBS, 0, 2), cluster.elect(OFFSETS, 0, 4)]],
  ['feature level', (cluster: ShareCluster) => [0, 2].map((level) => cluster.setFeature(SHARE_VERSION, level))],
])('after a change of %s, a waiting dead letter is written although no member fetches', (_, change) => {
  const cluster = withDeadLetters();
  reject(cluster);
  cluster.run(10_000);
  change(cluster);
  createTopic(cluster);
  cluster.run(15_000);
  expect([letters(cluster), cluster.progress()]).toMatchObject([[{ value: 'job' }], [1, 0]]);
});

test('a reset keeps the waiting dead letters of the records that it skips', () => {
  const cluster = withDeadLetters();
  reject(cluster, 3);
  cluster.heartbeatOf('first', -1);
  expect(cluster.reset(2).errorCode).toBe(Errors.NONE);
  cluster.run(3000);
  createTopic(cluster);
  cluster.run(15_000);
  expect(letters(cluster)).toMatchObject([{ offset: '0' }, { offset: '1' }]);
  expect(cluster.consumer('b').fetch()).toEqual(['2-2#1']);
});

/** Each request drops the stored state of `jobs-0`, and returns its error code. */
const deletions: Record<string, (cluster: ShareCluster) => number> = {
  DeleteGroups: (cluster) => cluster.coordinator().call('deleteGroups', { groupsNames: [GROUP] }).results[0]!.errorCode,
  DeleteShareGroupOffsets: (cluster) =>
    cluster.coordinator().call('deleteShareGroupOffsets', { groupId: GROUP, topics: [{ topicName: 'jobs' }] })
      .errorCode,
  'a reset to no offset': (cluster) => cluster.reset(-1).errorCode,
};

describe.each(Object.entries(deletions))('%s', (_, drop) => {
  function withWaitingLetter(): ShareCluster {
    const cluster = withDeadLetters();
    reject(cluster);
    cluster.heartbeatOf('first', -1);
    return cluster;
  }

  test('is rejected while a dead letter waits, and waits for one that is about to be written', () => {
    const cluster = withWaitingLetter();
    expect([drop(cluster), cluster.progress()]).toEqual([Errors.POLICY_VIOLATION, [0, 1]]);
    createTopic(cluster);
    expect([drop(cluster), letters(cluster)]).toMatchObject([Errors.NONE, [{ value: 'job' }]]);
  });

  test('succeeds once the group has no dead-letter topic', () => {
    const cluster = withWaitingLetter();
    cluster.elect(JOBS, 0, -1);
    cluster.configure({ 'errors.deadletterqueue.topic.name': null });
    expect([drop(cluster), cluster.progress()]).toEqual([Errors.NONE, [-1, -1]]);
  });
});

test('the broker warns of a compacted dead-letter topic, and of waiting dead letters that it discards', () => {
  const compacted = withDeadLetters();
  createTopic(compacted, 4, { [ACCEPTS]: 'true', 'cleanup.policy': 'compact' });
  reject(compacted);
  expect(compacted.log.filter((line) => line.includes('only the last dead letter of each key'))).toHaveLength(1);
  const changed = withDeadLetters();
  reject(changed, 2);
  changed.configure({ 'errors.deadletterqueue.topic.name': null });
  changed.run(3000);
  expect(changed.log).toContainEqual(expect.stringContaining('discards 2 waiting dead letters'));
});

test('dead letters wait for memory, and return it', () => {
  const cluster = withDeadLetters();
  createTopic(cluster);
  const pool = cluster.broker(1).memory.responses.slow;
  pool.charge(pool.limitBytes);
  reject(cluster);
  expect(letters(cluster)).toEqual([]);
  pool.release(pool.limitBytes);
  cluster.run(500);
  expect([letters(cluster).length, pool.usedBytes]).toEqual([1, 0]);
});

test('a dead-letter writer that keeps failing is a stopped part until it succeeds', () => {
  const cluster = withDeadLetters();
  const { stoppedParts } = cluster.broker(1);
  reject(cluster);
  expect(stoppedParts.list()).toEqual([]);
  cluster.run(5000);
  expect(stoppedParts.list()).toMatchObject([
    { part: 'dead-letter writer', subject: `jobs-0 in share group '${GROUP}'` },
  ]);
  createTopic(cluster);
  cluster.run(3000);
  expect([letters(cluster).length, stoppedParts.list()]).toEqual([1, []]);
});

describe.each([1, 4])('a dead letter that broker %i is slow to commit', (leader) => {
  function withUncommittedLetter(): ShareCluster {
    const cluster = withDeadLetters();
    const configs = { [ACCEPTS]: 'true', 'min.insync.replicas': '2' };
    cluster.createTopic({ id: LETTERS, name: 'dlq.jobs', replicas: [leader, 3], configs });
    cluster.run(100);
    cluster.broker(leader).log(LETTERS).held = true;
    reject(cluster);
    cluster.run(20_000);
    return cluster;
  }

  test('is written once, and reported until it is committed', () => {
    const cluster = withUncommittedLetter();
    const { stoppedParts, memory } = cluster.broker(1);
    const log = cluster.broker(leader).log(LETTERS);
    expect([log.endOffset, cluster.progress(), memory.responses.slow.usedBytes]).toEqual([1, [0, 1], 0]);
    expect(blockedBy(cluster)).toContain(`broker ${leader}, has not committed`);
    expect(stoppedParts.list()).toMatchObject([{ part: 'dead-letter writer' }]);
    log.release();
    cluster.run(1000);
    expect([letters(cluster).length, cluster.progress(), stoppedParts.list()]).toEqual([1, [1, 0], []]);
  });

  test('is discarded once the group has no dead-letter topic', () => {
    const cluster = withUncommittedLetter();
    cluster.configure({ 'errors.deadletterqueue.topic.name': null });
    cluster.run(8000);
    expect(cluster.progress()).toEqual([1, 0]);
  });

  test('reaches the next leader', () => {
    const cluster = withUncommittedLetter();
    cluster.elect(LETTERS, 0, 3);
    cluster.broker(leader).log(LETTERS).release();
    cluster.run(8000);
    expect([letters(cluster)[0], cluster.progress()]).toMatchObject([{ value: 'job' }, [1, 0]]);
  });

  test('is written once although the ISR shrinks below its minimum meanwhile', () => {
    const cluster = withDeadLetters();
    const configs = { [ACCEPTS]: 'true', 'min.insync.replicas': '2' };
    cluster.createTopic({ id: LETTERS, name: 'dlq.jobs', replicas: [leader, 3], configs });
    cluster.run(100);
    cluster.broker(3).log(LETTERS).held = true;
    reject(cluster);
    cluster.run(60_000);
    expect([cluster.controller.image.partition(LETTERS, 0)!.isr, cluster.progress()]).toEqual([[leader], [0, 1]]);
    cluster.broker(3).log(LETTERS).release();
    cluster.run(10_000);
    expect([letters(cluster).length, cluster.progress()]).toEqual([1, [1, 0]]);
  });
});
