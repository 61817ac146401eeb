// Uses whatever the SDK and the embedded cluster offer. Released means kept: this program is added to and never changed.
import {
  Admin,
  Cluster,
  type ClusterOptions,
  Consumer,
  type ConsumerOptions,
  type ConsumerRecord,
  connect,
  type Delivery,
  type Partitioner,
  Producer,
  type ProducerEvents,
  type ProducerMetrics,
  type ProducerOptions,
  type ProducerRecord,
  type RecordMetadata,
  type StartingPoint,
  type TopicPartition,
} from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';

let cluster: TestCluster;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 3, settings: { 'num.partitions': 2 } });
});

afterAll(() => cluster.stop());

test('a client is made from one address, several, or the settings by their names', async () => {
  const several = cluster.bootstrap.split(',');
  const ways: ClusterOptions[] = [
    { bootstrap: cluster.bootstrap },
    { bootstrap: several },
    { bootstrapServers: several, clientId: 'everything', requestTimeoutMs: 10_000, retryBackoffMs: 50 },
  ];
  for (const way of ways) {
    await using client = await connect({ ...way, timeoutMs: 20_000, signal: AbortSignal.timeout(30_000) });
    expect(client).toBeInstanceOf(Cluster);
    expect(client.admin).toBeInstanceOf(Admin);
  }
});

test('admin: topics, partitions, offsets, settings, leaders, replicas, the quorum', async () => {
  const { admin } = await cluster.client();
  const made = await admin.createTopic({
    name: 'managed',
    partitions: 1,
    replicationFactor: 2,
    configs: { 'retention.ms': '3600000' },
  });
  expect(made).toMatchObject({ name: 'managed', partitions: 1, replicationFactor: 2, error: undefined });
  const [placed] = await admin.createTopics([{ name: 'placed', assignment: [[3, 1]] }], { timeoutMs: 20_000 });
  expect(placed).toMatchObject({ partitions: 1, replicationFactor: 2, error: undefined });
  await admin.createTopic({ name: 'never', partitions: 1 }, { validateOnly: true });
  await expect(admin.createTopic({ name: 'managed' })).rejects.toMatchObject({
    error: 'TOPIC_ALREADY_EXISTS',
    code: 36,
  });
  expect(await admin.createPartitions('managed', 3)).toMatchObject({ name: 'managed', error: undefined });

  const { clusterId, controllerId, brokers, topics } = await admin.metadata();
  expect([clusterId.length > 0, controllerId > 0, brokers.length]).toEqual([true, true, 3]);
  expect(topics.map(({ name, partitions }) => [name, partitions.length])).toEqual([
    ['managed', 3],
    ['placed', 1],
  ]);
  const [described] = (await admin.metadata({ topics: ['placed'], internal: true })).topics;
  expect(described).toMatchObject({ internal: false, error: undefined });
  expect(described?.partitions[0]).toMatchObject({ leader: 3, replicas: [3, 1] });

  const at: Exclude<StartingPoint, { offset: number }> = 'end';
  const [end] = await admin.listOffsets([{ topic: 'placed', partition: 0, at }], { readCommitted: true });
  expect(end).toMatchObject({ offset: 0, error: undefined });

  const topic = { type: 'topic', name: 'managed' } as const;
  await admin.alterConfigs(topic, { set: { 'retention.ms': '7200000' } }, { validateOnly: true });
  await admin.alterConfigs(topic, { set: { 'max.message.bytes': '500000' }, remove: ['retention.ms'] });
  const [settings] = await admin.describeConfigs([topic, { type: 'broker', name: '1' }]);
  const values = new Map(settings?.entries.map(({ name, value }) => [name, value]));
  expect(values.get('max.message.bytes')).toBe('500000');

  const quorum = await admin.describeQuorum();
  expect([quorum.leaderId, quorum.voters.length, quorum.observers.length]).toEqual([controllerId, 3, 0]);
  const partition: TopicPartition = { topic: 'placed', partition: 0 };
  expect(await admin.electLeaders({ partitions: [partition] })).toHaveLength(1);
  const [moved] = await admin.alterPartitionReassignments([{ ...partition, replicas: [1, 2] }]);
  expect(moved?.error).toBeUndefined();
  while ((await admin.listPartitionReassignments()).length > 0) await new Promise(setImmediate);
  const [replicas] = await admin.describeReplicas([partition]);
  expect(replicas).toMatchObject({ logStartOffset: 0, highWatermark: 0, logEndOffset: 0, error: undefined });
  expect(await admin.deleteTopics(['placed'])).toMatchObject([{ name: 'placed', error: undefined }]);
});

