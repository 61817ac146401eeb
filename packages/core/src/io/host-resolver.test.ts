import type { LookupAddress } from 'node:dns';
import { expect, test } from 'vitest';
import { HostResolver } from './host-resolver.ts';

function nameServer() {
  const lookups: PromiseWithResolvers<LookupAddress[]>[] = [];
  const time = { now: 0 };
  const resolver = new HostResolver(
    () => lookups[lookups.push(Promise.withResolvers()) - 1]!.promise,
    () => time.now,
  );
  /** Resolves `broker` with a name server that takes `ms` to return `address`. */
  const resolve = async (ms: number, address: string) => {
    const before = lookups.length;
    const result = resolver.resolve('broker');
    if (lookups.length > before) time.now += ms;
    lookups[before]?.resolve([{ address, family: 4 }]);
    return (await result)[0]!.address;
  };
  return { resolver, lookups, time, resolve };
}

test('a name has one lookup in progress, and an IP address needs none', async () => {
  const { resolver, lookups } = nameServer();
  const results = Array.from({ length: 50 }, () => resolver.resolve('broker'));
  expect(await resolver.resolve('::1')).toEqual([{ address: '::1', family: 6 }]);
  expect([lookups.length, resolver.isSlow('broker')]).toEqual([1, true]);
  lookups[0]!.resolve([{ address: '127.0.0.2', family: 4 }]);
  expect(new Set(await Promise.all(results)).size).toBe(1);
});

test('a slow result is cached for 30 s at most, and a fast one hardly at all', async () => {
  const { resolver, time, resolve } = nameServer();
  await resolve(1, '127.0.0.2');
  expect(resolver.isSlow('broker')).toBe(false);
  time.now += 10;
  expect(await resolve(10_000, '127.0.0.3')).toBe('127.0.0.3');
  expect(resolver.isSlow('broker')).toBe(true);
  time.now += 29_999;
  expect(await resolve(1, '127.0.0.4')).toBe('127.0.0.3');
  time.now += 1;
  expect(await resolve(1, '127.0.0.4')).toBe('127.0.0.4');
});

test('a failure is not cached, and a follow-up socket gets the last result without a lookup', async () => {
  const { resolver, lookups, time, resolve } = nameServer();
  const failed = resolver.resolve('broker');
  lookups[0]!.reject(new Error('EAI_AGAIN'));
  await expect(failed).rejects.toThrow('EAI_AGAIN');
  await resolve(5000, '127.0.0.2');
  time.now += 3_600_000;
  const last = await new Promise((done) => resolver.lastResult('broker', {}, (_, address) => done(address)));
  expect([last, lookups.length]).toEqual(['127.0.0.2', 2]);
});
