import { SeededRandom, scaled, seedFailure, testSeeds } from '@moldau/test-kit';
import { Ajv2020, type SchemaObject } from 'ajv/dist/2020.js';
import { expect, test } from 'vitest';
import { formatDriver } from '../testing/format-driver.ts';
import { RelatedChoices } from '../testing/related-choices.ts';
import { valueChecker } from './check-value.ts';
import { jsonSchemaFormat } from './json-schema-format.ts';

const { parse, differences } = formatDriver('JSON', jsonSchemaFormat);
const NAMES = ['a', 'b', 'ab', 'c'];
const STRINGS = ['', 'a', 'b', 'ab', 'abc', '😀'];
const NUMBERS = [-1, 0, 0.5, 1, 1.5, 2, 3, 4];
const VALUES = [...STRINGS, ...NUMBERS, null, true, false, [], [1], ['a', 'a'], {}, { a: 1 }, { a: 'a', b: null }];

function randomSchema(choices: RelatedChoices, path: string, depth: number, mayRecur: boolean): unknown {
  const pick = <Option>(what: string, options: readonly Option[]): Option => choices.pick(`${path} ${what}`, options);
  const inner = (name: string): unknown => randomSchema(choices, `${path}/${name}`, depth + 1, true);
  const beside = (name: string): unknown => randomSchema(choices, `${path}/${name}`, depth + 1, mayRecur);
  const maybe = (keyword: string, odds: number, value: unknown[] | ((name: string) => unknown)): object => {
    if (!choices.oneIn(`${path} has ${keyword}`, odds)) return {};
    return { [keyword]: Array.isArray(value) ? pick(keyword, value) : value(keyword) };
  };
  const bounds = (...keywords: string[]): object =>
    Object.assign({}, ...keywords.map((each) => maybe(each, 5, [1, 2, 3])));
  const rest = (name: string): unknown => pick(`${name} is open`, [true, false]) && inner(name);
  const tagged = (name: string): object => ({
    type: 'object',
    properties: {
      a: { enum: pick(`${name} tag`, [[name], [name], ['a', 'b']]) },
      [pick(`${name} field`, ['b', 'c'])]: inner(name),
    },
    required: pick(`${name} required`, [['a'], ['a'], ['a', 'b'], ['c']]),
  });
  const object = (): object => ({
    ...pick('typed', [{ type: 'object' }, { type: 'object' }, {}]),
    properties: Object.fromEntries([...pick('names', ['', 'a', 'ab', 'bc'])].map((name) => [name, inner(name)])),
    ...maybe('required', 2, [['a'], ['b'], ['a', 'b']]),
    ...maybe('additionalProperties', 3, rest),
    ...maybe('unevaluatedProperties', 12, rest),
    ...maybe('patternProperties', 4, (name) => ({ [pick('pattern', ['^a', 'b$'])]: inner(name) })),
    ...maybe('propertyNames', 8, [{ maxLength: 1 }, { pattern: '^a' }, { enum: ['a', 'b'] }]),
    ...maybe('dependentRequired', 10, [{ a: ['b'] }, { a: ['b', 'c'] }, { b: ['a'] }]),
    ...maybe('allOf', 8, (name) => [beside(name)]),
    ...bounds(pick('bound', ['minProperties', 'maxProperties'])),
  });
  const leaves = [
    () => ({
      type: pick('type', ['string', ['string', 'null']]),
      ...bounds('minLength', 'maxLength'),
      ...maybe('pattern', 4, ['^a', 'b$']),
    }),
    () => ({
      type: pick('type', ['number', 'integer']),
      ...bounds('minimum', 'maximum', 'exclusiveMinimum', 'exclusiveMaximum', 'multipleOf'),
    }),
    () => ({ enum: [...pick('count', ['1', '12', '123'])].map((name) => pick(name, VALUES)) }),
    () => pick('other', [true, false, { type: 'boolean' }, { const: 1 }, mayRecur ? { $ref: '#' } : {}]),
  ];
  const containers = [
    object,
    object,
    () => ({
      type: 'array',
      // With both keywords, ajv skips `contains` for an array that is shorter than the prefix.
      ...(choices.oneIn(`${path} tuple`, 2)
        ? { prefixItems: [...pick('length', ['1', '12'])].map(inner) }
        : maybe('contains', 4, inner)),
      ...maybe('items', 2, rest),
      ...maybe('uniqueItems', 6, [true, false]),
      ...bounds('minItems', 'maxItems'),
    }),
    () => ({ [pick('keyword', ['anyOf', 'oneOf', 'allOf'])]: [...pick('count', ['1', '12', '123'])].map(beside) }),
    () => ({ [pick('keyword', ['anyOf', 'oneOf'])]: [...pick('tags', ['a', 'ab', 'abc'])].map(tagged) }),
    () =>
      Object.fromEntries(
        pick('keywords', [['not'], ['if', 'then'], ['if', 'then', 'else']]).map((each) => [each, beside(each)]),
      ),
  ];
  return pick('shape', depth === 0 ? containers : depth < 3 ? [...leaves, ...leaves, ...containers] : leaves)();
}

