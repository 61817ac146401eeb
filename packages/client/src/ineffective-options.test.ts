import { describe, expect, test } from 'vitest';
import { Cluster } from './cluster.ts';
import { startHarness } from './testing/client-harness.ts';

/** Any value that untyped code may pass. */
type Anything = never;

function start(options = {}) {
  const { world, brokers } = startHarness();
  const [log] = brokers.create('web', 1);
  const warnings: string[] = [];
  const ports = { ...world.ports, warn: (message: string) => void warnings.push(message) };
  return { world, log: log!, warnings, client: new Cluster({ bootstrap: brokers.bootstrap, ...options }, ports) };
}

const record = { topic: 'web', value: 'a' };
const handle = () => {};
const consumerOf = (client: Cluster) => client.consumer({ topics: ['web'] });
const queueOf = (client: Cluster, options = {}) => client.queue({ group: 'mail', topics: ['web'], ...options });

describe.each([
  ['delay', 'available as soon as it is written'],
  ['startAfter', 'available as soon as it is written'],
  ['repeat', 'available as soon as it is written'],
  ['attempts', 'admin.createQueue()'],
  ['retryLimit', 'admin.createQueue()'],
  ['priority', 'a topic of their own'],
  ['jobId', 'not deduplicated'],
  ['singletonKey', 'not deduplicated'],
  ['removeOnComplete', 'retention.ms'],
  ['expireInSeconds', '`timeoutMs` of run()'],
])('the job option %s', (name, advice) => {
  const option = { [name]: 5000 };

  test('causes one warning as a field, and one for each call that ignores it', async () => {
    const { world, log, warnings, client } = start();
    const producer = client.producer();
    for (let round = 0; round < 2; round++) {
      await world.settle(producer.send({ ...record, ...option }));
      await world.settle(Reflect.apply(producer.sendMany, producer, [[record], option]));
      producer.enqueue(record, option as Anything);
    }
    await world.settle(producer.flush());
    expect(warnings.map((warning) => warning.split(';')[0])).toEqual([
      `a record for web has the field '${name}', which is ignored`,
      `sendMany() ignores the option '${name}'`,
      `enqueue() ignores the option '${name}'`,
    ]);
    expect([warnings.every((warning) => warning.includes(advice)), log.records.length]).toEqual([true, 6]);
  });

  test('is rejected as an option of send, like any unknown one', async () => {
    await expect(start().client.producer().send(record, option)).rejects.toThrow(advice);
  });
});

test('sendMany warns of every unknown option, unless it is undefined', async () => {
  const { world, warnings, client } = start();
  const producer = client.producer();
  await world.settle(Reflect.apply(producer.sendMany, producer, [[record], { acks: 0, topic: 'a', delay: undefined }]));
  expect(warnings).toEqual(
    ['acks', 'topic'].map((name) => `sendMany() ignores the option '${name}'; it takes no options`),
  );
});

describe('the maximum of a backoff', () => {
  const capped = { initialMs: 2000, maxMs: 60 };
  const run = (backoff: object) => (client: Cluster) => consumerOf(client).run({ handle, backoff });

  test.each<[string, (client: Cluster) => unknown]>([
    ['backoff.initialMs=2000', run(capped)],
    ['backoff.initialMs=100', run({ maxMs: 60 })],
    ['backoff.initialMs=2000', (client) => queueOf(client).run({ handle, backoff: capped }).catch(handle)],
    ['retryBackoffMs=100', (client) => [1, 2].map(() => client.producer({ retryBackoffMaxMs: 60 }))],
    ['retryBackoffMs=70', (client) => queueOf(client, { retryBackoffMs: 70, retryBackoffMaxMs: 60 })],
    ['reconnectBackoffMs=70', (client) => client.consumer({ reconnectBackoffMs: 70, reconnectBackoffMaxMs: 60 })],
  ])('causes one warning if it is below %s', (first, call) => {
    const { client, warnings } = start();
    call(client);
    expect(warnings).toEqual([
      expect.stringContaining(`=60 is below the first delay, ${first}, so no delay is longer than 60 ms`),
    ]);
  });

  test('is checked among the settings of a client, also if it is the default', () => {
    expect(start({ retryBackoffMs: 5000 }).warnings).toEqual([expect.stringContaining('longer than 1000 ms')]);
  });

  test.each([{ initialMs: 60, maxMs: 60 }, { initialMs: 120_000 }, {}])('causes no warning in %o', (backoff) => {
    const { client, warnings } = start();
    void run(backoff)(client);
    expect(warnings).toEqual([]);
  });
});

describe('a string in place of a number', () => {
  const five = '5' as Anything;

  test.each<(client: Cluster) => unknown>([
    (client) => consumerOf(client).run({ handle, concurrency: five }),
    (client) => consumerOf(client).run({ handle, retries: five }),
    (client) => consumerOf(client).run({ handle, timeoutMs: five }),
    (client) => consumerOf(client).run({ handle, backoff: { maxMs: five } }),
    (client) => consumerOf(client).poll({ timeoutMs: five }),
    (client) => consumerOf(client).stream({ highWaterMark: five }),
    (client) => client.producer().send(record, { timeoutMs: five }),
    (client) => queueOf(client, { prefetch: five }),
    (client) => queueOf(client, { timeoutMs: five }),
    (client) => queueOf(client).run({ handle, concurrency: five }),
    (client) => queueOf(client).run({ handle, timeoutMs: five }),
    (client) => queueOf(client).run({ handle, backoff: { initialMs: five } }),
    ({ admin }) => admin.metadata({ timeoutMs: five }),
    ({ admin }) => admin.storage.list({ timeoutMs: five }),
    ({ admin }) => admin.listInflight('mail', { limit: five }),
    ({ admin }) => admin.createQueue({ group: 'mail', topics: ['web'], backoff: { initialMs: five } }),
    ({ admin }) => admin.resetQueue('mail', [{ topic: 'web', partition: 0, offset: five }]),
  ])('is shown as one: %s', async (call) => {
    await expect((async () => call(start().client))()).rejects.toThrow(/"5" (is |\()a string/);
  });

  test.each([
    ['5000', []],
    ['5s', [expect.stringContaining('timeoutMs="5s", which is a string')]],
    [Number.NaN, [expect.stringContaining('ignores timeoutMs=NaN')]],
    [null, [expect.stringContaining('ignores timeoutMs=null')]],
  ])('does not make close() drop records: %s', async (timeoutMs, expected) => {
    const { world, log, warnings, client } = start();
    await world.sleep(0.5); // A real clock has fractions, to which a string would be appended.
    client.producer().enqueue(record);
    await world.settle(client.close({ timeoutMs: timeoutMs as Anything }));
    expect([log.records.length, warnings]).toEqual([1, expected]);
  });

  test("does not turn '0' partitions into the default", async () => {
    const created = start().client.admin.createTopic({ name: 'river', partitions: '0' as Anything });
    await expect(created).rejects.toThrow('at least 1 partition');
  });
});
