import type { Cluster } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';

async function read(client: Cluster, topic: string, count: number): Promise<string[]> {
  await using consumer = client.consumer({ topics: [topic], from: 'beginning', isolationLevel: 'read_committed' });
  const values: string[] = [];
  while (values.length < count) {
    const records = await consumer.poll({ timeoutMs: 10_000 });
    if (records.length === 0) break;
    values.push(...records.map(({ value }) => String(value)));
  }
  return values.sort();
}

test('the records of a transaction are committed atomically', async () => {
  await using cluster = await startCluster();
  const client = await cluster.client();
  for (const name of ['orders', 'bills']) await client.admin.createTopic({ name, partitions: 2 });
  const producer = client.producer({ transactionalId: 'shop-1' });
  const write = (value: string, ending?: Error) =>
    producer.transaction(async (tx) => {
      tx.send({ topic: 'orders', key: value, value });
      await tx.send({ topic: 'bills', key: value, value });
      if (ending !== undefined) throw ending;
      return value.length;
    });
  expect(await write('a')).toBe(1);
  await expect(write('b', new Error('no money'))).rejects.toThrow('no money');
  expect(await write('cc')).toBe(2);
  expect(await read(client, 'orders', 2)).toEqual(['a', 'cc']);
  expect(await read(client, 'bills', 2)).toEqual(['a', 'cc']);
  await expect(producer.send({ topic: 'orders', value: 'd' })).rejects.toThrow('can send only in a transaction');
  // The coordinator completes a transaction only after its markers have made the records visible.
  await expect
    .poll(() => client.admin.describeTransactions(['shop-1']))
    .toMatchObject([{ state: 'CompleteCommit', producerEpoch: 3, partitions: [], error: undefined }]);
});

test('a producer with the same transactional id fences the first, whose open transaction is aborted', async () => {
  await using cluster = await startCluster();
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'orders' });
  const [first, second] = [1, 2].map(() => client.producer({ transactionalId: 'shop-1' }));
  const opened = Promise.withResolvers<void>();
  const overtaken = Promise.withResolvers<void>();
  const lost = first!.transaction(async (tx) => {
    await tx.send({ topic: 'orders', value: 'lost' });
    opened.resolve();
    await overtaken.promise;
  });
  await opened.promise;
  expect(await client.admin.listTransactions({ states: ['Ongoing'] })).toHaveLength(1);
  await second!.transaction((tx) => void tx.send({ topic: 'orders', value: 'kept' }));
  overtaken.resolve();
  await expect(lost).rejects.toThrow('fenced by a newer one with the same transactional id');
  await expect(first!.transaction(() => {})).rejects.toMatchObject({ error: 'PRODUCER_FENCED' });
  expect(await read(client, 'orders', 1)).toEqual(['kept']);
});

test('a group continues after the records of a committed transaction, and receives those of an aborted one again', async () => {
  await using cluster = await startCluster();
  const client = await cluster.client();
  for (const name of ['orders', 'bills']) await client.admin.createTopic({ name });
  const values = Array.from({ length: 100 }, (_, i) => `${i}`.padStart(2, '0'));
  await client.producer().sendMany(values.map((value) => ({ topic: 'orders', value })));
  const producer = client.producer({ transactionalId: 'billing-1' });
  const consumer = client.consumer({ group: 'billing', topics: ['orders'], from: 'beginning', maxPollRecords: 10 });
  let attempts = 0;
  for await (const records of consumer.batches()) {
    const bill = producer.transaction((tx) => {
      for (const { value } of records) tx.send({ topic: 'bills', value });
      tx.commit(consumer, records);
      if (attempts++ % 3 === 1) throw new Error('later');
    });
    await bill.catch((error: Error) => expect(error.message).toBe('later'));
    const [offset] = await consumer.committed([{ topic: 'orders', partition: 0 }]);
    if (offset === values.length) break;
  }
  expect(attempts).toBe(15);
  expect(await read(client, 'bills', values.length)).toEqual(values);
});

test("a timeout above the brokers' limit is rejected with the name of that setting", async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const client = await cluster.client();
  const producer = client.producer({ transactionalId: 'shop-1', transactionTimeoutMs: 900_001 });
  await expect(producer.transaction(() => {})).rejects.toThrow('transaction.max.timeout.ms');
});