test('producer: one record, many, without waiting; every option; events and metrics', async () => {
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'sent', partitions: 2 });
  const last: Partitioner = (_record, partitions) => partitions - 1;
  const options: ProducerOptions[] = [
    {},
    { idempotent: false, compressionType: 'gzip', lingerMs: 0, partitioner: 'round-robin' },
    { acks: '1', batchSize: 1000, bufferMemory: 1_000_000, partitioner: last },
    {
      acks: 'all',
      enableIdempotence: true,
      maxRequestSize: 100_000,
      deliveryTimeoutMs: 60_000,
      partitioner: 'default',
    },
  ];
  for (const option of options) {
    const producer = client.producer(option);
    expect(producer).toBeInstanceOf(Producer);
    const failed: ProducerEvents['error'][] = [];
    producer.on('error', (...told) => failed.push(told));
    producer.on('stalled', () => {});
    const record: ProducerRecord = {
      topic: 'sent',
      key: 'k',
      value: Buffer.from('v'),
      headers: [
        ['trace', 'abc'],
        ['trace', null],
      ],
      timestamp: Date.now(),
    };
    const sent: RecordMetadata = await producer.send(record);
    expect(sent).toMatchObject({ topic: 'sent', timestamp: record.timestamp });
    expect(await producer.sendMany([record, { topic: 'sent', partition: 0, value: null }])).toHaveLength(2);
    const delivery: Delivery = (error, metadata) => expect([error, metadata?.topic]).toEqual([undefined, 'sent']);
    if (!producer.enqueue(record, delivery)) await producer.room();
    await producer.flush();
    const metrics: ProducerMetrics = producer.metrics;
    expect(metrics).toMatchObject({ records: 4, acknowledged: 4, failed: 0 });
    expect(failed).toEqual([]);
    await producer.close({ timeoutMs: 5000 });
  }
  await expect(client.producer().send({ topic: 'sent', partition: 9, value: 'v' })).rejects.toThrow();
  expect(() => client.producer({ acks: '1', idempotent: true })).toThrow('enableIdempotence with acks=1');
});

test('consumer: record by record, in batches, by polling; from anywhere, held up and sent back', async () => {
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'read', partitions: 1 });
  const values = Array.from({ length: 10 }, (_, number) => `value ${number}`);
  await client.producer().sendMany(values.map((value) => ({ topic: 'read', partition: 0, value })));

  const read: ConsumerRecord[] = [];
  const options: ConsumerOptions = { topics: ['read'], from: 'beginning', maxPollRecords: 3, fetchMaxWaitMs: 100 };
  for await (const record of client.consumer(options)) if (read.push(record) === values.length) break;
  expect(read.map(({ value }) => value?.toString())).toEqual(values);
  expect(read[9]).toMatchObject({ topic: 'read', partition: 0, offset: 9, key: null, headers: [] });

  const partition: TopicPartition = { topic: 'read', partition: 0 };
  const consumer = client.consumer({
    assignments: [{ ...partition, from: { offset: 7 } }],
    autoOffsetReset: 'earliest',
  });
  expect(consumer).toBeInstanceOf(Consumer);
  for await (const batch of consumer.batches()) {
    expect(batch[0]?.offset).toBe(7);
    break;
  }
  await consumer.close();

  const polling = client.consumer({ assignments: [{ ...partition, from: { timestamp: 0 } }] });
  expect((await polling.poll({ timeoutMs: 10_000 }))[0]?.offset).toBe(0);
  expect([polling.assignment, polling.unserved]).toEqual([[partition], []]);
  polling.pause([partition]);
  polling.seek(partition, { offset: 4 });
  expect(await polling.poll({ timeoutMs: 0 })).toEqual([]);
  polling.resume([partition]);
  expect((await polling.poll({ timeoutMs: 10_000, signal: AbortSignal.timeout(20_000) }))[0]?.offset).toBe(4);
  expect(polling.position(partition)).toBeGreaterThan(4);
  await polling.close();

  const ending = new AbortController();
  const ended = client.consumer({ topics: ['read'], from: 'end', signal: ending.signal });
  ending.abort();
  for await (const _ of ended) expect.unreachable();
});

test('the embedded cluster: a node killed and started again, and everything in a topic', async () => {
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'kept', partitions: 1 });
  await client.producer().send({ topic: 'kept', value: 'before' });
  await cluster.kill(2);
  await client.producer().send({ topic: 'kept', value: 'meanwhile' });
  await cluster.restart(2);
  expect((await cluster.records('kept')).map(({ value }) => value?.toString())).toEqual(['before', 'meanwhile']);
  await client.close({ timeoutMs: 1000 });
});
