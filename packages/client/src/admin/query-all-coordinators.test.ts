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
