import { afterEach, expect, test, vi } from 'vitest';
import { bootstrapServers } from './connect-options.ts';

afterEach(() => vi.unstubAllEnvs());

test('the option wins over a file, and both over the environment', async () => {
  vi.stubEnv('MOLDAU_BOOTSTRAP', 'c:9092');
  expect(await bootstrapServers('a:9092,', ['b:9092'])).toEqual(['a:9092']);
  expect(await bootstrapServers(undefined, ['b:9092'])).toEqual(['b:9092']);
  expect(await bootstrapServers()).toEqual(['c:9092']);
});

test('an empty variable is ignored, and an empty option is a usage error', async () => {
  vi.stubEnv('MOLDAU_BOOTSTRAP', '');
  expect(await bootstrapServers()).toEqual(['127.0.0.1:9092']);
  await expect(bootstrapServers('')).rejects.toThrow("--bootstrap '': write it as HOST:PORT");
  vi.stubEnv('MOLDAU_BOOTSTRAP', 'a:9092;b:9092');
  await expect(bootstrapServers()).rejects.toThrow("MOLDAU_BOOTSTRAP 'a:9092;b:9092': write it as HOST:PORT");
});