/** Returns a value that often fits the schema. */
function randomValue(random: SeededRandom, schema: SchemaObject | undefined): unknown {
  const pick = <Option>(options: readonly Option[]): Option => options[random.integer(options.length)]!;
  if (!schema || random.oneIn(10)) return pick(VALUES);
  if (schema.properties) {
    const names = NAMES.filter(
      (name) => schema.required?.includes(name) || random.oneIn(name in schema.properties ? 2 : 5),
    );
    const others = [schema.additionalProperties, ...Object.values(schema.patternProperties ?? {})];
    return Object.fromEntries(
      names.map((name) => [name, randomValue(random, schema.properties[name] ?? pick(others))]),
    );
  }
  if (schema.type === 'array')
    return Array.from({ length: random.integer(4) }, (_, index) =>
      randomValue(random, schema.prefixItems?.[index] ?? schema.items),
    );
  const parts = [schema.anyOf, schema.oneOf, schema.allOf, schema.not, schema.if, schema.then, schema.else]
    .flat()
    .filter(Boolean);
  if (parts.length > 0) return randomValue(random, pick(parts));
  return pick(
    schema.enum ?? (schema.type === 'string' ? STRINGS : /number|integer/.test(schema.type) ? NUMBERS : VALUES),
  );
}

function withoutUndeclared(_key: string, schema: SchemaObject | null): unknown {
  if (schema?.oneOf) return { anyOf: schema.oneOf };
  if (!schema?.properties || Object.keys(schema.additionalProperties ?? {}).length > 0) return schema;
  return { ...schema, additionalProperties: false };
}

/** The code that ajv generates can throw while it records evaluated properties. Such a value has no verdict. */
function tolerant(validate: (value: unknown) => unknown): (value: unknown) => unknown {
  return (value) => {
    try {
      return validate(value);
    } catch (error) {
      if (String(error).includes('Cannot set properties of undefined')) return undefined;
      throw error;
    }
  };
}

/** Returns the number of the writer's values that the reader has accepted. */
function searchCounterexample(seed: number, writer: string, reader: string, isDeclaredOnly: boolean): number {
  const options = {
    strict: false,
    meta: false,
    validateSchema: false,
    allErrors: true,
    messages: false,
    code: { optimize: false },
  };
  const schemas = [JSON.parse(writer), JSON.parse(reader), !isDeclaredOnly || JSON.parse(writer, withoutUndeclared)];
  const [writes, reads, declares] = schemas.map((schema) => tolerant(new Ajv2020(options).compile(schema)));
  const random = new SeededRandom(seed);
  const values = Array.from({ length: 150 }, (_, index) => randomValue(random, schemas[index % 3 === 0 ? 1 : 0]));
  const written = values.filter((value) => writes!(value) && declares!(value));
  const rejected = written.find((value) => reads!(value) === false);
  if (rejected === undefined) return written.length;
  throw seedFailure(seed, 'counterexamples', new Error(`${reader} rejects ${JSON.stringify(rejected)} of ${writer}`));
}

const seeds = testSeeds(scaled(100, 10_000));
const pairOf = (seed: number): [string, string] =>
  RelatedChoices.pair(seed, (choices) =>
    JSON.stringify({
      $schema: 'https://json-schema.org/draft/2020-12/schema',
      ...(randomSchema(choices, '', 0, false) as object),
    }),
  );

test.for(['STRICT', 'CONSUMERS'] as const)(
  'ajv finds no counterexample to what %s accepts',
  async (policy, { annotate }) => {
    let [accepted, values] = [0, 0];
    for (const seed of seeds) {
      const pair = pairOf(seed);
      for (const [writer, found] of differences(parse(pair[0]), parse(pair[1]), policy).entries()) {
        if (found !== '') continue;
        accepted++;
        values += searchCounterexample(seed, pair[writer]!, pair[1 - writer]!, policy === 'CONSUMERS');
      }
    }
    await annotate(`${accepted} of ${2 * seeds.length} comparisons were accepted, and checked with ${values} values`);
    expect(accepted).toBeGreaterThan(seeds.length / 4);
    expect(values).toBeGreaterThan(10 * accepted);
  },
);

test('ajv accepts the same values as valueChecker', () => {
  for (const seed of seeds) {
    const [schema] = pairOf(seed);
    if (schema.includes('unevaluated')) continue;
    const parsed = JSON.parse(schema);
    const validate = tolerant(
      new Ajv2020({ strict: false, meta: false, validateSchema: false, allErrors: true }).compile(parsed),
    );
    const check = valueChecker({ schemaType: 'JSON', schema, dependencies: [] });
    const random = new SeededRandom(seed);
    const differing = Array.from({ length: 100 }, () => randomValue(random, parsed)).find(
      (value) => validate(value) === (check(JSON.stringify(value)) !== undefined),
    );
    expect(differing, schema).toBeUndefined();
  }
});

test('every policy accepts a new title, and whatever STRICT accepts', () => {
  for (const pair of testSeeds(scaled(50, 2000)).map(pairOf)) {
    const [older, newer] = [parse(pair[0]), parse(pair[1])];
    const titled = parse({ ...JSON.parse(pair[0]), title: 'A' });
    const isAccepted = differences(older, newer)[0] === '';
    for (const policy of ['STRICT', 'LENIENT', 'CONSUMERS'] as const) {
      expect(differences(older, titled, policy), `${policy} ${pair[0]}`).toEqual(['', '']);
      if (isAccepted) expect(differences(older, newer, policy)[0], `${policy} ${pair}`).toBe('');
    }
  }
});
