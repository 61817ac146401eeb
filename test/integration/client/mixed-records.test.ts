// Non-transactional records among committed and aborted ones, read by the SDK and by a Kafka protocol client.
import type { Cluster } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { Kafka, logLevel } from 'kafkajs';
import { expect, test } from 'vitest';
import { KafkaConversation } from '../../kit/protocol/kafka-conversation.ts';
import { until } from '../../kit/until.ts';

const topic = 'orders';
const LAST = 'last';
const THROWN = new Error('changed my mind');
const settings = { 'group.initial.rebalance.delay.ms': 0, 'log.cleaner.backoff.ms': 50 };

type Send = (value: string, timestamp?: number) => Promise<{ readonly offset: number }>;

/** Each record's key is its first letter. It gets its own segment if the topic is configured for that. */
function writers(client: Cluster) {
  const record = (value: string, timestamp = Date.now()) => ({ topic, key: value[0]!, value, timestamp });
  const producer = client.producer();
  const plain: Send = (value, timestamp) => producer.send(record(value, timestamp));
  const transact = (transactionalId: string, work: (send: Send) => Promise<unknown>) =>
    client.producer({ transactionalId }).transaction((tx) => work((value) => tx.send(record(value))));
  const abort: typeof transact = (id, work) =>
    expect(transact(id, (send) => work(send).then(() => Promise.reject(THROWN)))).rejects.toBe(THROWN);
  return { plain, commit: transact, abort };
}

async function readBySdk(client: Cluster, offset: number, isolationLevel: 'read_committed' | 'read_uncommitted') {
  await using consumer = client.consumer({ topics: [topic], from: { offset }, isolationLevel });
  const values: string[] = [];
  for await (const { value } of consumer) {
    if (String(value) === LAST) break;
    values.push(String(value));
  }
  return values;
}

async function readByKafkaJs(bootstrap: string, offset: number): Promise<string[]> {
  const kafka = new Kafka({ brokers: bootstrap.split(','), logLevel: logLevel.NOTHING });
  const consumer = kafka.consumer({ groupId: `from ${offset}`, maxWaitTimeInMs: 50 });
  await consumer.subscribe({ topics: [topic] });
  const values: string[] = [];
  const ended = Promise.withResolvers<void>();
  await consumer.run({
    autoCommit: false,
    eachMessage: async ({ message: { value } }) =>
      String(value) === LAST ? ended.resolve() : void values.push(String(value)),
  });
  consumer.seek({ topic, partition: 0, offset: String(offset) });
  await ended.promise;
  await consumer.disconnect();
  return values;
}

async function start(configs: Record<string, string> = {}) {
  const cluster = await startCluster({ brokers: 1, settings });
  const client = await cluster.client();
  await client.admin.createTopic({ name: topic, partitions: 1, configs });
  const expectFrom = async (offset: number, values: readonly string[]) => {
    expect(await readBySdk(client, offset, 'read_committed')).toEqual(values);
    expect(await readByKafkaJs(cluster.bootstrap, offset)).toEqual(values);
  };
  return { client, expectFrom, ...writers(client), [Symbol.asyncDispose]: () => cluster[Symbol.asyncDispose]() };
}

test('non-transactional records between transactions are delivered, also to a reader that starts within an aborted one', async () => {
  await using stage = await start();
  const { plain, commit, abort, expectFrom } = stage;
  let middle = 0;
  await plain('plain 1');
  await abort('one', async (lose) => {
    await lose('lost 1');
    await commit('other', async (keep) => {
      await keep('kept 1');
      middle = (await lose('lost 2')).offset;
      await plain('plain 2');
      await keep('kept 2');
    });
    await lose('lost 3');
  });
  await commit('one', (keep) => keep('kept 3'));
  await plain(LAST);
  await expectFrom(0, ['plain 1', 'kept 1', 'plain 2', 'kept 2', 'kept 3']);
  await expectFrom(middle, ['plain 2', 'kept 2', 'kept 3']);
});

test('transactions whose first halves are deleted keep their outcomes', async () => {
  await using stage = await start({ 'segment.ms': '1' });
  const { client, plain, commit, abort, expectFrom } = stage;
  await abort('one', (lose) =>
    commit('other', async (keep) => {
      await lose('lost 1');
      await keep('kept 1');
      await lose('lost 2');
      await plain('plain');
      await keep('kept 2');
    }),
  );
  await plain(LAST);
  // The first retention check would otherwise run 30 s after the start.
  const { brokers } = await client.admin.metadata();
  const leader = await KafkaConversation.open(brokers[0]!.port);
  const topics = [{ name: topic, partitions: [{ partitionIndex: 0, offset: 2 }] }];
  const deleted = await leader.request('deleteRecords', { topics, timeoutMs: 30_000 }).finally(() => leader.close());
  expect(deleted.topics[0]!.partitions).toMatchObject([{ errorCode: 0, lowWatermark: 2 }]);
  await expectFrom(2, ['plain', 'kept 2']);
});

test('compaction keeps the last committed value, and no aborted value replaces it', async () => {
  await using stage = await start({ 'cleanup.policy': 'compact', 'segment.ms': '1', 'min.cleanable.dirty.ratio': '0' });
  const { client, plain, commit, abort, expectFrom } = stage;
  for (const value of ['a plain', 'b plain', 'c plain']) await plain(value);
  await abort('one', async (lose) => {
    await commit('other', async (keep) => {
      for (const value of ['b kept', 'd kept', 'e kept']) await keep(value);
      await lose('a lost');
    });
    await plain('d plain');
    for (const value of ['d lost', 'e lost', 'f lost']) await lose(value);
  });
  await commit('one', (keep) => keep('c kept'));
  await plain(LAST, Date.now() + 1_000);
  const left = ['a plain', 'b kept', 'e kept', 'd plain', 'c kept'];
  await until(
    'the log is cleaned',
    async () => (await readBySdk(client, 0, 'read_uncommitted')).length === left.length,
  );
  await expectFrom(0, left);
});
