import { Errors } from '@moldau/core';
import { type Method, messages, methods, type Sendable, serveUnary } from '@moldau/rpc';
import { expect, test } from 'vitest';
import { Cluster } from '../cluster.ts';
import { FakeWorld } from '../testing/fake-world.ts';

const { DeletedGroup, DescribedGroup, ListedGroup, Partition } = messages.client;
const { Admin, Groups } = methods;

/** Starts fake brokers 1 and 2. A test sets the groups and their coordinator in `state`. */
function startBrokers() {
  const world = new FakeWorld();
  const state = { coordinator: 1, groups: new Set(['billing']) };
  const host = (broker: number) => ({ host: `broker-${broker}`, port: 9092 });
  const unary = <Request, Response>(
    method: Method<Request, Response>,
    respond: (request: Request) => Sendable<Response> | undefined,
  ) => {
    const accept = serveUnary(method, (request: Request, _peer, reply) => {
      const response = respond(request);
      if (response !== undefined) reply(response);
    });
    return [method.path, accept] as const;
  };
  const errorFor = (broker: number, group: string) => {
    if (broker !== state.coordinator) return Errors.NOT_COORDINATOR;
    return state.groups.has(group) ? Errors.NONE : Errors.GROUP_ID_NOT_FOUND;
  };
  const start = (broker: number, dies = false) => {
    const services = [
      unary(Groups.FindCoordinators, ({ groups }) => ({
        coordinators: groups.map((group) => ({
          group,
          error: 0,
          message: '',
          tooFewBrokers: false,
          broker: state.coordinator,
          ...host(state.coordinator),
        })),
      })),
      unary(Groups.Describe, ({ groups }) => ({
        groups: groups.map((group) => DescribedGroup.create({ group, error: errorFor(broker, group) })),
      })),
      unary(Groups.Delete, ({ groups }) => {
        const deleted = groups.map((group) => DeletedGroup.create({ group, error: errorFor(broker, group) }));
        for (const group of groups) state.groups.delete(group);
        if (!dies) return { groups: deleted };
        world.closeListener(`broker-${broker}:9092`);
        return undefined;
      }),
      unary(Groups.List, () => {
        const error = broker === state.coordinator ? Errors.NONE : Errors.COORDINATOR_LOAD_IN_PROGRESS;
        const groups = Array.from(state.groups, (group) => ListedGroup.create({ group }));
        return messages.client.ListGroupsResponse.create({ error, groups });
      }),
      unary(Admin.Metadata, () => ({
        clusterId: 'fake',
        controllerId: 1,
        brokers: [1, 2].map((id) => ({ id, ...host(id), rack: '', state: 'active', epoch: 1 })),
        topics: [{ error: 0, name: '__consumer_offsets', id: Buffer.alloc(16, 1), internal: true, partitions: led() }],
        metadataOffset: 1,
        recoveredAt: 0,
        recoveryId: '',
        principal: '',
      })),
    ];
    world.listen(`broker-${broker}:9092`, new Map(services));
  };
  const led = () => [1, state.coordinator].map((leader, partition) => Partition.create({ partition, leader }));
  start(1);
  start(2);
  const { admin } = new Cluster({ bootstrap: ['broker-1:9092', 'broker-2:9092'] }, world.ports);
  return { world, state, admin, start };
}

test('a group is found again when its coordinator moves', async () => {
  const { world, state, admin } = startBrokers();
  state.coordinator = 2;
  const described = admin.describeGroups(['billing', 'mail']);
  world.after(1.2, () => {
    state.coordinator = 1; // The request is already in flight to broker 2.
  });
  expect(await world.settle(described)).toMatchObject([
    { group: 'billing', coordinator: 1, error: undefined },
    { group: 'mail', error: { error: 'GROUP_ID_NOT_FOUND' } },
  ]);
});

test('a deletion whose response was lost is reported as successful', async () => {
  const { world, state, admin, start } = startBrokers();
  start(1, true);
  const deletion = admin.deleteGroups(['billing']);
  await world.until(() => !state.groups.has('billing'));
  state.coordinator = 2;
  expect(await world.settle(deletion)).toEqual([{ group: 'billing', error: undefined }]);
  expect(await world.settle(admin.deleteGroups(['billing']))).toMatchObject([
    { error: { error: 'GROUP_ID_NOT_FOUND' } },
  ]);
});

test('listGroups rejects instead of returning a partial list', async () => {
  const { world, state, admin } = startBrokers();
  expect(await world.settle(admin.listGroups())).toMatchObject([{ group: 'billing' }]);
  state.coordinator = 2; // Broker 1 still leads a partition, and never finishes loading it.
  const listed = admin.listGroups({ timeoutMs: 1000 });
  await expect(world.settle(listed)).rejects.toMatchObject({ error: 'COORDINATOR_LOAD_IN_PROGRESS' });
});
