// KT6. A number stands for a topic id, and 0 for a topic that does not exist.
import { Errors } from '@moldau/core';
import { apiVersionsResponse, ScriptedBrokers } from '@moldau/kafka-client/testing';
import { expect, test } from 'vitest';
import { ConnectionPool } from './connection-pool.ts';
import { KnownTopics } from './known-topics.ts';
import { BROKER_1, metadataWith, topicId, topicMetadata } from './testing/scripted-transport.ts';

type Report = number | 'down' | 'silent' | ReturnType<typeof topicMetadata>;

const failing = (errorCode: number) => ({ ...topicMetadata('orders', 0), errorCode });

function start(metadataVersion = 13) {
  let reports: readonly Report[] = [];
  /** The brokers that one broker lists, if those are not all three. */
  const listedBy = new Map<number, readonly number[]>();
  const brokers = new ScriptedBrokers({
    apiVersions: () => apiVersionsResponse({ metadata: metadataVersion }),
    metadata({ topics }, { address }) {
      const id = Number(address['broker'.length]);
      const report = reports[id - 1]!;
      if (report === 'down' || report === 'silent') return report === 'down' ? 'disconnect' : 'silence';
      const topic = typeof report === 'number' ? topicMetadata('orders', report) : report;
      const response = metadataWith(topics?.length === 0 ? [] : [topic]);
      return {
        ...response,
        brokers: response.brokers.filter(({ nodeId }) => listedBy.get(id)?.includes(nodeId) ?? true),
      };
    },
  });
  const pool = new ConnectionPool(brokers.ports, { settings: { bootstrapServers: [BROKER_1] }, idleMs: 60_000 });
  const topics = new KnownTopics(pool);
  /** Describes the topic at one broker, while the three brokers report these states. */
  const describeAt = async (broker: number, ...now: readonly Report[]) => {
    reports = now;
    const described = pool.use(`broker${broker}:9092`, (connection) => topics.describe(connection, ['orders']));
    return (await brokers.run(described)).topics[0]!;
  };
  const idAt = async (broker: number, ...now: readonly Report[]) => (await describeAt(broker, ...now)).topicId;
  return { brokers, listedBy, pool, topics, describeAt, idAt };
}

test('the first topic of a name is believed at once', async () => {
  const { brokers, topics, describeAt, idAt } = start();
  expect((await describeAt(1, 0, 0, 0)).errorCode).toBe(Errors.UNKNOWN_TOPIC_OR_PARTITION);
  expect([topics.idOf('orders'), topics.leaderEpochOf('orders', 0)]).toEqual([undefined, -1]);
  expect(await idAt(1, 1, 0, 0)).toBe(topicId(1));
  expect([topics.idOf('orders'), topics.nameOf(topicId(1))]).toEqual([topicId(1), 'orders']);
  expect(brokers.dialed).toHaveLength(1);
});

test.each([
  ['lacks the topic', [1, 0, 1]],
  ['has another id', [1, 2, 1]],
  ['has another id, as does the witness, but not the third', [2, 2, 1]],
  ['has another id, and the witness has a transient error', [failing(Errors.LEADER_NOT_AVAILABLE), 2, 2]],
  ['has another id, and the witness is down', ['down', 2, 2]],
  ['lacks the topic, and the witness is silent', ['silent', 0, 0]],
  ['has a transient error', [1, failing(Errors.LEADER_NOT_AVAILABLE), 1]],
] as const)('the known topic stays if a broker %s', async (_, reports) => {
  const { idAt } = start();
  await idAt(1, 1, 1, 1);
  expect(await idAt(2, ...reports)).toBe(topicId(1));
});

test.each([
  ['all brokers', [2, 2, 2]],
  ['a witness and every other reachable broker', [2, 2, 'down']],
  ['the only reachable broker, which is a witness,', [2, 'silent', 'down']],
] as const)('a new id is believed if %s report it', async (_, reports) => {
  const { topics, idAt } = start();
  await idAt(1, 1, 1, 1);
  expect(await idAt(1, ...reports)).toBe(topicId(2));
  expect([topics.nameOf(topicId(1)), topics.nameOf(topicId(2))]).toEqual([undefined, 'orders']);
  expect([1, 2, 3].map((id) => topics.nameOf(topicId(id)))).toEqual([undefined, 'orders', undefined]);
});

