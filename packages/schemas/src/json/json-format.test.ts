import { expect, test, vi } from 'vitest';
import { z } from 'zod';
import type { JsonCodecOptions } from '../codec-options.ts';
import { jsonFormat } from './json-format.ts';
import { ViolationFinder } from './violation-finder.ts';

async function write(schema: z.ZodType, value: unknown, options: JsonCodecOptions = {}, part = 'value') {
  const warnings: string[] = [];
  const format = jsonFormat(schema, options);
  const context = { topic: 'orders', part: part as 'value', headers: [], warn: (text: string) => warnings.push(text) };
  await format.encode(value, context);
  return { text: await format.encode(value, context), warnings };
}

const currency = z.enum(['EUR', 'USD']).default('EUR');
const Price = z.object({ currency });
const Tree = z.object({
  currency,
  get children() {
    return z.array(Tree).optional();
  },
});
const tagged = z.discriminatedUnion('t', [z.object({ t: z.literal(1) }), z.object({ t: z.literal(2), currency })]);
const hundredfold = z.number().transform((euros) => euros * 100);

test.each<[string, z.ZodType, unknown, string]>([
  ['an omitted field', currency, undefined, '"EUR"'],
  ['a field that is given', currency, 'USD', '"USD"'],
  ['wrappers', currency.nullable().optional().readonly(), undefined, '"EUR"'],
  ['a transform after the default', currency.transform((text) => text.length), undefined, '"EUR"'],
  ['a prefault', hundredfold.prefault(5), undefined, '5'],
  ['a date', z.coerce.date().default(() => new Date(0)), undefined, '"1970-01-01T00:00:00.000Z"'],
  ['a bigint', z.bigint().default(2n ** 62n + 1n), undefined, '4611686018427387905'],
  ['a large integer', Price.extend({ n: z.bigint() }), { n: 2n ** 62n }, '{"n":4611686018427387904,"currency":"EUR"}'],
  ['an array', z.array(Price), Object.freeze([Object.freeze({})]), '[{"currency":"EUR"}]'],
  ['a record', z.record(z.string(), Price), { a: {} }, '{"a":{"currency":"EUR"}}'],
  ['a tuple', z.tuple([z.object({}), Price]), [{}, {}], '[{},{"currency":"EUR"}]'],
  ['a recursion', Tree, { children: [{}] }, '{"children":[{"currency":"EUR"}],"currency":"EUR"}'],
  ['a discriminated union', z.array(tagged), [{ t: 1 }, { t: 2 }], '[{"t":1},{"t":2,"currency":"EUR"}]'],
  ['a union whose branch could change', z.object({ currency: z.string(), n: z.null().optional() }).or(Price), {}, '{}'],
  [
    'a preprocessed object',
    z.preprocess((given) => ({ currency: Object(given).c }), Price),
    { c: 'USD' },
    '{"c":"USD"}',
  ],
])('a value gets its defaults: %s', async (_, x, given, expected) => {
  expect((await write(z.object({ x }), { x: given })).text).toBe(`{"x":${expected}}`);
});

test.each<[string, z.ZodType]>([
  ['would be transformed', hundredfold.default(5)],
  ['is invalid', z.string().min(1).default('')],
  ['has no JSON form', z.any().default(() => new Map([[1, 2]]))],
  [
    'needs an async check',
    z
      .string()
      .refine(async () => true)
      .default('a'),
  ],
])('a default that %s is left to the consumer', async (_, x) => {
  expect((await write(z.object({ x }), {})).text).toBe('{}');
});

test('a key keeps its bytes', async () => {
  expect((await write(Price, {}, {}, 'key')).text).toBe('{}');
});

test.each<[string, z.ZodType, unknown, unknown]>([
  ['x', z.string().trim().toLowerCase().email(), ' A@b.co ', 'a@b.co'],
  ['x', z.string().trim().length(1), 'a ', 'a'],
  ['x', z.string().regex(/^a$/m), 'b\na', 'a'],
  ['x', z.url().max(10), ' http://a.b', 'http://a.b'],
  ['x', z.preprocess(Number, z.number()), '1', 1],
  ['x', z.number().catch(0), undefined, 1],
  ['x', z.coerce.date(), null, new Date(0)],
  ['x[].*', z.array(z.record(z.string(), z.int().catch(0))).nullable(), [{ secret: 0.5 }], [{ a: 1 }]],
])('a record that violates its schema at %s causes one warning, unless it is widened', async (path, x, bad, good) => {
  const schema = z.object({ x });
  const { text, warnings } = await write(schema, { x: bad });
  expect(text).toBe(JSON.stringify({ x: bad }));
  expect(warnings).toEqual([expect.stringContaining(`${path} in a value of orders violates`)]);
  expect((await write(schema, { x: good })).warnings).toEqual([]);
  expect((await write(schema, { x: bad }, { widen: true })).warnings).toEqual([]);
});

