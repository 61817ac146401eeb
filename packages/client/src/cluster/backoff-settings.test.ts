import { type Method, methods } from '@moldau/rpc';
import { expect, test, vi } from 'vitest';
import { startHarness } from '../testing/client-harness.ts';
import type { FakeWorld } from '../testing/fake-world.ts';

/** Returns a function that lists the whole milliseconds between the client's calls of the method so far. */
function pausesOf(world: FakeWorld, { path }: Pick<Method<unknown, unknown>, 'path'>): () => number[] {
  const { transport } = world.ports;
  const open = transport.open.bind(transport);
  const times: number[] = [];
  vi.spyOn(transport, 'open').mockImplementation((address, method, ...rest) => {
    if (method === path) times.push(world.now);
    return open(address, method, ...rest);
  });
  return () => times.slice(1).map((time, index) => Math.round(time - times[index]!));
}

const near = (ms: number) => expect.closeTo(ms, -1);
const retries = { retryBackoffMs: 300, retryBackoffMaxMs: 900 };

test('a call to a leader follows retry.backoff.ms, and makes its last attempt just before the timeout', async () => {
  const { world, brokers, cluster } = startHarness(retries);
  brokers.elect(brokers.create('web', 1)[0]!, -1);
  const pauses = pausesOf(world, methods.Admin.Metadata);
  const listed = cluster.admin.listOffsets([{ topic: 'web', partition: 0, at: 'end' }], { timeoutMs: 2000 });
  expect(await world.settle(listed)).toMatchObject([{ error: { error: 'LEADER_NOT_AVAILABLE' } }]);
  expect(pauses()).toEqual([300, 600, 900, 147].map(near));
});

test('a call to a coordinator follows retry.backoff.ms', async () => {
  const { world, brokers, cluster } = startHarness(retries);
  brokers.groups.coordinator = -1;
  const pauses = pausesOf(world, methods.Groups.FindCoordinators);
  const described = cluster.admin.describeGroups(['billing'], { timeoutMs: 3000 });
  await expect(world.settle(described)).rejects.toThrow('COORDINATOR_NOT_AVAILABLE');
  expect(pauses().slice(0, 3)).toEqual([300, 600, 900].map(near));
});

test('clients that lose a broker together reconnect at different times', async () => {
  const firstPauses = new Set<number>();
  for (const seed of [1, 2, 3]) {
    const { world, brokers, cluster } = startHarness({ reconnectBackoffMs: 5000, reconnectBackoffMaxMs: 9000 }, seed);
    brokers.create('web', 1);
    brokers.kill(1);
    const pauses = pausesOf(world, methods.Data.Produce);
    cluster
      .producer()
      .send({ topic: 'web', value: 'click' })
      .catch(() => {});
    await world.until(() => pauses().length > 0);
    expect(Math.abs(pauses()[0]! - 5000)).toBeLessThanOrEqual(1001);
    firstPauses.add(pauses()[0]!);
  }
  expect(firstPauses.size).toBe(3);
});
