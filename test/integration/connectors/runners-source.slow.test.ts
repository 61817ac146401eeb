import { randomBytes } from 'node:crypto';
import { json, type OutgoingRecord, topic } from '@moldau/client';
import {
  InvalidDataError,
  RetriableError,
  resetSource,
  runSource,
  type Source,
  type SourceOptions,
} from '@moldau/connectors';
import { topology } from '@moldau/processing';
import { startCluster } from '@moldau/testing';
import { afterAll, test as base, expect } from 'vitest';
import { SHORT_SESSIONS } from '../../kit/client-protocol.ts';
import { checkTakeover, NumberSource, numbersIn, start, upTo } from '../../kit/connectors/runners.ts';

const test = base.concurrent;
const cluster = await startCluster({ brokers: 1, settings: SHORT_SESSIONS });
const client = await cluster.client();
const { admin } = client;
afterAll(() => cluster.stop());

const run = (name: string, source: Source<number>, own: SourceOptions = {}) =>
  start((options) => runSource(client, name, source, { ...options, ...own }));

async function create(name: string, configs: Record<string, string> = {}): Promise<string> {
  await admin.createTopic({ name, partitions: 1, configs });
  return name;
}

async function countTo(name: string, count: number): Promise<void> {
  const source = new NumberSource(name, count);
  await using running = run(name, source);
  await running.until(() => source.confirmed === count);
  await running.stop();
}

/** Writes the records that `encode` accepts, and returns the messages for the others. */
async function writeValid(name: string, records: () => Promise<unknown[]>, options?: SourceOptions): Promise<string[]> {
  let result: string[] | undefined;
  const read: Source<number>['read'] = async function* ({ encode }) {
    const [valid, messages]: [OutgoingRecord[], string[]] = [[], []];
    for (const record of await records())
      try {
        valid.push(await encode(record as OutgoingRecord));
      } catch (error) {
        if (!(error instanceof InvalidDataError)) throw error;
        messages.push(error.message);
      }
    yield { records: valid, position: 1, committed: () => (result = messages) };
  };
  await using running = run(name, { topics: [name], read }, options);
  await running.until(() => result !== undefined);
  return result!;
}

test.each(['moldau', 'kafka'] as const)('both runners move under load over the protocol of %s', async (protocol) => {
  await checkTakeover(`moving-${protocol}`, await cluster.client({ protocol }), await cluster.client({ protocol }));
});

test('a source ends if its tasks topic is created again', async () => {
  const name = await create('recreated');
  const source = new NumberSource(name, 1);
  await using running = run(name, source);
  await running.until(() => source.confirmed === 1);
  await expect(resetSource(client, name)).rejects.toMatchObject({ error: 'NON_EMPTY_GROUP' });
  await admin.deleteTopics([`${name}.tasks`]);
  await create(`${name}.tasks`, { 'cleanup.policy': 'compact' });
  await expect(running.done).rejects.toThrow('recreated.tasks was deleted');
  expect(await numbersIn(client, name)).toEqual([0]);
});

test('an outage of the other system is a stall', async () => {
  const name = await create('outage');
  const source = new NumberSource(name, 3);
  const read: Source<number>['read'] = async function* (context) {
    if (context.position === undefined) yield { records: [{ topic: name, value: '0' }], position: 1 };
    if (running.seen.length === 0) throw new RetriableError('no connection');
    yield* source.read(context);
  };
  await using running = run(name, { read });
  await running.until(() => source.confirmed === 3);
  expect(running.seen).toEqual(['stalled', 'recovered']);
  expect(await numbersIn(client, name)).toEqual(upTo(3));
});

