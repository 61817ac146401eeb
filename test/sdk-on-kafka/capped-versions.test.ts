// Classic groups on Apache Kafka 4.4, with only the API versions that Azure Event Hubs offers. This tests the old
// versions of the requests. It does not test Event Hubs, which is another implementation.
import { type ConsumerOptions, connect, type TopicPartition } from '@moldau/client';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { type ApacheKafka, startKafka } from '../kit/clusters/apache-kafka.ts';
import { CappedProxy, type VersionCaps } from './capped-proxy.ts';

/** From issue 69 of Azure/azure-event-hubs-for-kafka. There is no InitProducerId, so producers are not idempotent. */
const EARLY: VersionCaps = {
  apiVersions: 1,
  metadata: 5,
  produce: 5,
  fetch: 6,
  listOffsets: 2,
  createTopics: 2,
  deleteTopics: 2,
  findCoordinator: 1,
  joinGroup: 2,
  syncGroup: 1,
  heartbeat: 1,
  leaveGroup: 1,
  offsetCommit: 3,
  offsetFetch: 3,
  describeGroups: 1,
  listGroups: 1,
};

/**
 * The API keys up to 13 are from issue 13 of oliveigah/klife, and the keys from 32 from issue 209 of Azure's repository.
 * ApiVersions is from issue 1312 of twmb/franz-go. SyncGroup and DescribeGroups are assumed to have the first versions
 * with instance ids, and InitProducerId its first.
 */
const RECENT: VersionCaps = {
  ...EARLY,
  apiVersions: 3,
  produce: 7,
  listOffsets: 8,
  offsetCommit: 8,
  offsetFetch: 8,
  initProducerId: 0,
  findCoordinator: 4,
  joinGroup: 9,
  syncGroup: 3,
  heartbeat: 4,
  leaveGroup: 5,
  describeGroups: 4,
  describeConfigs: 2,
  createPartitions: 1,
  deleteGroups: 0,
};

const proxy = new CappedProxy({ early: EARLY, recent: RECENT });
let kafka: ApacheKafka;
let bootstrap: string;
let stages = 0;

beforeAll(async () => {
  bootstrap = await proxy.listen();
  kafka = await startKafka({ settings: { 'advertised.listeners': `PLAINTEXT://${bootstrap}` } });
  proxy.brokerPort = Number(kafka.bootstrap.split(':')[1]);
});
afterEach(() => expect(proxy.violations.splice(0)).toEqual([]));
afterAll(async () => {
  proxy.close();
  await kafka.stop();
});

async function connectAs(clientId: string) {
  const client = await connect({ bootstrap, protocol: 'kafka', clientId, metadataMaxAgeMs: 500 });
  onTestFinished(() => client.close({ timeoutMs: 1000 }));
  return client;
}

/** A topic of four partitions and a group, both called `name`. The operator's versions are not capped. */
async function start(caps: string) {
  const name = `${caps}-${++stages}`;
  const [client, operator] = await Promise.all([connectAs(caps), connectAs('operator')]);
  await client.admin.createTopic({ name, partitions: 4, replicationFactor: 1 });
  const producer = client.producer({ enableIdempotence: caps === 'recent' });
  const written: string[] = [];
  const handled: string[] = [];
  /** Writes one record to each of the first partitions. */
  const write = async (partitions = 4, topic = name) => {
    const records = Array.from({ length: partitions }, (_, partition) => {
      return { topic, partition, value: String(written.length + partition) };
    });
    written.push(...records.map(({ value }) => value));
    await producer.sendMany(records);
  };
  const join = (options: Partial<ConsumerOptions> = { topics: [name] }) => {
    const held = new Set<string>();
    const events: string[] = [];
    const note = (event: string) => (partitions: readonly TopicPartition[]) => {
      if (partitions.length > 0) events.push(event);
      for (const { topic, partition } of partitions)
        held[event === 'assigned' ? 'add' : 'delete'](`${topic}-${partition}`);
    };
    const consumer = client.consumer({
      group: name,
      from: 'beginning',
      heartbeatIntervalMs: 100,
      onAssigned: note('assigned'),
      onRevoked: note('revoked'),
      onLost: note('lost'),
      ...options,
    });
    const run = consumer.run({ handle: ({ value }) => void handled.push(String(value)) });
    return { held, events, run, close: () => Promise.all([consumer.close(), run]) };
  };
  const expectEachOnce = () => expect.poll(() => handled.toSorted()).toEqual(written.toSorted());
  return { name, client, admin: client.admin, operator: operator.admin, write, join, handled, expectEachOnce };
}

const expectShares = (members: readonly { held: Set<string> }[], sizes: readonly number[]) =>
  expect.poll(() => members.map(({ held }) => held.size).sort()).toEqual(sizes);

