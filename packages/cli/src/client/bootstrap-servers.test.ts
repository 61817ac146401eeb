import { afterEach, expect, test, vi } from 'vitest';
import { bootstrapServers } from './connect-options.ts';

afterEach(() => vi.unstubAllEnvs());

test('the option wins over a file, and both over the environment', () => {
  vi.stubEnv('MOLDAU_BOOTSTRAP', 'c:9092');
  expect(bootstrapServers('a:9092,', ['b:9092'])).toEqual(['a:9092']);
  expect(bootstrapServers(undefined, ['b:9092'])).toEqual(['b:9092']);
  expect(bootstrapServers()).toEqual(['c:9092']);
});

test('an empty variable is ignored, and an empty option is a usage error', () => {
  vi.stubEnv('MOLDAU_BOOTSTRAP', '');
  expect(bootstrapServers()).toEqual(['127.0.0.1:9092']);
  expect(() => bootstrapServers('')).toThrow("--bootstrap '': write it as HOST:PORT");
  vi.stubEnv('MOLDAU_BOOTSTRAP', 'a:9092;b:9092');
  expect(() => bootstrapServers()).toThrow("MOLDAU_BOOTSTRAP 'a:9092;b:9092': write it as HOST:PORT");
});

test('SASL_SSL:// needs TLS', () => {
  expect(bootstrapServers('SASL_SSL://a:9092', undefined, true)).toEqual(['a:9092']);
  expect(() => bootstrapServers(undefined, ['SASL_SSL://a:9092'])).toThrow(
    /^bootstrap.servers 'SASL_SSL:\/\/a:9092': SASL_SSL:\/\/ does not turn TLS on.*--config file$/,
  );
});