test('encode rejects each record that would fail a transaction', async () => {
  const limits = { 'max.message.bytes': '2000', 'message.timestamp.before.max.ms': '60000' };
  const name = await create('invalid', { 'cleanup.policy': 'compact', ...limits });
  const cases: [object, string][] = [
    [{ value: 'x'.repeat(2000) }, 'max.message.bytes'],
    [{ headers: { ['€'.repeat(700)]: '' } }, 'max.message.bytes'],
    [{ key: null }, 'needs a key'],
    ...[1, -1, 0.5, null, '0'].map((partition): [object, string] => [{ partition }, 'has no partition']),
    ...[Date.now() - 1e6, -5, 1e300].map((timestamp): [object, string] => [{ timestamp }, 'INVALID_TIMESTAMP']),
    ...[1n, '1', Number.NaN].map((timestamp): [object, string] => [{ timestamp }, 'timestamp is']),
    [{ value: 7 }, 'value is a number'],
    [{ headers: 'a' }, 'headers is a string'],
    [{ topic: topic(name, { value: json() }), value: undefined }, 'cannot encode'],
    [{ topic: 'absent' }, 'does not exist'],
    ...['a b', '__consumer_offsets', 'invalid.tasks'].map((topic): [object, string] => [{ topic }, 'cannot write']),
  ];
  const valid = { topic: name, key: 'k', value: '1' };
  const messages = await writeValid(name, async () => [...cases.map(([own]) => ({ ...valid, ...own })), valid]);
  expect(messages).toEqual(cases.map(([, message]) => expect.stringContaining(message)));
  expect(await numbersIn(client, name)).toEqual([1]);
});

test('a limit that is lowered during a run rejects only the record above it', async () => {
  const name = await create('lowered');
  const messages = await writeValid(name, async () => {
    await admin.alterConfigs({ type: 'topic', name }, { set: { 'max.message.bytes': '1000' } });
    return ['x'.repeat(2000), ...upTo(200).map(String)].map((value) => ({ topic: name, value }));
  });
  expect(messages).toHaveLength(1);
  expect(await numbersIn(client, name)).toEqual(upTo(200));
});

test('a record that compression makes too large is invalid', async () => {
  const name = await create('random', { 'max.message.bytes': '1000000' });
  const records = [{ topic: name, value: randomBytes(999_860) }];
  expect(await writeValid(name, async () => records, { producer: { compressionType: 'gzip' } })).toHaveLength(1);
});

test('an invalid record ends the run after the earlier batches, which may share a buffer', async () => {
  const [name, value] = [await create('ending'), Buffer.alloc(1)];
  const read = async function* () {
    for (const position of upTo(3)) yield { records: [{ topic: name, value: value.fill(String(position)) }], position };
    yield { records: [0, 1].map((partition) => ({ topic: name, partition, value })), position: 3 };
  };
  await expect(run(name, { read }).done).rejects.toThrow(InvalidDataError);
  expect(await numbersIn(client, name)).toEqual(upTo(3));
});

test('a reader may await its commits, and may ignore its signal', async () => {
  let commits = 0;
  const read = async function* () {
    for (; commits < 3; commits++) {
      const { promise, resolve } = Promise.withResolvers<void>();
      yield { records: [], position: 0, committed: resolve };
      await promise;
    }
    await new Promise(() => {});
  };
  await using running = run('awaiting', { read, hasDeadLetters: true });
  await running.until(() => commits === 3);
  await running.stop();
  expect(await cluster.records('awaiting.failed')).toEqual([]);
});

test('a reader runs ahead of its commits by at most two transactions', async () => {
  const records = [{ topic: await create('bounded'), value: 'x'.repeat(512 * 1024) }];
  let [confirmed, ahead] = [0, 0];
  const read = async function* () {
    for (const position of upTo(80)) {
      ahead = Math.max(ahead, position + 1 - confirmed);
      yield { records, position, committed: () => void confirmed++ };
    }
  };
  await using running = run('bounded', { topics: ['bounded'], read });
  await running.until(() => confirmed === 80);
  expect(ahead).toBe(16);
});

