import type { Instant, Services, StreamEnd, Timestamp } from '@moldau/core';
import { WAIT } from '@moldau/test-kit';
import { expect, test, vi } from 'vitest';
import { transportContract } from '../testing/transport-contract.ts';
import type { MemoryTime } from './memory-stream.ts';
import { type InProcessRegistry, MemoryTransport } from './memory-transport.ts';

const time: MemoryTime = {
  clock: { now: () => 0 as Instant, wall: () => 0 as Timestamp },
  timers: {
    at(_, callback) {
      const immediate = setImmediate(callback);
      return { cancel: () => clearImmediate(immediate) };
    },
  },
};
const until = (condition: () => boolean) => vi.waitUntil(condition, WAIT);

function pair(services: Services) {
  const registry: InProcessRegistry = new Map();
  const [client, server] = [new MemoryTransport(registry, time), new MemoryTransport(registry, time)];
  server.serve('server:1', services);
  return { client, server };
}

transportContract('MemoryTransport', (services) => {
  const { client, server } = pair(services);
  return {
    transport: client,
    address: 'server:1',
    silentAddress: 'server:2',
    until,
    close: async () => server.close(),
  };
});

test.each(['client', 'server'] as const)('a %s that closes breaks its streams, and has no new ones', async (side) => {
  const ends: StreamEnd['kind'][] = [];
  let messages = 0;
  const handler = { message: () => messages++, closed: ({ kind }: StreamEnd) => ends.push(kind) };
  const sides = pair(new Map([['/Test/Talk', (stream) => stream.receive(handler)]]));
  const stream = sides.client.open('server:1', '/Test/Talk');
  stream.receive(handler);
  stream.send(Buffer.from('heard'));
  await until(() => messages === 1);
  stream.send(Buffer.from('lost'));
  sides[side].close();
  sides.client.open('server:1', '/Test/Talk').receive(handler);
  await until(() => ends.length === 3);
  expect([messages, ends.sort()]).toEqual([1, ['unavailable', 'unavailable', 'unreachable']]);
});
