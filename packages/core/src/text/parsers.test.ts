import { expect, test } from 'vitest';
import { addressesOf, promisesTls } from '../address.ts';
import { byteSizeOf, durationOf, idsOf, keywordOf, listOf, logEdgeOf, partitionsOf, wordsOf } from './index.ts';
import { NameFilter } from './name-filter.ts';

test.each([
  '90000',
  '90s',
  '1.5m',
  'PT1M30S',
  '1m30s',
  '1m 30s',
  '1 min 30 sec',
  '90 Seconds',
  ' 90s\n',
  '0h1m30s0ms',
  '1M30S',
])('%j is 90 seconds', (text) => expect(durationOf(text)).toBe(90_000));

test.each(['14d', '2w', '2 weeks', 'P2W', '13 days 24 hours'])('%j is two weeks', (text) =>
  expect(durationOf(text)).toBe(14 * 86_400_000),
);

test.each(['', '1M', '1y', '1m30', '30s1m', '1m1m', '1,5h', '-1s', '1:30', '1 months'])('%j is no duration', (text) =>
  expect(durationOf(text)).toBeUndefined(),
);

test.each(['50MB', '50 MB', '50  mb', '50\u00a0MB', '.05G', '50 MB/sec', '50000000 bytes', '50 MByte'])(
  '%j is 50 MB',
  (text) => expect(byteSizeOf(text)).toBe(50e6),
);

test.each(['50 Mbps', '50Mbit', '1,5GB', '50 M B', '1.2.3k'])('%j is no size', (text) =>
  expect(byteSizeOf(text)).toBeUndefined(),
);

test.each([['1,2,3'], ['1, 2, 3'], ['1 2 3'], ['1-3'], [',1,2-3,'], ['1\n2\r\n3\n'], [['1', '2,3']]])(
  '%j lists three ids',
  (given) => expect(idsOf(given)).toEqual([1, 2, 3]),
);

test.each(['', ',', '1;2', '3-1', '-1', '1.0', '2147483648', '0-10000', '0-9000,0-9000'])('%j lists no ids', (text) =>
  expect(idsOf(text)).toBeUndefined(),
);

test('only a list of words is split at white space', () => {
  expect(listOf(' a b, c,,')).toEqual(['a b', 'c']);
  expect(wordsOf(' a b, c,,')).toEqual(['a', 'b', 'c']);
});

test.each(['web-0,web-1', 'web-0 web-1', 'web:0,1', 'web:0-1', 'web:0, 1,', 'web:0,web-1', 'web:0,1,1'])(
  '%j names two partitions',
  (text) => {
    const named = partitionsOf(text, 'partition')!;
    expect(named.flatMap(({ topic, partitions }) => partitions!.map((id) => `${topic} ${id}`))).toEqual([
      'web 0',
      'web 1',
    ]);
  },
);

test('the caller decides what a name with a final number is', () => {
  expect(partitionsOf('web-0,a-1:2,mail', 'topic')).toEqual([
    { topic: 'web-0' },
    { topic: 'a-1', partitions: [2] },
    { topic: 'mail' },
  ]);
  expect(partitionsOf('a-1-2', 'partition')).toEqual([{ topic: 'a-1', partitions: [2] }]);
});

test.each(['', 'web:', ':0', 'web:x', 'web:1-0', 'web:0:1'])('%j names no partitions', (text) =>
  expect(partitionsOf(text, 'topic')).toBeUndefined(),
);

test('keywords have any letter case and either separator', () => {
  for (const text of ['READ_COMMITTED', 'Read-Committed', ' read_committed '])
    expect(keywordOf(text, ['read_uncommitted', 'read_committed'])).toBe('read_committed');
  expect(['EARLIEST', 'Beginning', 'Latest', 'END', 'constructor'].map(logEdgeOf).join()).toBe(
    'beginning,beginning,end,end,',
  );
});

test.each([
  'a:1,[::1]:2',
  'PLAINTEXT://a:1,PLAINTEXT://[::1]:2',
  'SASL_PLAINTEXT://a:1, internal://[::1]:2',
  'kafka://a:1/,[::1]:2,',
  'a:1 [::1]:2',
  'MY-LISTENER_2://a:1\n[::1]:2',
])('%j lists two addresses', (text) => expect(addressesOf(text, false)).toEqual(['a:1', '[::1]:2']));

test.each(['SSL', 'SASL_SSL', 'sasl_ssl', 'kafka+ssl', 'tls', 'https', 'grpcs'])('%s:// needs TLS', (name) => {
  expect(addressesOf(`a:1,${name}://b:2`, true)).toEqual(['a:1', 'b:2']);
  expect(addressesOf(`a:1,${name}://b:2`, false)).toEqual({
    invalid: `${name}://b:2`,
    hint: expect.stringContaining(`${name}:// does not turn TLS on`),
  });
});

test.each(['', 'a', 'SSL://a', 'a:0', 'x://a:1/path', 'x://SSL://a:1', 'x://user@a:1'])('%j is no address', (text) =>
  expect(addressesOf(text, true)).toMatchObject({ invalid: text }),
);

test('a long malformed text takes linear time', () => {
  for (const text of ['1', '1 ', 'a-', '-1', ' ', '1m'].map((part) => `1${part.repeat(100_000)}!`)) {
    expect([durationOf(text), byteSizeOf(text), idsOf(text)]).toEqual([undefined, undefined, undefined]);
    expect(addressesOf(text, true)).toHaveProperty('invalid');
    expect(partitionsOf(text, 'partition')).toBeDefined();
  }
});

test.each([
  ['*', '.*'],
  ['*-eu', '.*-eu'],
  ['*pii*', '.*pii.*'],
  ['*pii*v*', '.*pii.*v.*'],
  ['*pii.*', '.*pii.*'],
])('the error about the pattern %s suggests %s', (pattern, meant) =>
  expect(() => new NameFilter([pattern])).toThrow(`write '${meant}' to`),
);

test.each([
  ['SSL_INTERNAL', true],
  ['EXTERNAL_SSL', true],
  ['client-tls', true],
  ['INTERNAL_SASL_SSL', true],
  ['kafka+ssl', true],
  ['NO_SSL', false],
  ['CLASSLESS', false],
  ['INTERNAL', false],
])('whether the listener name %s promises TLS is %s', (name, promises) =>
  expect(promisesTls(`${name}://ssl.example:9093`)).toBe(promises),
);

test.each([
  ['^(?!pii).*', /a lookahead.*--exclude/],
  ['((?!pii).)*', /a lookahead.*--exclude/],
  ['(?i)orders-(?!test|dev).+', /a lookahead.*--exclude/],
  ['.*(?<!-dlq)', /a lookbehind.*--exclude/],
  ['(?<!a)(?<name>b)', /a lookbehind.*--exclude/],
  ['(?=orders).*', /a lookahead/],
  ['.*(?<=-eu)', /a lookbehind/],
])('the error about the pattern %s names the construct', (pattern, message) =>
  expect(() => new NameFilter([pattern])).toThrow(message),
);
