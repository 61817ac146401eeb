// The shutdown of docs/sdk/connecting.md while the broker is frozen.
import type { MoldauError } from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { methods } from '../../../packages/rpc/src/index.ts';
import { connectThrough, SkippingTime } from '../../kit/load/disturbed-client.ts';

let cluster: TestCluster;
let topics = 0;
beforeAll(async () => {
  const settings = { 'offsets.topic.num.partitions': 1, 'transaction.state.log.num.partitions': 1 };
  cluster = await startCluster({ brokers: 1, settings });
});
afterAll(() => cluster.stop());

/** From the call of `freeze`, or the first call of the method `freezesAt`, nothing reaches the broker. */
async function start(freezesAt?: string) {
  const name = `outage-${++topics}`;
  const other = await cluster.client();
  await other.admin.createTopics([{ name }, { name: `${name}-out` }]);
  await other.producer().send({ topic: name, value: 'x' });
  const time = new SkippingTime();
  const frozen = Promise.withResolvers<void>();
  let isFrozen = false;
  const freeze = () => {
    isFrozen = true;
    frozen.resolve();
  };
  const client = connectThrough(
    cluster.bootstrap,
    (stream, method) => {
      if (method === freezesAt) freeze();
      const [send, end] = [stream.send.bind(stream), stream.end.bind(stream)];
      stream.send = (...message) => isFrozen || send(...message);
      const sendParts = stream.sendParts?.bind(stream);
      if (sendParts !== undefined) stream.sendParts = (...parts) => isFrozen || sendParts(...parts);
      stream.end = () => isFrozen || end();
      return stream;
    },
    time,
  );
  const stop = new AbortController();
  const shutDown = async (run: Promise<void>) => {
    await Promise.race([run, frozen.promise]);
    stop.abort();
    expect(await time.skipUntil(run)).toBeLessThan(35_000);
    await time.skipUntil(client.close());
    // A timer would keep the process alive.
    await time.skipUntil(new Promise<void>((resolve) => time.at((time.now() + 2000) as never, resolve)));
    expect(time.pending.size).toBe(0);
  };
  return { name, other, client, freeze, signal: stop.signal, shutDown };
}

test.each([
  ['output', undefined],
  ['commit', methods.Transactions.End.path],
])('a transactional run ends within 30 s, and reports its unconfirmed %s as unknown', async (_, freezesAt) => {
  const { name, client, freeze, signal, shutDown } = await start(freezesAt);
  const consumer = client.consumer({ group: name, topics: [name], from: 'beginning', signal });
  const errors: MoldauError[] = [];
  consumer.on('commitFailed', ({ error }) => errors.push(error));
  const run = consumer.run({
    transactionalId: name,
    handle: ({ value }, { tx }) => {
      if (freezesAt === undefined) freeze();
      tx.send({ topic: `${name}-out`, value });
    },
  });
  await shutDown(run);
  expect(errors.at(-1)).toMatchObject({ error: 'REQUEST_TIMED_OUT', message: expect.stringContaining('is unknown') });
});

test('a run that writes a dead letter ends within 30 s, and does not commit the record', async () => {
  const { name, other, client, signal, shutDown } = await start(methods.Data.InitProducerId.path);
  const consumer = client.consumer({ group: name, topics: [name], from: 'beginning', signal });
  await shutDown(consumer.run({ deadLetterTopic: `${name}-out`, handle: () => Promise.reject(new Error('down')) }));
  expect((await other.admin.groupOffsets(name)).filter(({ offset }) => offset > 0)).toEqual([]);
});

test("a queue's run ends within 30 s, and reports the result that no broker has confirmed", async () => {
  const { name, other, client, freeze, signal, shutDown } = await start();
  await other.admin.createQueue({ group: name, topics: [name], from: 'beginning' });
  const queue = client.queue({ group: name, topics: [name], signal });
  const lost: string[] = [];
  queue.on('lockLost', ({ record, error }) => lost.push(`${record.offset} ${error.error}`));
  await shutDown(queue.run({ handle: freeze }));
  expect(lost).toEqual(['0 REQUEST_TIMED_OUT']);
});
