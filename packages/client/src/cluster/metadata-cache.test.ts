import { messages } from '@moldau/rpc';
import { expect, test } from 'vitest';
import { startHarness } from '../testing/client-harness.ts';
import type { AnyBroker, CallDone } from './any-broker.ts';
import { MetadataCache } from './metadata-cache.ts';

test('a newer broker in a response causes a refresh, and another one later if the first did not reveal it', () => {
  const { world } = startHarness();
  let now = 0;
  const calls: CallDone<messages.client.MetadataResponse>[] = [];
  const call = (...[, , , done]: [unknown, unknown, unknown, (typeof calls)[number]]) => {
    calls.push(done);
    return { cancel() {} };
  };
  const ports = { ...world.ports, clock: { ...world.ports.clock, now: () => now } } as typeof world.ports;
  const brokers = { call, setLiveBrokers() {} } as unknown as AnyBroker;
  const cache = new MetadataCache(ports, brokers, { maxAgeMs: 300_000, timeoutMs: 1000 });
  const respond = (epoch: number) => {
    const known = [messages.client.Broker.create({ id: 1, epoch })];
    calls.at(-1)!(undefined, messages.client.MetadataResponse.create({ brokers: known }), false);
  };
  const note = (epoch: number) => {
    cache.noteResponse({ newestBroker: { epoch } });
    return calls.length;
  };
  cache.refresh();
  respond(5);
  cache.noteResponse({});
  expect([note(5), note(9), note(9)]).toEqual([1, 2, 2]);
  respond(5);
  expect(note(9)).toBe(2);
  now += 500;
  expect(note(9)).toBe(3);
  respond(9);
  now += 500;
  expect(note(9)).toBe(3);
  cache.close();
});
