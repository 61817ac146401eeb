// The behavior of Apache Kafka that Moldau's own Kafka port does not show.
import { statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { type Cluster, type ConnectOptions, type ConsumerRecord, connect } from '@moldau/client';
import type { RequestOf } from '@moldau/kafka-protocol';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { type ApacheKafka, kafkaVersions, startKafka } from '../kit/clusters/apache-kafka.ts';
import { RequestProxy, type SeenRequest } from '../kit/protocol/request-proxy.ts';
import { until } from '../kit/until.ts';

/** Longer than any test, so a request that waits behind such a fetch fails its test. */
const ENDLESS_MS = 3_000_000;
const groupProtocols = ['consumer', 'classic'] as const;

let kafka: ApacheKafka;
let proxy: RequestProxy;
let names = 0;

/** Connects a client. Its id is also the name of a new topic, and is free as the name of a group. */
async function start(partitions = 1, options: ConnectOptions = {}) {
  const name = `trap${names++}`;
  const client = await connect({ bootstrap: proxy.address, protocol: 'kafka', clientId: name, ...options });
  const requests: SeenRequest[] = [];
  proxy.onRequest = (request) => void (request.clientId === name && requests.push(request));
  onTestFinished(() => client.close());
  await client.admin.createTopic({ name, partitions });
  return { client, name, sent: (api: string) => requests.filter((request) => request.api === api) };
}

async function endOf(client: Cluster, topic: string, partition = 0): Promise<number> {
  return (await client.admin.listOffsets([{ topic, partition, at: 'end' }]))[0]!.offset;
}

async function read(client: Cluster, topic: string, isDone: (records: ConsumerRecord[]) => boolean) {
  await using consumer = client.consumer({ topics: [topic], from: 'beginning', isolation: 'read_committed' });
  const records: ConsumerRecord[] = [];
  await until(
    `${topic} is read`,
    async () => {
      records.push(...(await consumer.poll({ timeoutMs: 100 })));
      return isDone(records);
    },
    undefined,
    0,
  );
  return records;
}

/** Returns the committed values of a topic with one partition, which it reads up to a record that it appends. */
async function valuesOf(client: Cluster, topic: string): Promise<string[]> {
  const { offset } = await client.producer().send({ topic, value: 'end' });
  const records = await read(client, topic, (all) => all.at(-1)?.offset === offset);
  return records.slice(0, -1).map(({ value }) => String(value));
}

describe.each(kafkaVersions)('Apache Kafka %s', (version) => {
  beforeAll(async () => {
    proxy = await RequestProxy.start();
    const settings = {
      'advertised.listeners': `PLAINTEXT://${proxy.address}`,
      'transaction.abort.timed.out.transaction.cleanup.interval.ms': 200,
      // A killed broker registers again only after its session.
      'broker.session.timeout.ms': 4000,
      'broker.heartbeat.interval.ms': 500,
    };
    kafka = await startKafka({ version, settings });
    proxy.target = kafka.bootstrap;
  });
  afterAll(async () => {
    await kafka.stop();
    await proxy[Symbol.asyncDispose]();
  });

  test.each([true, false])('every record is at its reported offset (KT1, KT2), idempotent: %s', async (idempotent) => {
    const { client, name, sent } = await start(4);
    const topics = [name, `${name}-other`];
    await client.admin.createTopic({ name: topics[1]!, partitions: 4 });
    const producer = client.producer({ idempotent });
    // Batches grow during a backlog. With smaller records a request would have one batch of each partition anyway.
    const values = Array.from({ length: 6000 }, (_, index) => `${index} ${'x'.repeat(1000)}`);
    const acks = await Promise.all(
      values.map((value, index) => producer.send({ topic: topics[index % 2]!, key: `${index}`, value })),
    );
    const stored = new Map<string, string>();
    for (const topic of topics) {
      const ends = await Promise.all([0, 1, 2, 3].map((partition) => endOf(client, topic, partition)));
      expect(ends.reduce((sum, end) => sum + end)).toBe(3000);
      for (const { partition, offset, value } of await read(client, topic, ({ length }) => length === 3000))
        stored.set(`${topic}-${partition}@${offset}`, String(value));
    }
    expect(acks.map(({ topic, partition, offset }) => stored.get(`${topic}-${partition}@${offset}`))).toEqual(values);
    const batches = sent('produce').map((request) =>
      (request.body() as RequestOf<'produce'>).topicData.flatMap(({ name, topicId, partitionData }) =>
        partitionData.map(({ index }) => `${name}${topicId}${index}`),
      ),
    );
    expect(batches.flat().length, 'the partitions have several batches').toBeGreaterThan(16);
    for (const partitions of batches) expect(new Set(partitions).size).toBe(partitions.length);
  });

  test('a batch whose response is lost is written once (KT3, KT4)', async () => {
    const { client, name, sent } = await start();
    const producer = client.producer();
    const holding = proxy.hold(name, 'produce');
    const ack = producer.send({ topic: name, value: 'once' });
    const held = await holding;
    held.disconnect();
    await held.release();
    expect((await ack).offset).toBe(0);
    expect(sent('produce')).toHaveLength(2);
    expect(await valuesOf(client, name)).toEqual(['once']);
  });

  test('a retried creation does not take an existing topic for its own', async () => {
    const { client, name } = await start();
    const holding = proxy.hold(name, 'createTopics');
    const creation = client.admin.createTopic({ name, partitions: 6 });
    const loseResponse = holding.then((held) => {
      held.disconnect();
      return held.release();
    });
    await Promise.all([loseResponse, expect(creation).rejects.toMatchObject({ error: 'TOPIC_ALREADY_EXISTS' })]);
  });

  test('nothing waits behind a fetch that has no records (KT5)', async () => {
    const { client, name: topic, sent } = await start(2);
    const assignments = [0, 1].map((partition) => ({ topic, partition }));
    const consumer = client.consumer({ assignments, from: 'beginning', fetchMaxWaitMs: ENDLESS_MS });
    consumer.pause([assignments[1]!]);
    const next = until('a record arrives', async () => (await consumer.poll({ timeoutMs: 100 }))[0]);
    await until('a fetch waits', () => sent('fetch').length > 0);
    await client.producer().send({ topic, partition: 1, value: 'ready' });
    expect(await endOf(client, topic, 1)).toBe(1);
    consumer.resume([assignments[1]!]);
    expect(String((await next).value)).toBe('ready');
  });

  test('a paused partition stays paused through a classic rebalance', async () => {
    const { client, name: topic } = await start(2, { groupProtocol: 'classic', heartbeatIntervalMs: 100 });
    const handled: number[][] = [[], []];
    const join = (index: number) => {
      const member = client.consumer({ group: topic, topics: [topic], from: 'beginning' });
      void member.run({ handle: ({ partition }) => void handled[index]!.push(partition) });
      return member;
    };
    const first = join(0);
    await until('the first member has both partitions', () => first.assignment.length === 2);
    first.pause(first.assignment);
    const second = join(1);
    await until('each has one', () => first.assignment.length === 1 && second.assignment.length === 1);
    await client.producer().sendMany([0, 1].map((partition) => ({ topic, partition, value: 'x' })));
    await until('both have fetched', () => handled[1]!.length === 1 && first.highWatermark(first.assignment[0]!) === 1);
    expect(handled[0]).toEqual([]);
    first.resume(first.assignment);
    await until('the first member continues', () => handled[0]!.length === 1);
  });

  test('a group receives the records of a recreated topic once', async () => {
    const { client, name: topic, sent } = await start(1, { heartbeatIntervalMs: 2000, metadataMaxAgeMs: 200 });
    await using other = await connect({ bootstrap: proxy.address, protocol: 'kafka' });
    const values: string[] = [];
    const consumer = client.consumer({ group: topic, topics: [topic], from: 'beginning' });
    void consumer.run({ handle: ({ value }) => void values.push(String(value)) });
    const hasCommitted = (value: string) =>
      until(`${value} is committed`, async () => {
        await consumer.commit().catch(() => {});
        return values.includes(value) && (await other.admin.groupOffsets(topic))[0]?.offset === 1;
      });
    await other.producer().send({ topic, value: 'old' });
    await hasCommitted('old');
    // The member must see the new topic in the metadata before its group assigns it.
    const heartbeat = await proxy.hold(topic, version === '3.9.1' ? 'heartbeat' : 'consumerGroupHeartbeat');
    await other.admin.deleteTopics([topic]);
    await until('the topic is created again', () => other.admin.createTopic({ name: topic }).catch(() => undefined));
    await other.producer().send({ topic, value: 'new' });
    const lookups = sent('metadata').length;
    await until('the member has refreshed its metadata', () => sent('metadata').length >= lookups + 5);
    await heartbeat.release();
    await hasCommitted('new');
    expect(values).toEqual(['old', 'new']);
  });

  test('a member with a backlog in many partitions has at most four connections to a broker', async () => {
    const { client, name } = await start(24);
    const records = Array.from({ length: 24 * 20 }, (_, index) => {
      return { topic: name, partition: index % 24, value: 'x'.repeat(10_000) };
    });
    await client.producer().sendMany(records);
    const clientId = `${name}-member`;
    let most = 0;
    proxy.onRequest = () => {
      most = Math.max(most, proxy.connectionsOf(clientId).length);
    };
    await using own = await connect({ bootstrap: proxy.address, protocol: 'kafka', clientId });
    const options = { group: name, topics: [name], from: 'beginning', maxPartitionFetchBytes: 20_000 } as const;
    let count = 0;
    for await (const _ of own.consumer({ ...options, maxPollRecords: 1 })) if (++count === records.length) break;
    expect(most).toBeOneOf([2, 3, 4]);
  });

  test.each(groupProtocols)('offsets keep their topic names with the %s protocol', async (groupProtocol) => {
    const { client, name } = await start(1, { groupProtocol });
    const topics = [name, `${name}-other`];
    await client.admin.createTopic({ name: topics[1]!, partitions: 1 });
    for (const topic of topics) for (const value of 'abc') await client.producer().send({ topic, value });
    const offsets = topics.map((topic, index) => ({ topic, partition: 0, offset: index + 1 }));
    const altered = await client.admin.alterGroupOffsets(name, [...offsets, { ...offsets[0]!, topic: 'missing' }]);
    expect(Object.fromEntries(altered.map(({ topic, error }) => [topic, error?.error]))).toStrictEqual({
      [topics[0]!]: undefined,
      [topics[1]!]: undefined,
      missing: 'UNKNOWN_TOPIC_OR_PARTITION',
    });
    const consumer = client.consumer({ group: name, topics });
    const seen: string[] = [];
    const run = consumer.run({ handle: ({ topic, value }) => void seen.push(`${topic} ${value}`) });
    await expect.poll(() => seen.toSorted()).toEqual([`${name} b`, `${name} c`, `${name}-other c`]);
    await Promise.all([consumer.close(), run]);
    expect(await client.admin.groupOffsets(name)).toMatchObject(topics.map((topic) => ({ topic, offset: 3 })));
  });

  test.each(groupProtocols)('a member of the %s protocol gets a topic that it never knew (KT7)', async (protocol) => {
    const { client, name } = await start(1, { groupProtocol: protocol, metadataMaxAgeMs: 500 });
    const consumer = client.consumer({ group: name, pattern: `${name}(-.*)?`, from: 'beginning' });
    const seen: string[] = [];
    void consumer.run({ handle: ({ value }) => void seen.push(String(value)) });
    await client.producer().send({ topic: name, value: 'known' });
    await expect.poll(() => seen).toEqual(['known']);
    await using other = await connect({ bootstrap: proxy.address, protocol: 'kafka' });
    await other.admin.createTopic({ name: `${name}-new`, partitions: 1 });
    await other.producer().send({ topic: `${name}-new`, value: 'new' });
    await expect.poll(() => seen).toEqual(['known', 'new']);
  });

  test('a producer continues in a topic that is created again (KT6)', async () => {
    const { client, name } = await start();
    const producer = client.producer();
    for (const value of 'ab') await producer.send({ topic: name, value });
    await using other = await connect({ bootstrap: proxy.address, protocol: 'kafka' });
    await other.admin.deleteTopics([name]);
    await other.admin.createTopic({ name, partitions: 1 });
    for (const value of 'cd') await producer.send({ topic: name, value });
    expect(await valuesOf(other, name)).toEqual(['c', 'd']);
  });

  test.each(groupProtocols)(
    'a member of the %s protocol gets no internal topic by a pattern',
    async (groupProtocol) => {
      const { client, name } = await start(1, { groupProtocol });
      await using consumer = client.consumer({ group: name, pattern: `${name}|_.*`, from: 'beginning' });
      void consumer.run({ handle() {} });
      await until('the member has partitions', () => consumer.assignment.length > 0);
      expect(consumer.assignment).toEqual([{ topic: name, partition: 0 }]);
    },
  );

  test('the offset of a deleted topic is not committed for its successor', async () => {
    const { client, name } = await start();
    await client.producer().send({ topic: name, value: 'old' });
    const assignments = [{ topic: name, partition: 0 }];
    const consumer = client.consumer({ group: name, assignments, from: 'beginning', enableAutoCommit: false });
    await until('the record is read', async () => (await consumer.poll({ timeoutMs: 100 })).length > 0);
    // The client learns nothing while its next fetch is held.
    await proxy.hold(name, 'fetch');
    await using other = await connect({ bootstrap: proxy.address, protocol: 'kafka' });
    await other.admin.deleteTopics([name]);
    await other.admin.createTopic({ name, partitions: 1 });
    await expect(consumer.commit()).rejects.toMatchObject({
      error: expect.stringMatching(/^UNKNOWN_(?:TOPIC|MEMBER)_ID/),
    });
    expect(await other.admin.groupOffsets(name)).toEqual([]);
  });

  test('with acks=0 sends wait for a broker that does not read, and close delivers them all', async () => {
    const { client, name } = await start();
    const producer = client.producer({ acks: '0' });
    const holding = proxy.hold(name, 'produce');
    const [count, value] = [3000, Buffer.alloc(10_000)];
    let written = 0;
    const sends = Array.from({ length: count }, () => producer.send({ topic: name, value }).then(() => written++));
    const held = await holding;
    const closed = producer.close();
    for (let round = 0; round < 10; round++) expect(await endOf(client, name)).toBe(0);
    expect(written).toBeLessThan(count);
    await Promise.all([held.release(), closed, ...sends]);
    expect(await endOf(client, name)).toBe(count);
  });

  test('idle connections close, and the client opens new ones', async () => {
    const { client, name } = await start(1, { connectionsMaxIdleMs: 200 });
    const producer = client.producer();
    await producer.send({ topic: name, value: 'a' });
    await producer.close();
    await until('the client has no connection', () => proxy.connectionsOf(name).length === 0);
    await client.producer().send({ topic: name, value: 'b' });
    expect(await valuesOf(client, name)).toEqual(['a', 'b']);
  });

  test('a client continues after the broker has closed its idle connections', async () => {
    const { client, name } = await start();
    const producer = client.producer({ idempotent: false });
    await producer.send({ topic: name, value: 'a' });
    for (const socket of proxy.connectionsOf(name)) socket.destroy();
    await producer.send({ topic: name, value: 'b' });
    expect(await valuesOf(client, name)).toEqual(['a', 'b']);
  });

  test('the progress of a redrive outlives offsets.retention.minutes', async () => {
    const { client, name } = await start();
    const letters = `${name}-letters`;
    await client.admin.createTopic({ name: letters, partitions: 1 });
    for (const value of 'abc') await client.producer().send({ topic: letters, value });
    const redrive = async (select: (letter: ConsumerRecord) => boolean) =>
      (await client.planRedrive(letters, { to: name, select })).execute();
    expect(await redrive(({ value }) => String(value) === 'b')).toMatchObject({ sent: 1 });
    expect(await redrive(() => true)).toMatchObject({ sent: 2 });
    expect(await valuesOf(client, name)).toEqual(['b', 'a', 'c']);

    // The coordinator's log keeps its order, so the marker follows the redrive's last commit.
    const group = `redrive.${letters}`;
    await client.admin.alterGroupOffsets(group, [{ topic: name, partition: 0, offset: 0, metadata: 'marker' }]);
    const isMarker = ({ key, value }: ConsumerRecord) => key!.includes(group) && !!value?.includes('marker');
    const log = await read(client, '__consumer_offsets', (records) => records.some(isMarker));
    const isCommit = ({ key }: ConsumerRecord) => key!.readInt16BE() === 1 && key!.includes(group);
    const stored = log.findLast((record) => isCommit(record) && !isMarker(record))!.value!;
    // Version 1 of a stored offset ends with the time at which it expires.
    expect([stored.readInt16BE(), stored.readBigInt64BE(2)]).toEqual([1, 3n]);
    const expiresAt = new Date(Number(stored.readBigInt64BE(stored.length - 8)));
    expect(expiresAt.getFullYear() - new Date().getFullYear()).toBeGreaterThan(90);
  });

  // A single broker of 3.9 restarts in the same leader epoch, so nothing shows a client the cut.
  test.skipIf(version === '3.9.1')('a group continues where a power loss has cut its log', async () => {
    const { client, name } = await start();
    const segment = join(kafka.logDirectory, `${name}-0`, '00000000000000000000.log');
    const send = async (values: string) => {
      await using producer = client.producer();
      for (const value of values) await producer.send({ topic: name, value });
    };
    const member = { group: name, topics: [name] };
    await send('ab');
    const flushedBytes = statSync(segment).size;
    await send('cd');
    const former = client.consumer({ ...member, from: 'beginning' });
    let handled = 0;
    const run = former.run({ handle: () => void handled++ });
    await until('the group has handled all records', () => handled === 4);
    await Promise.all([former.close(), run]);
    expect(await client.admin.groupOffsets(name)).toMatchObject([{ offset: 4, metadata: '' }]);
    await kafka.kill();
    truncateSync(segment, flushedBytes);
    await kafka.start();
    await send('CDE');

    await using consumer = client.consumer(member);
    const first = await until('a record arrives', async () => (await consumer.poll({ timeoutMs: 100 }))[0]);
    expect([first.offset, String(first.value)]).toEqual([2, 'C']);
  });

  if (version === '3.9.1')
    test('a transaction fails with the feature that it needs', async () => {
      const { client, name } = await start();
      const lacking = { error: 'UNSUPPORTED_VERSION', message: expect.stringContaining('transaction.version=2') };
      const producer = client.producer({ transactionalId: name });
      await expect(producer.transaction((tx) => tx.send({ topic: name, value: 'a' }))).rejects.toMatchObject(lacking);
      await client.producer().send({ topic: name, value: 'plain' });
      const consumer = client.consumer({ group: name, topics: [name], from: 'beginning' });
      await expect(consumer.run({ transactionalId: name, handle() {} })).rejects.toMatchObject(lacking);
      expect(await valuesOf(client, name)).toEqual(['plain']);
    });
  else describe('transactions', transactionTests);
});

function transactionTests(): void {
  test('a commit after the timeout aborts, and the next transaction commits', async () => {
    const { client, name } = await start();
    const producer = client.producer({ transactionalId: name, transactionTimeoutMs: 3000 });
    await producer.transaction((tx) => tx.send({ topic: name, value: 'first' }));
    const holding = proxy.hold(name, 'endTxn');
    const late = producer.transaction((tx) => tx.send({ topic: name, value: 'late' })).catch((error) => error);
    const held = await holding;
    const stateOf = async () => (await client.admin.describeTransactions([name]))[0]!.state;
    await expect.poll(stateOf).toBe('CompleteAbort');
    await held.release();
    expect(await late).toMatchObject({ error: 'TRANSACTION_ABORTABLE' });
    await producer.transaction((tx) => tx.send({ topic: name, value: 'next' }));
    expect(await valuesOf(client, name)).toEqual(['first', 'next']);
  });

  test('a commit whose response is lost takes effect once (KT4)', async () => {
    const { client, name } = await start();
    const producer = client.producer({ transactionalId: name });
    const holding = proxy.hold(name, 'endTxn');
    const first = producer.transaction((tx) => tx.send({ topic: name, value: 'first' }));
    const held = await holding;
    held.disconnect();
    await Promise.all([held.release(), first]);
    await producer.transaction((tx) => tx.send({ topic: name, value: 'next' }));
    expect(await valuesOf(client, name)).toEqual(['first', 'next']);
  });

  test('a run of named partitions commits its start in a transaction, which no delayed commit can undo', async () => {
    const { client, name, sent } = await start();
    const committed = async () => (await client.admin.groupOffsets(name))[0]?.offset;
    const consumer = client.consumer({ group: name, assignments: [{ topic: name, partition: 0 }] });
    const run = consumer.run({ transactionalId: name, handle() {} });
    await expect.poll(committed).toBe(0);
    await client
      .producer({ transactionalId: `${name}-input` })
      .transaction((tx) => tx.send({ topic: name, value: 'a' }));
    await until('the run has passed the marker', () => consumer.position({ topic: name, partition: 0 }) === 2);
    await Promise.all([consumer.close(), run]);
    await expect.poll(committed).toBe(2);
    expect(sent('offsetCommit')).toEqual([]);
  });

  test.each(groupProtocols)('a delayed commit of the %s protocol doubles no output (KT8)', async (groupProtocol) => {
    const { client, name } = await start(1, { groupProtocol });
    const output = `${name}-output`;
    await client.admin.createTopic({ name: output, partitions: 1 });
    const committed = async () => (await client.admin.groupOffsets(name))[0]?.offset;
    const startRun = () => {
      const consumer = client.consumer({ group: name, topics: [name], from: 'beginning' });
      const run = consumer.run({
        transactionalId: name,
        handle: ({ value }, { tx }) => void tx.send({ topic: output, value }),
      });
      return () => Promise.all([consumer.close(), run]);
    };
    const holding = proxy.hold(name, 'offsetCommit');
    const stopFirst = startRun();
    const startCommit = await holding;
    startCommit.disconnect();
    for (const value of 'abc') await client.producer().send({ topic: name, value });
    await expect.poll(committed).toBe(3);
    await startCommit.release();
    expect(await committed()).toBe(3);
    await stopFirst();

    const stopSecond = startRun();
    await client.producer().send({ topic: name, value: 'd' });
    await expect.poll(committed).toBe(4);
    await stopSecond();
    expect(await valuesOf(client, output)).toEqual(['a', 'b', 'c', 'd']);
  });
}
