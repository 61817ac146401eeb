import type { Cluster, MoldauError } from '@moldau/client';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { Peer } from '../../kit/protocol/peer.ts';
import { until } from '../../kit/until.ts';
import { DelayingNetwork } from './delaying-network.ts';

/** Two small records fit into this limit, and a large one does not. */
const LIMIT = '520';
const TOO_LARGE = 'MESSAGE_TOO_LARGE';
const OUT_OF_ORDER = 'OUT_OF_ORDER_SEQUENCE_NUMBER';
const UNKNOWN = 'REQUEST_TIMED_OUT';

let cluster: TestCluster;
let observer: Cluster;
let topics = 0;
beforeAll(async () => {
  cluster = await startCluster({ brokers: 2, settings: { 'auto.leader.rebalance.enable': false } });
  observer = await cluster.client();
});
afterAll(() => cluster.stop());

/** A topic on both brokers, which broker 1 leads, and a producer whose requests can be delayed. */
async function start() {
  const topic = `web-${++topics}`;
  const { admin } = observer;
  await admin.createTopic({ name: topic, assignment: [[1, 2]], configs: { 'max.message.bytes': LIMIT } });
  const network = new DelayingNetwork(cluster.bootstrap);
  onTestFinished(() => network.client.close());
  // Only the flush sends a batch. Otherwise a pause of this process could end the linger after the first record.
  const producer = network.client.producer({ lingerMs: 60_000 });
  const log = async () => (await cluster.records(topic)).map(({ value }) => String(value)[0]).join('');
  /** Sends one batch with a record for each letter, a large one for a capital. Resolves to their offsets or errors. */
  const send = (letters: string) => {
    const outcomes = [...letters].map((letter) =>
      producer.send({ topic, value: letter.repeat(/[A-Z]/.test(letter) ? 600 : 200) }).then(
        ({ offset }) => offset,
        ({ error }: MoldauError) => error,
      ),
    );
    void producer.flush();
    return Promise.all(outcomes);
  };
  const elect = async (leader: number) => {
    // The admin client has these calls only over gRPC.
    const peer = new Peer('a broker', cluster.bootstrap);
    onTestFinished(() => peer.close());
    const topics = [{ name: topic, partitions: [{ partitionIndex: 0, replicas: [leader, 3 - leader] }] }];
    await peer.request('alterPartitionReassignments', { topics, timeoutMs: 30_000 }, 0);
    await until(`broker ${leader} leads`, async () => {
      await peer.request('electLeaders', { topicPartitions: [{ topic, partitions: [0] }], timeoutMs: 30_000 });
      return (await admin.metadata({ topics: [topic] })).topics[0]!.partitions[0]!.leader === leader;
    });
    await log(); // Only the new leader reports the end of the log.
  };
  /** Raises the limit, and makes broker 1 the leader again. */
  const raiseLimit = async () => {
    await admin.alterConfigs({ type: 'topic', name: topic }, { set: { 'max.message.bytes': '100000' } });
    await elect(1);
  };
  /** Sends batches whose first attempts wait on their way to broker 1, so that the producer retries them at broker 2. */
  const sendDelayed = async (...batches: string[]) => {
    const delayed = network.delay();
    const outcomes = Promise.all(batches.map(send)).then((each) => each.flat());
    const original = await delayed;
    await until('all batches are in flight', () => original.waiting.join('') === batches.join(''));
    const retry = async () => {
      await elect(2);
      original.disconnect();
    };
    return { outcomes, original, retry };
  };
  return { network, send, sendDelayed, raiseLimit, log };
}

describe.each([
  ['knows the producer', '0'],
  ['does not know the producer yet', ''],
])('a delayed first attempt of a rejected batch, at a broker that %s', (_, before) => {
  const offsets = (count: number) => Array.from({ length: count }, (_, index) => before.length + index);

  test('is acknowledged with its offsets if it arrives before the first part', async () => {
    const { network, send, sendDelayed, raiseLimit, log } = await start();
    await send(before);
    const { outcomes, original, retry } = await sendDelayed('abcd');
    const firstPart = network.delay((initials) => initials !== 'abcd');
    await retry();
    const part = await firstPart;
    await raiseLimit();
    expect(await original.deliver()).toEqual(['NONE']);
    await part.deliver();
    expect([await outcomes, await log()]).toEqual([offsets(4), `${before}abcd`]);
  });

  test('is rejected if it arrives after the first part', async () => {
    const { network, send, sendDelayed, raiseLimit, log } = await start();
    await send(before);
    const { outcomes, original, retry } = await sendDelayed('abcdefgh');
    const secondPart = network.delay((initials) => !initials.startsWith('a'));
    await retry();
    const part = await secondPart;
    await raiseLimit();
    expect(await original.deliver()).not.toContain('NONE');
    await part.deliver();
    expect([await outcomes, await log()]).toEqual([offsets(8), `${before}abcdefgh`]);
  });

  test('is acknowledged if it arrives after its first record was rejected alone', async () => {
    const { network, send, sendDelayed, raiseLimit, log } = await start();
    await send(before);
    const { outcomes, original, retry } = await sendDelayed('Abc');
    const rest = network.delay((initials) => initials.startsWith('b'));
    await retry();
    const part = await rest;
    await raiseLimit();
    expect(await original.deliver()).toEqual(['NONE']);
    await part.deliver();
    expect([await outcomes, await log()]).toEqual([offsets(3), `${before}Abc`]);
  });
});