test('a deletion is believed, and a lagging broker does not revive the topic', async () => {
  const { topics, describeAt, idAt } = start();
  await idAt(1, 1, 1, 1);
  expect((await describeAt(1, 0, 0, 'down')).errorCode).toBe(Errors.UNKNOWN_TOPIC_OR_PARTITION);
  expect([topics.idOf('orders'), topics.nameOf(topicId(1))]).toEqual([undefined, undefined]);
  expect((await describeAt(3, 'down', 'down', 1)).errorCode).toBe(Errors.UNKNOWN_TOPIC_OR_PARTITION);
  expect(await idAt(1, 2, 2, 2)).toBe(topicId(2));
  expect(topics.nameOf(topicId(1))).toBeUndefined();
});

test('a former id is not believed from a lagging broker that alone is reachable', async () => {
  const { idAt } = start();
  await idAt(1, 1, 1, 1);
  await idAt(1, 2, 2, 'down');
  expect(await idAt(3, 'down', 'down', 1)).toBe(topicId(2));
});

test('a witness corrects a first report that came from a lagging broker', async () => {
  const { idAt } = start();
  await idAt(3, 2, 2, 1);
  expect(await idAt(1, 2, 2, 1)).toBe(topicId(1));
  expect(await idAt(1, 2, 2, 2)).toBe(topicId(2));
});

test('without a witness, all listed brokers can establish a new id, but not a former one', async () => {
  const { topics, idAt } = start();
  await idAt(4, 1, 1, 1, 1);
  await idAt(4, 'down', 'down', 'down', 2);
  expect(topics.idOf('orders')).toBe(topicId(2));
  expect(await idAt(1, 1, 1, 1, 'down')).toBe(topicId(2));
  expect(await idAt(1, 3, 3, 3, 'down')).toBe(topicId(3));
});

test('two concurrent confirmations replace the topic once', async () => {
  const { topics, idAt } = start();
  await idAt(1, 1, 1, 1);
  expect(await Promise.all([idAt(1, 2, 2, 2), idAt(2, 2, 2, 2)])).toEqual([topicId(2), topicId(2)]);
  expect(topics.nameOf(topicId(2))).toBe('orders');
});

test('an error that a retry cannot fix is passed on, and keeps the topic', async () => {
  const { topics, describeAt, idAt } = start();
  await idAt(1, 1);
  const denied = failing(Errors.TOPIC_AUTHORIZATION_FAILED);
  expect((await describeAt(1, denied)).errorCode).toBe(denied.errorCode);
  expect(topics.idOf('orders')).toBe(topicId(1));
});

test('leader epochs and partition counts only rise', async () => {
  const { topics, describeAt } = start();
  await describeAt(1, topicMetadata('orders', 1, [5, 1, 0]));
  const { partitions } = await describeAt(2, 1, topicMetadata('orders', 1, [4, 2]));
  expect(partitions.map(({ leaderEpoch }) => leaderEpoch)).toEqual([5, 2, 0]);
  expect([1, 3].map((partition) => topics.leaderEpochOf('orders', partition))).toEqual([2, -1]);
});

test('a broker without topic ids gets a stable id and no leader epochs, also for a topic that is created again', async () => {
  const { describeAt, idAt } = start(9);
  const first = await describeAt(1, topicMetadata('orders', 1, [5, 5]));
  expect(first.partitions).toMatchObject([{ leaderEpoch: -1 }, { leaderEpoch: -1 }]);
  expect(await idAt(1, 0, 0, 0)).toBe(topicId(0));
  expect(await describeAt(1, 2, 2, 2)).toMatchObject({ topicId: first.topicId, partitions: [{}] });
});

