import { expect, test } from 'vitest';
import { Cluster } from '../cluster.ts';
import type { ProducerOptions } from '../producer.ts';
import type { ProducerRecord } from '../record.ts';
import { startHarness } from '../testing/client-harness.ts';

function start(options: ProducerOptions = {}) {
  const { world, brokers } = startHarness();
  const [partition] = brokers.create('web', 1);
  const warnings: string[] = [];
  const warn = (message: string) => void warnings.push(message);
  const client = new Cluster({ bootstrap: brokers.bootstrap }, { ...world.ports, warn });
  return { world, client, partition: partition!, warnings, producer: client.producer(options) };
}

const record = (fields: object) => ({ topic: 'web', value: 'a', ...fields }) as ProducerRecord;

test.each([
  ['header', 'headers'],
  ['Headers', 'headers'],
  ['KEY', 'key'],
  ['keys', 'key'],
  ['partiton', 'partition'],
  ['partitionId', 'partition'],
  ['timeStamp', 'timestamp'],
  ['timestampMs', 'timestamp'],
])('a producer warns once that it ignores the field %s, and sends the record', async (field, meant) => {
  const { world, partition, warnings, producer } = start();
  await world.settle(producer.send(record({})));
  await world.settle(producer.send(record({ [field]: 0 })));
  await world.settle(producer.sendMany([record({ [field]: 0 }), record({ other: 1, [field]: 0 })]));
  expect(warnings).toEqual([`a record for web has the field '${field}', which is ignored; did you mean ${meant}?`]);
  expect(partition.records).toHaveLength(4);
});

test('sendMany and enqueue warn too', async () => {
  const { world, warnings, producer } = start();
  producer.enqueue(record({ header: [] }));
  await world.settle(producer.sendMany([record({ keys: 'k' })]));
  expect(warnings).toEqual([expect.stringContaining("'header'"), expect.stringContaining("'keys'")]);
});

test("consumed records and an application's own fields cause no warning", async () => {
  const { world, client, warnings, producer } = start();
  await world.settle(producer.send(record({ id: 1, day: 2, leader: 3, valid: true, time: 4, attributes: 0 })));
  const [consumed] = await world.settle(client.consumer({ topics: ['web'], from: 'beginning' }).poll());
  await world.settle(producer.send(consumed!));
  expect(warnings).toEqual([]);
});

test.each<[object, string]>([
  [{ value: {} }, 'value is an object (INVALID_REQUEST); pass a string, a Buffer, a Uint8Array or null, such as JSON.'],
  [{ value: new Float64Array(1) }, 'value is a Float64Array'],
  [{ value: new ArrayBuffer(1) }, 'value is an ArrayBuffer'],
  [{ value: Promise.resolve('a') }, 'value is a Promise'],
  [{ key: 5 }, 'key is a number (INVALID_REQUEST); pass a string, a Buffer, a Uint8Array or null, such as String(key)'],
  [{ topic: ['web'] }, 'topic is an array'],
  [{ topic: undefined }, 'topic is undefined'],
  [{ topic: Symbol('web') }, 'topic is a symbol'],
  [
    { headers: new Map() },
    'headers is a Map (INVALID_REQUEST); pass an array of [name, value] pairs, or a plain object',
  ],
  [{ headers: { attempt: 2 } }, "the value of header 'attempt' is a number"],
  [{ headers: null }, 'headers is null'],
  [{ headers: ['a', 'b'] }, 'headers[0] is a string'],
  [{ headers: [[1, 'b']] }, 'the name of headers[0] is a number'],
  [{ headers: [['attempt', 2]] }, "the value of header 'attempt' is a number"],
  [{ timestamp: 'noon' }, 'timestamp is a string'],
  [{ timestamp: Number.NaN }, 'timestamp is NaN'],
  [{ timestamp: 5n }, 'timestamp is a bigint'],
])('the error for %o names the field and its type', async (fields, message) => {
  const { world, producer } = start();
  await expect(world.settle(producer.send(record(fields)))).rejects.toThrow(message);
});

test('errors that the SDK raises itself do not blame the protocol', async () => {
  const { world, client, producer } = start({
    partitioner: () => {
      throw new Error('no');
    },
  });
  const consumer = client.consumer({ group: 'g', topics: ['web'] });
  const messageOf = (call: () => Promise<unknown>) =>
    world.settle((async () => call())().then(String, (error: Error) => error.message));
  const messages = [
    await messageOf(() => producer.send(record({ key: 5 }))),
    await messageOf(() => producer.send(record({}))),
    await messageOf(() => producer.sendMany('web' as never)),
    await messageOf(() => client.admin.alterGroupOffsets('g', [{ topic: 'web', partition: 0, offset: Number.NaN }])),
  ];
  await world.settle(client.close());
  messages.push(await messageOf(() => consumer.poll()), await messageOf(() => client.admin.metadata()));
  expect(messages.filter((message) => !message.includes('(INVALID_REQUEST)') || /protocol/.test(message))).toEqual([]);
  expect(await messageOf(() => producer.send(record({})))).toBe('the producer is closed (INVALID_REQUEST)');
});

test('a Uint8Array is sent like a Buffer, and a partitioner receives it as one', async () => {
  const keys: unknown[] = [];
  const { world, partition, producer } = start({
    partitioner: ({ key }) => keys.push(typeof key === 'string' ? key : key?.toString('hex')) * 0,
  });
  const bytes = new TextEncoder().encode('-tea-').subarray(1, 4);
  await world.settle(producer.send({ topic: 'web', key: bytes, value: bytes, headers: [['h', bytes]] }));
  const tea = Buffer.from('tea');
  expect(partition.records).toMatchObject([{ key: tea, value: tea, headers: [['h', tea]] }]);
  expect(keys).toEqual(['746561']);
});

test('a record whose bytes were transferred to another thread is rejected, and an empty one is sent', async () => {
  const { world, partition, producer } = start();
  const moved = Buffer.alloc(3);
  moved.buffer.transfer();
  for (const fields of [{ value: moved }, { key: moved }, { headers: [['trace', moved]] }])
    await expect(world.settle(producer.send(record(fields)))).rejects.toThrow(/is detached.*INVALID_REQUEST/);
  await world.settle(producer.send(record({ value: Buffer.alloc(0) })));
  expect(partition.records).toHaveLength(1);
});