test.each([
  [['ABcDe', 'fg'], [TOO_LARGE, TOO_LARGE, 1, TOO_LARGE, 2, 3, 4], '0cefg'],
  [['AB', 'c', 'd'], [TOO_LARGE, TOO_LARGE, 1, 2], '0cd'],
  [['A', 'bc', 'd'], [TOO_LARGE, 1, 2, 3], '0bcd'],
])('only the large records of %j fail if the first attempts arrive too late', async (batches, expected, written) => {
  const { send, sendDelayed, raiseLimit, log } = await start();
  await send('0');
  const { outcomes, original, retry } = await sendDelayed(...batches);
  await retry();
  expect(await outcomes).toEqual(expected);
  await raiseLimit();
  expect(await original.deliver()).not.toContain('NONE');
  expect(await log()).toBe(written);
});

test('the four batches behind a rejected one are written once if all first attempts arrive', async () => {
  const { network, send, sendDelayed, raiseLimit, log } = await start();
  await send('0');
  const { outcomes, original, retry } = await sendDelayed('abc', 'd', 'ef', 'g', 'h');
  const firstPart = network.delay((initials) => initials !== 'abc');
  await retry();
  const part = await firstPart;
  await raiseLimit();
  expect(await original.deliver()).toEqual(Array(5).fill('NONE'));
  await part.deliver();
  expect([await outcomes, await log()]).toEqual([[1, 2, 3, 4, 5, 6, 7, 8], '0abcdefgh']);
});

test('a batch behind a failed record is written once if both first attempts arrive', async () => {
  const { network, send, sendDelayed, raiseLimit, log } = await start();
  await send('0');
  const { outcomes, original, retry } = await sendDelayed('A', 'bc');
  const outOfOrder = network.delay((initials) => initials === 'bc');
  const resent = network.delay();
  await retry();
  expect(await (await outOfOrder).deliver()).toEqual([OUT_OF_ORDER]);
  const part = await resent;
  await raiseLimit();
  expect(await original.deliver()).toEqual(['NONE', 'NONE']);
  await part.deliver();
  expect([await outcomes, await log()]).toEqual([[TOO_LARGE, 2, 3], '0Abc']);
});

test('a batch that is too short to fence the first attempts fails with an unknown outcome', async () => {
  const { network, send, sendDelayed, raiseLimit, log } = await start();
  await send('0');
  const { outcomes, original, retry } = await sendDelayed('A', 'b');
  await retry();
  expect(await outcomes).toEqual([TOO_LARGE, UNKNOWN]);
  const next = network.delay();
  const later = send('c');
  const part = await next;
  await raiseLimit();
  expect(await original.deliver()).toEqual(['NONE', 'NONE']);
  await part.deliver();
  expect([await later, await log()]).toEqual([[3], '0Abc']);
});

test('a delayed attempt of a rejected part is not mistaken for the next record', async () => {
  const { network, send, sendDelayed, raiseLimit, log } = await start();
  await send('0');
  const { outcomes, retry } = await sendDelayed('Ab');
  const firstPart = network.delay((initials) => initials === 'A');
  await retry();
  (await firstPart).disconnect();
  expect(await outcomes).toEqual([TOO_LARGE, UNKNOWN]);
  await raiseLimit();
  expect([await send('c'), await log()]).toEqual([[1], '0c']);
});

test('without a delayed attempt, only the large records fail', async () => {
  const { send, log } = await start();
  await send('0');
  const outcomes = await Promise.all(['A', 'b', 'Cdef', 'g'].map(send));
  expect([outcomes.flat(), await log()]).toEqual([[TOO_LARGE, 1, TOO_LARGE, 2, 3, 4, 5], '0bdefg']);
});
