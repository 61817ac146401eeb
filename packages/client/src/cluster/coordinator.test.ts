import { Errors } from '@moldau/core';
import { messages, methods, serveUnary } from '@moldau/rpc';
import { expect, test } from 'vitest';
import type { ClientParts } from '../client-parts.ts';
import { FakeWorld } from '../testing/fake-world.ts';
import { AnyBroker } from './any-broker.ts';
import { Coordinator } from './coordinator.ts';

const { FindCoordinators } = methods.Groups;
const addressOf = (broker: number) => `broker-${broker}:9092`;

/** Three brokers. Each names the coordinator that `named` has for it, and does not respond if it has none. */
function start(named: Map<number, number>) {
  const world = new FakeWorld(1);
  for (const broker of [1, 2, 3]) {
    const find = serveUnary(FindCoordinators, (_request, _peer, reply) => {
      const found = { error: Errors.NONE, host: `broker-${named.get(broker)}`, port: 9092 };
      if (named.has(broker)) reply({ coordinators: [messages.client.Coordinator.create(found)] });
    });
    world.listen(addressOf(broker), new Map([[FindCoordinators.path, find]]));
  }
  const timeouts = { requestTimeoutMs: 30_000, retryBackoffMs: 100, retryBackoffMaxMs: 1000 };
  const brokers = new AnyBroker(world.ports, { bootstrap: [1, 2, 3].map(addressOf), ...timeouts });
  const parts = { ports: world.ports, brokers, configuration: { 'default.api.timeout.ms': 60_000 } };
  return { world, coordinator: new Coordinator('transactional id', 'billing', parts as unknown as ClientParts) };
}

test.each([1, 2, 3])('does not return to failed coordinator %i while it names itself', async (deposed) => {
  const named = new Map([1, 2, 3].map((broker) => [broker, deposed]));
  const { world, coordinator } = start(named);
  expect(await world.settle(coordinator.address())).toBe(addressOf(deposed));
  const successor = (deposed % 3) + 1;
  named.set(successor, successor);
  coordinator.forget();
  const failedAt = world.ports.clock.now();
  expect(await world.settle(coordinator.address())).toBe(addressOf(successor));
  expect(world.ports.clock.now() - failedAt).toBeLessThan(100);
});

test('returns to a failed coordinator within a second if no broker names a successor, also if one is silent', async () => {
  const named = new Map([1, 2].map((broker) => [broker, 1]));
  const { world, coordinator } = start(named);
  await world.settle(coordinator.address());
  coordinator.forget();
  const failedAt = world.ports.clock.now();
  expect(await world.settle(coordinator.address())).toBe(addressOf(1));
  expect(world.ports.clock.now() - failedAt).toBeLessThan(1000);
});
