import { Errors } from '@moldau/core';
import { messages, methods, serveUnary } from '@moldau/rpc';
import { expect, test } from 'vitest';
import { Cluster } from '../cluster.ts';
import { FakeWorld } from '../testing/fake-world.ts';

const { ListGroupsResponse, MetadataResponse } = messages.client;
type List = Partial<messages.client.ListGroupsResponse>;

/** Lists groups as a client that may not describe `__consumer_offsets`. Broker 2 is an older one. */
async function listBesideOlderBroker(first: List, stateOfThird: string) {
  const world = new FakeWorld();
  const metadata = MetadataResponse.create({
    clusterId: 'fake',
    brokers: ['active', 'active', stateOfThird].map((state, index) => {
      return { id: index + 1, host: `broker-${index + 1}`, port: 9092, rack: '', state, epoch: 1 };
    }),
    topics: [messages.client.Topic.create({ name: '__consumer_offsets', error: Errors.TOPIC_AUTHORIZATION_FAILED })],
  });
  const { Admin, Groups } = methods;
  for (const [index, list] of [first, {}, {}].entries()) {
    const services = new Map([
      [Admin.Metadata.path, serveUnary(Admin.Metadata, (_request, _peer, reply) => reply(metadata))],
      [Groups.List.path, serveUnary(Groups.List, (_request, _peer, reply) => reply(ListGroupsResponse.create(list)))],
    ]);
    world.listen(`broker-${index + 1}:9092`, services);
  }
  const warnings: string[] = [];
  const ports = { ...world.ports, warn: (message: string) => void warnings.push(message) };
  const { admin } = new Cluster({ bootstrap: ['broker-1:9092'] }, ports);
  for (let round = 0; round < 2; round++) await world.settle(admin.listGroups({ timeoutMs: 1000 }));
  return warnings;
}

const led = (leaders: number[]): List => ({ partitionCount: 2, listedPartitions: [0], leaders });

test('an older broker counts for the partitions that it leads', async () => {
  expect(await listBesideOlderBroker(led([1, 2]), 'fenced')).toEqual([]);
});

test.each([-1, 1, 3])('an older broker does not count for a partition whose leader is %i', (leader) =>
  expect(listBesideOlderBroker(led([1, leader]), 'fenced')).rejects.toMatchObject({
    error: 'COORDINATOR_NOT_AVAILABLE',
  }),
);

test('the client warns once if all brokers are older, and one is down', async () => {
  expect(await listBesideOlderBroker({}, 'active')).toEqual([]);
  expect(await listBesideOlderBroker({}, 'fenced')).toEqual([
    expect.stringMatching(/may be incomplete.*Describe on the topic __consumer_offsets/),
  ]);
});

/** The metadata of broker 1 is older than the topic. */
function besideLaggingBroker(knowsBrokers: boolean, isAlone = false) {
  const world = new FakeWorld();
  const { Admin, Groups } = methods;
  const { Partition, Topic } = messages.client;
  const brokers = [1, 2].map((id) => ({ id, host: `broker-${id}`, port: 9092, rack: '', state: 'active', epoch: 1 }));
  const topic = { name: '__consumer_offsets', id: Buffer.alloc(16) };
  const unknown = Topic.create({ ...topic, error: Errors.UNKNOWN_TOPIC_OR_PARTITION });
  const known = Topic.create({ ...topic, partitions: [Partition.create({ leader: 2 })] });
  const groups = [{ group: 'billing', type: 'consumer', state: 'Empty', protocolType: 'consumer' }];
  const listen = (id: number, metadata: Partial<messages.client.MetadataResponse>, list: List) => {
    const [described, listed] = [MetadataResponse.create(metadata), ListGroupsResponse.create(list)];
    const services = new Map([
      [Admin.Metadata.path, serveUnary(Admin.Metadata, (_request, _peer, reply) => reply(described))],
      [Groups.List.path, serveUnary(Groups.List, (_request, _peer, reply) => reply(listed))],
    ]);
    world.listen(`broker-${id}:9092`, services);
  };
  listen(1, { brokers: knowsBrokers ? brokers : [], topics: [unknown] }, { partitionCount: -1 });
  if (!isAlone) listen(2, { brokers, topics: [known] }, { groups, partitionCount: 1, listedPartitions: [0] });
  return { world, admin: new Cluster({ bootstrap: ['broker-1:9092', 'broker-2:9092'] }, world.ports).admin };
}

test.each([false, true])('a lagging broker hides no group (it knows the brokers: %s)', async (knowsBrokers) => {
  const { world, admin } = besideLaggingBroker(knowsBrokers);
  for (let round = 0; round < 2; round++)
    expect(await world.settle(admin.listGroups())).toMatchObject([{ group: 'billing' }]);
});

test('the list fails if only a broker without metadata responds', async () => {
  const { world, admin } = besideLaggingBroker(false, true);
  await expect(world.settle(admin.listGroups({ timeoutMs: 1000 }))).rejects.toMatchObject({
    error: 'COORDINATOR_NOT_AVAILABLE',
  });
});
