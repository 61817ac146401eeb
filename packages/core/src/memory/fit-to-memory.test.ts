import { expect, test } from 'vitest';
import { type Configuration, defaultConfiguration } from '../configuration/configuration.ts';
import { GiB, MiB } from '../configuration/setting.ts';
import { fitToMemory } from './fit-to-memory.ts';

test.each<[number, Partial<Configuration>, number, number]>([
  [64 * GiB, {}, 128, 128],
  [2 * GiB, {}, 128, 128],
  [512 * MiB, {}, 32, 32],
  [32 * MiB, {}, 4, 4],
  [64 * GiB, { 'memory.budget.bytes': 64 * MiB }, 16, 16],
  [512 * MiB, { 'memory.budget.bytes': GiB }, 32, 32],
  [512 * MiB, { 'remote.log.cache.bytes': 128 * MiB }, 128, 32],
])('with %d bytes and %o, the remote cache has %d MiB and the key table %d MiB', (limit, given, cache, keys) => {
  const fitted = fitToMemory(defaultConfiguration(given), limit);
  expect([fitted['remote.log.cache.bytes'] / MiB, fitted['log.cleaner.dedupe.buffer.size'] / MiB]).toEqual([
    cache,
    keys,
  ]);
});

test.each([
  [512, 100],
  [256, 21],
  [128, 8],
])('with %d MiB, the largest request has %d MiB', (limit, largest) => {
  expect(fitToMemory(defaultConfiguration(), limit * MiB)['socket.request.max.bytes'] / MiB).toBe(largest);
});