const isLong = (text: string): boolean => text.length > 1;
const letter = String.raw`\p{L}`;
const counted = z.object({ a: z.int().optional() });
const prefixed = z.record(z.string().regex(/^x/), z.string());

test.each<[string, z.ZodType, unknown, unknown]>([
  ['x', z.xor([z.string().refine(isLong), z.string().refine((text) => !isLong(text)), z.int()]), 'a', 1],
  ['x.a', z.intersection(counted, prefixed), { a: 1, x1: 'b' }, { x1: 'b' }],
  [
    'x.a',
    z.intersection(
      z.lazy(() => prefixed),
      counted.meta({ id: 'Counted' }),
    ),
    { a: 1 },
    {},
  ],
  ['x.a', z.intersection(counted.strict(), z.strictObject({}).meta({ id: 'Empty' })), { a: 1 }, {}],
  ['x', z.string().regex(/^..$/), '😀', 'ab'],
  ['x', z.string().regex(/^[^a]\S$/), '😀', 'bb'],
  ['x', z.string().regex(/^[ -\uffff]*$/), '😀', 'é'],
  ['x', z.string().regex(new RegExp(`^(?:${letter}|1)$`)), 'p{L}', '1'],
  ['x', z.string().includes('b', { position: 2 }), '😀b', '😀ab'],
  ['x', z.templateLiteral(['a', z.string().regex(/^..$/)]), 'a😀', 'abc'],
])(
  'a record that only zod accepts at %s causes one warning, which widening does not prevent',
  async (path, x, bad, good) => {
    const schema = z.object({ x });
    const { warnings } = await write(schema, { x: bad });
    expect(warnings).toEqual([expect.stringContaining(`${path} in a value of orders violates`)]);
    expect(warnings[0]).not.toContain('widen');
    expect((await write(schema, { x: good })).warnings).toEqual([]);
    expect(jsonFormat(schema, { widen: true }).schema).toBe(jsonFormat(schema, {}).schema);
  },
);

test('the records of a schema that JSON Schema expresses are not validated again', async () => {
  const find = vi.spyOn(ViolationFinder.prototype, 'find');
  const texts = [z.email(), z.uuid(), z.hostname(), z.iso.datetime(), z.string().startsWith('a').lowercase()];
  const patterns = [/^[a-z.]+\.\d$/, /^..$/u].map((pattern) => z.string().regex(pattern));
  for (const x of [...texts, ...patterns, tagged, counted.and(Price), prefixed])
    await write(z.object({ x: x.optional() }), {});
  expect(find).not.toHaveBeenCalled();
});

test.each<[number, number, number]>([
  [1234567.89 * 100, 0.01, 0],
  [98765432.1, 0.01, 0],
  [-98765432.1, 0.01, 0],
  [1e300, 10, 0],
  [98765432.105, 0.01, 1],
  [2 ** 52 + 1, 2, 1],
])('%d as a multiple of %d causes %d warnings', async (x, divisor, count) => {
  expect((await write(z.object({ x: z.number().multipleOf(divisor).catch(0) }), { x })).warnings).toHaveLength(count);
});

test('many types that contain each other need no exponential time', async () => {
  const Node: z.ZodType = z.lazy(() => z.discriminatedUnion('t', branches as never));
  const branches = Array.from({ length: 30 }, (_, t) =>
    z.object({ t: z.literal(t), next: Node.optional(), n: z.int().catch(0) }),
  );
  const value = branches.reduce<object>((next, _, t) => ({ t, next, n: 1 }), { t: 0, n: 'a' });
  expect((await write(Node, value)).warnings).toEqual([expect.stringContaining('next.next.n in a value')]);
});

test('the registered text is that of the release e009f1ec, unless it is widened', () => {
  const schema = z.object({ a: z.string().trim().min(1), b: z.null().catch(null), c: z.coerce.date(), currency });
  const text = (a: string, b: string, c: string, required: string) =>
    `{"$schema":"http://json-schema.org/draft-07/schema#","type":"object","properties":{"a":{"type":"string"${a}},"b":{${b}},"c":{${c}},"currency":{"type":"string","enum":["EUR","USD"]}},"required":[${required}]}`;
  expect(jsonFormat(schema, {}).schema).toBe(
    text(',"minLength":1', '"type":"null"', '"type":["string","number"]', '"a","b","c"'),
  );
  expect(jsonFormat(schema, { widen: true }).schema).toBe(text('', '', '', '"a","c"'));
});

test('a JSON Schema may be the text or the bytes of a file', () => {
  for (const jsonSchema of ['{ "type": "string" }', Buffer.from('\ufeff{ "type": "string" }')])
    expect(jsonFormat(z.string(), { jsonSchema }).schema).toBe('{"type":"string"}');
  expect(() => jsonFormat(z.string(), { jsonSchema: Promise.resolve({}) })).toThrow('await');
});