test('a response without the topic, or without brokers, fails the call', async () => {
  const { brokers, idAt } = start();
  await expect(idAt(1, topicMetadata('other', 1))).rejects.toThrow('without a result for topic orders');
  brokers.script.metadata = () => ({ ...metadataWith([]), brokers: [] });
  await expect(idAt(1)).rejects.toThrow('knows no live broker');
});

test.each([
  ['a former id', [1, 'down', 'down']],
  ['a former id, as do all others', [1, 1, 1]],
  ['an id that the client has never seen', [9, 'down', 'down']],
] as const)('a broker that may have restarted is no witness when it reports %s', async (_, reports) => {
  const { idAt } = start();
  await idAt(1, 1, 1, 1);
  await idAt(1, 2, 2, 2);
  // The first broker has two connections.
  for (const broker of [1, 1, 2, 3]) await expect(idAt(broker, 'down', 'down', 'down')).rejects.toThrow();
  expect(await idAt(1, ...reports)).toBe(topicId(2));
});

test('a broker that replays the creation of a former topic does not bring it back', async () => {
  const { idAt } = start();
  for (const id of [1, 2, 0]) await idAt(1, id, id, 'down');
  await idAt(3, 'down', 'down', 0);
  expect(await idAt(3, 'down', 'down', 1)).toBe(topicId(0));
});

test.each([0, 9])('a lagging broker that lists only itself cannot replace the topic with %i', async (outdated) => {
  const { listedBy, idAt } = start();
  await idAt(1, 1, 1, 1);
  listedBy.set(3, [3]);
  expect(await idAt(3, 1, 1, outdated)).toBe(topicId(1));
  expect(await idAt(3, 'down', 1, outdated)).toBe(topicId(1));
});

test('brokers that have left the cluster do not hold up a new id', async () => {
  const { listedBy, idAt } = start();
  await idAt(1, 1, 1, 1);
  listedBy.set(3, [3]);
  expect(await idAt(3, 'down', 'silent', 2)).toBe(topicId(2));
});

test('a fenced broker does not hold up a new id that a witness reports', async () => {
  const { listedBy, idAt } = start();
  await idAt(1, 1, 1, 1);
  listedBy.set(1, [1, 2]).set(2, [1, 2]);
  expect(await idAt(1, 2, 2, 1)).toBe(topicId(2));
});

test.each([
  ['has the former id', [2, 2, 1], [1, 2]],
  ['agrees, but lists a dead broker', [2, 'down', 2], [1]],
] as const)('without a witness, a new id is believed although a fenced broker %s', async (_, reports, live) => {
  const { listedBy, idAt } = start();
  await idAt(4, 1, 1, 1, 1);
  listedBy.set(1, live).set(2, live);
  expect(await idAt(1, ...reports)).toBe(topicId(2));
});

test('a lagging broker that lists only itself does not make the client forget the others', async () => {
  const { listedBy, idAt } = start();
  await idAt(1, 1, 1, 1);
  listedBy.set(3, [3]);
  await idAt(3, 1, 1, 1);
  await expect(idAt(3, 1, 1, 'down')).rejects.toThrow();
  expect(await idAt(3, 'down', 1, 0)).toBe(topicId(1));
  expect(await idAt(3, 1, 'down', 0)).toBe(topicId(1));
});

test.each([0, 1])('a fenced broker that reports %i does not keep a topic deleted', async (outdated) => {
  const { listedBy, idAt } = start();
  await idAt(1, 1, 1, 1);
  listedBy.set(1, [1]);
  await idAt(1, 0, 'down', outdated);
  expect(await idAt(1, 2, 'down', outdated)).toBe(topicId(2));
});

test('a fenced broker does not hold up a new id while a fetch occupies the witness', async () => {
  const { listedBy, pool, idAt } = start();
  await idAt(1, 1, 1, 1);
  pool.lease(BROKER_1, 'exclusive');
  listedBy.set(1, [1]);
  expect(await idAt(1, 2, 'down', 1)).toBe(topicId(2));
});