test('a transaction that times out is aborted, and its producer continues', async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'orders' });
  const producer = client.producer({ transactionalId: 'shop-1', transactionTimeoutMs: 300 });
  const never = producer.transaction(async (tx) => {
    await tx.send({ topic: 'orders', value: 'late' });
    await new Promise(() => {});
  });
  await expect(never).rejects.toThrow('transactionTimeoutMs');
  await producer.transaction((tx) => void tx.send({ topic: 'orders', value: 'in time' }));
  expect(await read(client, 'orders', 1)).toEqual(['in time']);
});

test('within a transaction, the producer rejects a nested one, a plain send, and a commit without a consumer', async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'orders' });
  const producer = client.producer({ transactionalId: 'shop-1' });
  await producer.transaction(async (tx) => {
    await expect(producer.transaction(() => {})).rejects.toThrow('a transaction cannot be nested in another');
    await expect(producer.send({ topic: 'orders', value: 'past' })).rejects.toThrow('can send only in a transaction');
    expect(() => tx.commit(undefined as never)).toThrow('write tx.commit(consumer, records)');
    tx.send({ topic: 'orders', value: 'within' });
  });
  expect(await read(client, 'orders', 1)).toEqual(['within']);
});

test('a transaction that is begun after the function of another has returned is not nested', async () => {
  await using cluster = await startCluster({ brokers: 1 });
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'orders' });
  const producer = client.producer({ transactionalId: 'shop-1' });
  const next = Promise.withResolvers<unknown>();
  await producer.transaction((tx) => {
    tx.send({ topic: 'orders', value: 'first' });
    setImmediate(() => next.resolve(producer.transaction((tx) => tx.send({ topic: 'orders', value: 'second' }))));
  });
  await next.promise;
  expect(await read(client, 'orders', 2)).toEqual(['first', 'second']);
});

test.each([
  ['from outside', false],
  ['within it', true],
])('a producer that is closed %s aborts its open transaction', async (_, isWithin) => {
  await using cluster = await startCluster({ brokers: 1 });
  const client = await cluster.client();
  await client.admin.createTopic({ name: 'orders' });
  const producer = client.producer({ transactionalId: 'shop-1' });
  const opened = Promise.withResolvers<void>();
  const endless = producer.transaction(async (tx) => {
    await tx.send({ topic: 'orders', value: 'half' });
    opened.resolve();
    if (isWithin) await producer.close();
    await new Promise(() => {});
  });
  const outcome = expect(endless).rejects.toThrow('the producer was closed before the transaction ended');
  await opened.promise;
  await producer.close({ timeoutMs: 1000 });
  await outcome;
  // The abort is decided now. Its markers reach the partitions afterward.
  const listed = async () =>
    (await client.admin.listTransactions()).filter(({ transactionalId }) => transactionalId === 'shop-1');
  const [decided] = await listed();
  expect(decided!.state).toMatch(/^(Prepare|Complete)Abort$/);
  await expect.poll(() => client.admin.listTransactions({ longerThanMs: 1 })).toEqual([]);
  expect(await listed()).toMatchObject([{ state: 'CompleteAbort' }]);
});

test('a producer continues after its transaction timed out because the group coordinator was unavailable', async () => {
  await using cluster = await startCluster({ settings: { 'offsets.topic.replication.factor': 1 } });
  const client = await cluster.client();
  for (const name of ['orders', 'bills']) await client.admin.createTopic({ name });
  await client.producer().send({ topic: 'orders', value: 'tea' });
  const consumer = client.consumer({ group: 'billing', topics: ['orders'], from: 'beginning' });
  let records = await consumer.poll({ timeoutMs: 20_000 });
  const [group] = await client.admin.describeGroups(['billing']);
  const ids = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];
  for (const id of ids) await client.producer({ transactionalId: id }).transaction(() => {});
  const known = await client.admin.describeTransactions(ids);
  const { transactionalId } = known.find(({ coordinator }) => coordinator !== group!.coordinator)!;
  const producer = client.producer({ transactionalId, transactionTimeoutMs: 1000 });
  const bill = () =>
    producer.transaction(async (tx) => {
      for (const { value } of records) await tx.send({ topic: 'bills', value });
      tx.commit(consumer, records);
    });
  await cluster.kill(group!.coordinator!);
  const late = expect(bill()).rejects.toMatchObject({ error: 'TRANSACTION_ABORTABLE' });
  const isAborted = async () =>
    (await client.admin.describeTransactions([transactionalId]))[0]!.state === 'CompleteAbort';
  while (!(await isAborted()));
  await cluster.restart(group!.coordinator!);
  await late;
  records = await consumer.poll({ timeoutMs: 20_000 });
  await bill();
  expect(await read(client, 'bills', 1)).toEqual(['tea']);
});