test('a restore reads past an open transaction and many aborted records', async () => {
  const name = await create('hanging');
  const source = new NumberSource(name, 1);
  await using first = run(name, source);
  await first.until(() => source.confirmed === 1);
  await using second = run(name, source);
  const assignments = async () => (await admin.describeGroups([name]))[0]!.members.map(({ assignment }) => assignment);
  await second.until(async () => (await assignments()).length === 2);
  const aborted = client.producer({ transactionalId: name, transactionTimeoutMs: 600_000 }).transaction(
    async (tx) => {
      const send = () =>
        tx.send({ topic: `${name}.tasks`, key: 'position', value: '{"format":1,"position":0,"topics":[]}' });
      await send();
      source.grow(2);
      await first.until(() => source.confirmed === 2);
      await Promise.all(upTo(200).map(send));
      await first.stop();
      await second.until(async () => (await assignments()).flat().length === 1);
      throw new Error('the test aborts');
    },
    { consumer: [] },
  );
  await expect(aborted).rejects.toThrow('the test aborts');
  source.grow(3);
  await second.until(() => source.confirmed === 3);
  expect(await numbersIn(client, name)).toEqual(upTo(3));
});

test('a tasks topic that does not fit ends the run, until a reset', async () => {
  const [name, tasks] = [await create('changed'), 'changed.tasks'];
  const failure = (partitions?: number) => expect(run(name, new NumberSource(name, 9, partitions)).done).rejects;
  const setPolicy = (policy: string) =>
    admin.alterConfigs({ type: 'topic', name: tasks }, { set: { 'cleanup.policy': policy } });
  await countTo(name, 2);
  await failure(2).toThrow('partition count');
  const { offset } = await client.producer().send({ topic: tasks, key: 'position', value: '{"format":2}' });
  await failure().toThrow('unknown format 2');
  await setPolicy('delete');
  await failure().toThrow('cleanup.policy=delete');
  await admin.deleteRecords([{ topic: tasks, partition: 0, offset: offset + 1 }]);
  await setPolicy('compact');
  await failure().toThrow('has lost the position');
  await resetSource(client, name);
  await countTo(name, 1);
  expect(await numbersIn(client, name)).toEqual([0, 1, 0]);
});

test('a source neither uses nor resets the name of another application', async () => {
  const [input, output, app] = [await create('app-in'), await create('app-out'), topology('app')];
  app.stream(topic(input)).to(topic(output));
  await client.producer().send({ topic: input, value: '1' });
  await using running = start(({ signal }) => app.run(client, { signal }));
  await running.until(() => app.status().processed === 1);
  await expect(run('app', new NumberSource(output, 1)).done).rejects.toThrow('belongs to a topology');
  await expect(resetSource(client, 'app')).rejects.toThrow('belongs to a topology');
  await admin.alterGroupOffsets('readers', [{ topic: input, partition: 0, offset: 1 }]);
  await expect(resetSource(client, 'readers')).rejects.toThrow('reads app-in');
});

test('a second process with the same instanceId replaces the first', async () => {
  const name = await create('static');
  const source = new NumberSource(name, 1);
  await using first = run(name, source, { instanceId: 'a' });
  await first.until(() => source.confirmed === 1);
  await using second = run(name, source, { instanceId: 'a' });
  await second.until(() => second.seen.includes('stalled'));
  source.grow(3);
  await expect(first.done).rejects.toThrow('the same instanceId');
  await second.until(() => source.confirmed === 3);
  expect(await numbersIn(client, name)).toEqual(upTo(3));
});

test.each([
  [{}, { lingerMs: 1 }, 'lingerMs'],
  [{}, { producer: { transactionalId: 'a' } }, 'producer.transactionalId'],
  [{}, { producer: { lingerMS: 1 } }, 'lingerMS'],
  [{}, { events: {} }, 'EventEmitter'],
  [{ partitions: 0 }, {}, 'partitions=0'],
  [{ topics: 'orders' }, {}, 'pass a list'],
  [{ topics: ['absent'] }, { deadLetterTopic: 'gone' }, 'needs absent, gone'],
  [{ check: () => Promise.reject(new Error('no access')) }, {}, 'no access'],
])('the source %j with the options %j creates nothing', async (source, options, message) => {
  await expect(run('bad', { async *read() {}, ...(source as object) }, options as object).done).rejects.toThrow(
    message,
  );
  expect((await admin.metadata()).topics.map(({ name }) => name)).not.toContain('bad.tasks');
});
