import { expect, test } from 'vitest';
import { bootstrapAddresses } from './bootstrap-addresses.ts';

test.each([
  ['a:9092,b:9092', ['a:9092', 'b:9092']],
  [' a:9092, b:9092,', ['a:9092', 'b:9092']],
  [
    ['a:9092', 'PLAINTEXT://b-1.example:9092'],
    ['a:9092', 'b-1.example:9092'],
  ],
  ['[::1]:9092', ['[::1]:9092']],
  ['SASL_PLAINTEXT://a:9092 b:9092', ['a:9092', 'b:9092']],
])('%j names brokers', (given, addresses) => expect(bootstrapAddresses(given)).toEqual(addresses));

test.each(['a:9092;b:9092', 'http://a', 'a', 'a:99999', '::1:9092', '', ' ,'])(
  "'%s' is rejected as malformed, without a connection attempt",
  (given) => expect(() => bootstrapAddresses(given)).toThrow('write it as HOST:PORT'),
);

test.each(['SSL://a:9092', 'SASL_SSL://a:9092'])('%s is accepted only with TLS', (given) => {
  expect(bootstrapAddresses(given, true)).toEqual(['a:9092']);
  expect(() => bootstrapAddresses(given)).toThrow('does not turn TLS on');
});