describe.each(['early', 'recent'])('with the %s versions', (caps) => {
  test('members that join and leave share the partitions, and handle each record once', async () => {
    const { write, join, expectEachOnce } = await start(caps);
    const members = [];
    for (const sizes of [[4], [2, 2], [1, 1, 2]]) {
      members.push(join());
      await write();
      await expectShares(members, sizes);
    }
    for (const sizes of [[2, 2], [4]]) {
      await Promise.all([write(), members.shift()!.close()]);
      await expectShares(members, sizes);
    }
    await write();
    await expectEachOnce();
    expect(members[0]!.events).not.toContain('lost');
  });

  test('a pattern finds a new topic, and gives up a deleted one', async () => {
    const { name, admin, write, join, expectEachOnce } = await start(caps);
    const members = [1, 2].map(() => join({ pattern: `${name}(-new)?` }));
    await expectShares(members, [2, 2]);
    await admin.createTopics(
      ['new', 'other'].map((end) => ({ name: `${name}-${end}`, partitions: 2, replicationFactor: 1 })),
    );
    await Promise.all([write(), write(2, `${name}-new`)]);
    await expectShares(members, [3, 3]);
    await expectEachOnce();
    expect(await admin.deleteTopics([name])).toMatchObject([{ error: undefined }]);
    await expectShares(members, [1, 1]);
  });

  test('added partitions are assigned', async () => {
    const { name, admin, operator, write, join, expectEachOnce } = await start(caps);
    const members = [join(), join()];
    await expectShares(members, [2, 2]);
    await (caps === 'recent' ? admin : operator).createPartitions(name, 6);
    await expectShares(members, [3, 3]);
    await write(6);
    await expectEachOnce();
  });

  test('the next member continues at the offsets that a member or the admin client has committed', async () => {
    const { name, client, admin, write } = await start(caps);
    for (let count = 0; count < 3; count++) await write(1);
    const first = { topic: name, partition: 0 };
    const commitNext = async () => {
      const options = { group: name, topics: [name], enableAutoCommit: false, maxPollRecords: 1 };
      await using consumer = client.consumer({ ...options, from: 'beginning' });
      const [record] = await consumer.poll();
      await consumer.commit();
      expect(await consumer.committed([first])).toEqual([record!.offset + 1]);
      return record!.offset;
    };
    expect([await commitNext(), await commitNext()]).toEqual([0, 1]);
    const reset = { ...first, offset: 0, metadata: 'again' };
    expect(await admin.alterGroupOffsets(name, [reset])).toMatchObject([{ error: undefined }]);
    expect(await admin.groupOffsets(name)).toContainEqual({ ...reset, leaderEpoch: -1 });
    expect(await commitNext()).toBe(0);
  });

  test('the admin client describes and lists groups, and measures their lag', async () => {
    const { name, admin, write, join, expectEachOnce } = await start(caps);
    const members = [join(), join()];
    await expectShares(members, [2, 2]);
    const member = { clientId: caps, assignment: [{ topic: name }, { topic: name }] };
    expect(await admin.describeGroups([name, 'missing'])).toMatchObject([
      { type: 'classic', state: 'Stable', assignor: 'range', members: [member, member], error: undefined },
      { error: { error: 'GROUP_ID_NOT_FOUND' } },
    ]);
    const listed = { group: name, type: 'classic', state: 'Stable', protocolType: 'consumer' };
    expect(await admin.listGroups()).toContainEqual(listed);
    expect(await admin.listGroups({ states: ['stable'], types: ['classic'] })).toContainEqual(listed);
    expect(await admin.listGroups({ states: ['Empty'] })).not.toContainEqual(listed);
    expect(await admin.listGroups({ types: ['consumer'] })).toEqual([]);
    await write();
    await expectEachOnce();
    await Promise.all(members.map(({ close }) => close()));
    await write(2);
    const [group] = await admin.groupLag([name]);
    expect([group!.state, group!.partitions.map(({ lag }) => lag)]).toEqual(['Empty', [1, 1, 0, 0]]);
  });

  test('a call whose API is not offered fails with its name', async () => {
    const { name, admin, write, client } = await start(caps);
    await write();
    await admin.alterGroupOffsets(name, [{ topic: name, partition: 0, offset: 1 }]);
    const failure = (call: Promise<readonly { error: unknown }[]>) =>
      call.then(([result]) => String(result!.error), String);
    expect(await failure(admin.deleteGroupOffsets(name, [{ topic: name, partition: 0 }]))).toMatch(
      /OffsetDelete.*UNSUPPORTED_VERSION/,
    );
    const transaction = client.producer({ transactionalId: name }).transaction(() => {});
    await expect(transaction).rejects.toThrow('transaction.version=2');
  });
});

test('a group is deleted once it is empty', async () => {
  const { name, admin, join } = await start('recent');
  const member = join();
  await expectShares([member], [4]);
  expect(await admin.deleteGroups([name])).toMatchObject([{ error: { error: 'NON_EMPTY_GROUP' } }]);
  await member.close();
  expect(await admin.deleteGroups([name])).toMatchObject([{ error: undefined }]);
  expect(await admin.describeGroups([name])).toMatchObject([{ error: { error: 'GROUP_ID_NOT_FOUND' } }]);
});

test.each([0, 1])('static member %d restarts with its partitions and without a rebalance', async (restarting) => {
  const { name, admin, write, join, expectEachOnce } = await start('recent');
  const joinAs = (index: number) => join({ topics: [name], groupInstanceId: `instance-${index}` });
  const members = [joinAs(0)];
  await expectShares(members, [4]);
  members.push(joinAs(1));
  await expectShares(members, [2, 2]);
  await write();
  await expectEachOnce();
  const [former, other] = [members[restarting]!, members[1 - restarting]!];
  const before = [new Set(former.held), [...other.events]];
  await former.close();
  await write();
  const restarted = joinAs(restarting);
  await expectEachOnce();
  expect([restarted.held, other.events]).toEqual(before);
  const [group] = await admin.describeGroups([name]);
  expect(group!.members.map(({ instanceId }) => instanceId).sort()).toEqual(['instance-0', 'instance-1']);
});

test('a static member fails where JoinGroup has no instance id', async () => {
  const { name, join } = await start('early');
  await expect(join({ topics: [name], groupInstanceId: 'instance-0' }).run).rejects.toThrow(/instance/i);
});
