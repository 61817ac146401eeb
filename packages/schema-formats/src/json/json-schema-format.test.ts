import { expect, test } from 'vitest';
import { formatDriver } from '../testing/format-driver.ts';
import { jsonSchemaFormat } from './json-schema-format.ts';

const { parse, differences, rejection } = formatDriver('JSON', jsonSchemaFormat);
const DRAFT_4 = { $schema: 'http://json-schema.org/draft-04/schema#' };
const DRAFT_2020 = { $schema: 'https://json-schema.org/draft/2020-12/schema' };
const CLOSED = { additionalProperties: false };
const [STRING, NUMBER] = [{ type: 'string' }, { type: 'number' }];

const object = (properties: object, rest: object = {}): object => ({ type: 'object', properties, ...rest });
const times = <Item>(length: number, make: (index: number) => Item): Item[] =>
  Array.from({ length }, (_, index) => make(index));
const exponential = {
  allOf: times(30, (index) => ({ anyOf: [{ required: [`a${index}`] }, { required: [`b${index}`] }] })),
};

function chain(length: number, link: (next: object) => object, last: object): object {
  const links = times(length, (index) => link({ $ref: `#/definitions/${index + 1}` }));
  return { $ref: '#/definitions/0', definitions: { ...links, [length]: last } };
}

test('the forms keep exact numbers and unknown keywords, and only the normalized one sorts keys', () => {
  expect(
    jsonSchemaFormat.formsOf(parse('{ "x": {"b": 1.0, "1": "\\u0041 \\""},\n "maximum": 9007199254740993 }')),
  ).toEqual({
    canonical: '{"x":{"b":1.0,"1":"A \\""},"maximum":9007199254740993}',
    normalized: '{"maximum":9007199254740993,"x":{"1":"A \\"","b":1}}',
  });
});

test.each([
  ['is not valid JSON', '{'],
  ['must be an object or a boolean', 'null'],
  ['larger than 1048576 bytes', { title: 'é'.repeat(600_000) }],
  ['more than 100 levels deep', `${'['.repeat(100_000)}${']'.repeat(100_000)}`],
  ['references are more than 100 levels deep', chain(5000, (next) => next, STRING)],
  ['"__proto__" is not allowed', '{"properties":{"\\u005f_proto__":{}}}'],
  ['remote schemas are never fetched', { definitions: { unused: { $ref: 'https://schemas.invalid/a.json' } } }],
  ['"#/__proto__" points to no schema', { $ref: '#/__proto__' }],
  ['"#" is part of a cycle', { anyOf: [STRING, { not: { $ref: '#' } }] }],
  ['too many combinations', exponential],
  ['"#/properties/a/type" must be equal to one of', object({ a: { type: 'text' } })],
  ['must be boolean in draft 4', { ...DRAFT_4, exclusiveMinimum: 1 }],
  ['must be >= 0 in draft 2019', { $schema: 'https://json-schema.org/draft/2019-09/schema', minContains: -1 }],
  ['"#/items" must be object,boolean in draft 2020', { ...DRAFT_2020, items: [STRING] }],
])('rejects a schema with the cause: %s', (cause, schema) => {
  expect(rejection(schema)).toContain(cause);
});

