import { expect, test } from 'vitest';
import { listOf } from './lists.ts';
import { NameFilter } from './name-filter.ts';
import { exclusionWarnings, missingNames, reservedTopicWarnings, wildcardWarnings } from './pattern-mistakes.ts';

const names = ['orders', 'orders-eu', 'orders.v2', 'pii-users', 'heartbeats', '__sys'];

test.for([
  ['pii*', "did you mean 'pii.*'?"],
  ['/^pii/', "did you mean 'pii.*'?"],
  ['pii', "did you mean 'pii.*'?"],
  ['^pii', "did you mean 'pii.*'?"],
  ['pii%', "did you mean 'pii.*'?"],
  ['pii-*', "did you mean 'pii-.*'?"],
  ['"pii.*"', "did you mean 'pii.*'?"],
  [' pii.*', "did you mean 'pii.*'?"],
  ['PII.*', "did you mean '(?i)PII.*'?"],
  ['/USERS$/i', "did you mean '(?i).*USERS'?"],
  ['-users$', "did you mean '.*-users'?"],
  ['pii-{users,cards}', "did you mean 'pii-(users|cards)'?"],
  ['pii?users', "did you mean 'pii.users'?"],
  ['secret*', "did you mean 'secret.*'?"],
  ['pii.* heartbeats', "give 'pii.*' and 'heartbeats' as separate patterns"],
  ['pii.*;heartbeats', "give 'pii.*' and 'heartbeats' as separate patterns"],
  ['pii.*,heartbeats', "give 'pii.*' and 'heartbeats' as separate patterns"],
  ['pii_users', 'a pattern is a regular expression for the whole name'],
] as const)('the exclusion %j gets a warning', ([pattern, advice]) => {
  expect(exclusionWarnings('topic', [pattern], names)).toEqual([
    `the exclusion '${pattern}' matches no topic of the source so far, but the source hides those for which it denies Describe; ${advice}`,
  ]);
});

test.for(['heartbeats|pii', '^(heartbeats|pii)$', '(?:pii|heartbeats)'])('%j hides no alternative', (pattern) => {
  expect(exclusionWarnings('group', [pattern], names)).toEqual([expect.stringMatching(/'pii' matches no group/)]);
});

test.for(['pii.*', '^pii-users$', '(?i)PII.*', '\\Qorders.v2\\E', 'orders(-eu|-us)', 'pii.*|heartbeats'])(
  'the exclusion %j gets no warning',
  (pattern) => expect(exclusionWarnings('topic', [pattern], names)).toEqual([]),
);

test("MirrorMaker's former default exclusions leave out what they do there, without a warning", () => {
  const excluded = listOf(String.raw`.*[\-\.]internal, .*\.replica, __.*`);
  const kept = ['orders', 'internal', 'webreplica'];
  const all = [...kept, 'mm2-offsets.eu.internal', 'web-internal', 'web.replica', '__sys'];
  const filter = new NameFilter(['.*'], excluded);
  expect(all.filter((name) => filter.accepts(name))).toEqual(kept);
  expect(exclusionWarnings('topic', excluded, all)).toEqual([]);
});

test('the default exclusion need not match', () => {
  expect(exclusionWarnings('topic', ['__.*'], ['orders'])).toEqual([]);
});

test.for([
  ['orders*', 'orders.*'],
  ['orders-*', 'orders-.*'],
  ['orders\\.*', 'orders\\..*'],
  ['^orders*$', '^orders.*$'],
  ['(orders*|web)', '(orders.*|web)'],
  ['orders*eu*', 'orders.*eu.*'],
  ['(?i)Orders_*', '(?i)Orders_.*'],
] as const)('%j uses the wildcard of a shell', ([pattern, meant]) => {
  expect(wildcardWarnings([pattern])).toEqual([expect.stringContaining(`write '${meant}' to`)]);
});

test('an exclusion that matches is checked for such a wildcard too', () => {
  expect(exclusionWarnings('topic', ['orders*'], names)).toEqual([expect.stringContaining("write 'orders.*'")]);
});

test.for(['.*', 'a\\d*', 'a[a*]*', '(ab)*', 'a\\*', '\\Qa*\\E', '\\pL*', '\\p{Lu}*', '[[:alpha:]]*', '[]a]*'])(
  '%j repeats on purpose',
  (pattern) => expect(wildcardWarnings([pattern])).toEqual([]),
);

test.for<[string, string[]]>([
  ['paymnts', ['paymnts']],
  ['Orders', ['Orders']],
  ['orders\\.v3', ['orders\\.v3']],
  ['^paymnts$', ['^paymnts$']],
  ['(?i)paymnts', ['(?i)paymnts']],
  ['orders|paymnts', ['paymnts']],
  ['orders heartbeats', ['orders heartbeats']],
  ['"orders"', ['"orders"']],
  ['orders.v2', []],
  ['pay.*', []],
  ['pay\\d', []],
])('%j names %j in vain', ([pattern, missing]) => {
  expect(missingNames([pattern], names)).toEqual(missing);
});

test('a topic that begins with __ gets a warning unless it was named', () => {
  const warnings = reservedTopicWarnings(['_schemas', '__sys', '__named', 'a__b'], ['.*', '__named']);
  expect(warnings).toEqual([expect.stringContaining("topic '__sys' is copied")]);
});
