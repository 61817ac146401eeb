import { Errors } from '@moldau/core';
import { messages, methods, serveUnary } from '@moldau/rpc';
import { expect, test } from 'vitest';
import { Cluster } from '../cluster.ts';
import { FakeWorld } from '../testing/fake-world.ts';

const { Coordinator, FindCoordinatorsResponse, MetadataResponse, Partition, Topic } = messages.client;
const TIMEOUT_MS = 5000;

/** The only broker knows no coordinator, and stops responding after `silentAfterMs`. */
function withoutCoordinator(silentAfterMs: number) {
  const world = new FakeWorld();
  const { clock } = world.ports;
  const silentAt = clock.now() + silentAfterMs;
  const partitions = [Partition.create({ leader: -1 })];
  const metadata = MetadataResponse.create({
    clusterId: 'fake',
    brokers: [{ id: 1, host: 'broker-1', port: 9092, rack: '', state: 'active', epoch: 1 }],
    topics: [Topic.create({ name: '__consumer_offsets', id: Buffer.alloc(16), partitions })],
  });
  const missing = Coordinator.create({ group: 'billing', error: Errors.COORDINATOR_NOT_AVAILABLE });
  const found = FindCoordinatorsResponse.create({ coordinators: [missing] });
  const [{ Metadata }, { FindCoordinators }] = [methods.Admin, methods.Groups];
  const unlessSilent = (respond: () => void) => (clock.now() < silentAt ? respond() : undefined);
  const services = new Map([
    [Metadata.path, serveUnary(Metadata, (_request, _peer, reply) => unlessSilent(() => reply(metadata)))],
    [FindCoordinators.path, serveUnary(FindCoordinators, (_request, _peer, reply) => unlessSilent(() => reply(found)))],
  ]);
  world.listen('broker-1:9092', services);
  return { world, admin: new Cluster({ bootstrap: ['broker-1:9092'] }, world.ports).admin };
}

test.each([
  [TIMEOUT_MS - 900, 'COORDINATOR_NOT_AVAILABLE'],
  [1000, 'BROKER_NOT_AVAILABLE'],
])('a call whose attempts get no response after %i of 5,000 ms fails with %s', async (silentAfterMs, error) => {
  const options = { timeoutMs: TIMEOUT_MS };
  const one = withoutCoordinator(silentAfterMs);
  await expect(one.world.settle(one.admin.describeGroups(['billing'], options))).rejects.toMatchObject({ error });
  const all = withoutCoordinator(silentAfterMs);
  await expect(all.world.settle(all.admin.listGroups(options))).rejects.toMatchObject({ error });
});