test.each([
  ['a new optional property', object({}), object({ a: STRING }), 'LENIENT CONSUMERS'],
  ['a new property in a closed object', object({}, CLOSED), object({ a: STRING }, CLOSED), 'STRICT LENIENT CONSUMERS'],
  ['a removal from a closed object', object({ a: STRING }, CLOSED), object({}, CLOSED), 'LENIENT'],
  ['closing an object', object({}), object({}, CLOSED), 'LENIENT'],
  ['a new required property with a default', object({}), object({ a: { default: 1 } }, { required: ['a'] }), 'LENIENT'],
  ['a first property of a free object', { type: 'object' }, object({ a: STRING }), 'LENIENT'],
  ["another type for a map's values", { additionalProperties: STRING }, { additionalProperties: NUMBER }, ''],
  ['a new property in a map of another type', { additionalProperties: STRING }, { properties: { a: NUMBER } }, ''],
  [
    'a property that a dependency declared',
    object({}, { dependencies: { b: object({ a: STRING }) } }),
    object({ a: NUMBER }),
    'LENIENT',
  ],
  ['a wider schema under not', { not: { type: 'integer' } }, { not: NUMBER }, ''],
  ['a branch that overlaps', { oneOf: [NUMBER] }, { oneOf: [NUMBER, { type: 'integer' }] }, ''],
  ['removing prefixItems', { ...DRAFT_2020, prefixItems: [STRING], items: NUMBER }, { items: NUMBER }, ''],
  ['a lower bound beyond 2⁵³', '{"maximum":9007199254740993}', '{"maximum":9007199254740992}', ''],
  ['another constant beyond 2⁵³', '{"const":9007199254740993}', '{"const":9007199254740992}', ''],
  ['an exclusive bound in draft 4', { ...DRAFT_4, minimum: 1 }, { ...DRAFT_4, minimum: 1, exclusiveMinimum: true }, ''],
  [
    'leaving draft 4',
    { ...DRAFT_4, minimum: 1, exclusiveMinimum: true },
    { exclusiveMinimum: 1 },
    'STRICT LENIENT CONSUMERS',
  ],
  ['a keyword that draft 4 ignored', { ...DRAFT_4, const: 1 }, { const: 1 }, ''],
  ['a keyword that was beside a $ref', { $ref: '#/x', x: STRING, maxLength: 1 }, { maxLength: 1 }, ''],
])('each policy checks %s', (_change, older, newer, accepting) => {
  expect(rejection(older) ?? rejection(newer)).toBeUndefined();
  const policies = ['STRICT', 'LENIENT', 'CONSUMERS'] as const;
  expect(policies.filter((policy) => differences(parse(older), parse(newer), policy)[0] === '').join(' ')).toBe(
    accepting,
  );
});

test.each(['money.json#/$defs/a~1b%20c', './money.json#amount', 'https://shop.invalid/v1/money#amount'])(
  'follows %s into a reference',
  ($ref) => {
    const version = (amount: object) =>
      parse(object({ 'net price': { $ref } }, DRAFT_2020), {
        'amount.json': amount,
        'money.json': {
          $id: 'https://shop.invalid/v1/money',
          $defs: { 'a/b c': { $anchor: 'amount', $ref: 'amount.json' } },
        },
      });
    expect(differences(version(STRING), version(NUMBER))[0]).toBe('["net price"] changed from string to number');
  },
);

test.each([
  ['too many combinations', exponential, { ...exponential, minProperties: 1 }],
  ['references nest more than 300 types', chain(2000, (a) => object({ a }), STRING), object({ a: { $ref: '#' } })],
  ['is not a regular expression of JavaScript', { const: 'a' }, { pattern: '\\p{Lower}\\z' }],
  ['may lead to several documents', STRING, { ...DRAFT_2020, items: { $id: 'a', items: { $dynamicRef: '#' } } }],
])('an undecided comparison gives its reason: %s', (reason, older, newer) => {
  expect(differences(parse(older), parse(newer))[0]).toContain(reason);
});

test('shared definitions do not multiply the work or the report', () => {
  const version = (last: object) => parse(chain(60, (next) => object({ a: next, b: next }), last));
  expect(differences(version({ type: 'integer' }), version(NUMBER))).toEqual([
    '',
    expect.stringMatching(/; the schema has more than 100 differences$/),
  ]);
});

test.each([
  ['constants', (index: number) => ({ const: index })],
  ['objects', (index: number) => object({ kind: { const: index }, note: STRING }, { required: ['kind'] })],
])('a union of 1,500 %s stays within the budget', (_name, branch) => {
  const [older, newer] = [1500, 1501].map((count) => parse({ oneOf: times(count, branch) }));
  expect(differences(older!, newer!)).toEqual(['', expect.stringMatching(/^[a-z ]+ has the new value 1500$/)]);
});
