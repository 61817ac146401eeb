import { distinctBy } from '@moldau/core';
import { RelatedChoices } from '../../../packages/schema-formats/src/testing/related-choices.ts';

interface Generated {
  readonly schema: unknown;
  /** A union may contain each key once. */
  readonly key: string;
  /** A valid default, if one is known. */
  readonly value?: unknown;
}

const PRIMITIVES = { null: null, boolean: true, int: 1, long: 2, float: 1.5, double: 2.5, bytes: 'b', string: 's' };
const LOGICAL_TYPES: Readonly<Record<string, readonly object[]>> = {
  int: [{ logicalType: 'date' }, { logicalType: 'time-millis' }],
  long: [{ logicalType: 'timestamp-millis' }, { logicalType: 'timestamp-micros' }],
  bytes: [1, 2].map((scale) => ({ logicalType: 'decimal', precision: 4 + scale, scale })),
};

/** Returns the texts of two valid schemas that differ in a few places. */
export function randomPair(seed: number): [string, string] {
  return RelatedChoices.pair(seed, (choices) => JSON.stringify(randomType(choices, 'T', []).schema));
}

/** `path` is unique in the schema, and `records` are the names of the enclosing records. */
function randomType(choices: RelatedChoices, path: string, records: readonly string[]): Generated {
  const count = choices.pick(`${path} branches`, [1, 1, 1, 2, 3]);
  const branches = Array.from({ length: count }, (_, index) => randomBranch(choices, `${path}${index}`, records));
  if (count === 1) return branches[0]!;
  // Inside a namespace, Apache Avro cannot refer to an enclosing record that has none.
  const visible = records.filter((name) => name.includes('.') === records.at(-1)!.includes('.'));
  const record = choices.pick(`${path} recursion`, [undefined, undefined, ...visible]);
  if (record !== undefined) branches.push({ schema: record, key: record });
  const kept = distinctBy(branches, ({ key }) => key);
  return { schema: kept.map(({ schema }) => schema), key: 'union', value: choices.pick(`${path} value`, kept).value };
}

function randomBranch(choices: RelatedChoices, path: string, records: readonly string[]): Generated {
  const pick = <Option>(what: string, options: readonly Option[]): Option => choices.pick(`${path} ${what}`, options);
  const leaves = ['primitive', 'primitive', 'primitive', 'enum', 'fixed'];
  const containers = ['record', 'record', 'array', 'map'];
  const type = pick('type', path.length < 3 ? containers : path.length < 7 ? [...leaves, ...containers] : leaves);
  if (type === 'primitive') {
    const [key, value] = pick('primitive', Object.entries(PRIMITIVES));
    const logical = (LOGICAL_TYPES[key] ?? []).map((attributes) => ({ type: key, ...attributes }));
    return { schema: pick('spelling', [key, { type: key }, ...logical]), key, value };
  }
  if (type === 'array' || type === 'map') {
    const { schema } = randomType(choices, `${path}e`, records);
    return {
      schema: { type, [type === 'map' ? 'values' : 'items']: schema },
      key: type,
      value: type === 'map' ? {} : [],
    };
  }
  const name = pick('name', [path, `${path}_`]);
  const namespace = pick('namespace', ['shop', 'shop.old', undefined]);
  const key = `${namespace ?? records.at(-1)?.replace(/\.?\w+$/, '') ?? ''}.${name}`.replace(/^\./, '');
  const aliases = pick('aliases', [[], [path, `${path}_`], [`shop.${path}`]]);
  const named = { type, aliases, ...pick('spelling', [{ name, namespace }, { name: key }]) };
  if (type === 'fixed') {
    const size = pick('size', [1, 2]);
    return { schema: { ...named, size }, key, value: 'x'.repeat(size) };
  }
  if (type === 'enum') {
    const symbols = [...pick('symbols', ['A', 'AB', 'BA', 'AC', 'ABC'])];
    return { schema: { ...named, symbols, default: pick('default', [undefined, 'A']) }, key, value: 'A' };
  }
  const fields = [...pick('fields', ['a', 'ab', 'ba', 'ac', 'abc'])].map((field) => {
    const { schema, value } = randomType(choices, `${path}${field}`, [...records, key]);
    const names = [field, `${field}2`];
    const name = pick(`${field} name`, names);
    const aliases = pick(`${field} aliases`, [[], names]);
    return {
      name,
      type: schema,
      // Apache Avro throws instead of giving a verdict if a field matches twice, even as its own alias.
      aliases: aliases.filter((alias) => alias !== name),
      default: pick(`${field} default`, [undefined, value]),
    };
  });
  return { schema: { ...named, fields }, key };
}
