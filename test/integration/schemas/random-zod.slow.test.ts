// Random zod schemas with transforms, defaults and fallbacks, against the built-in registry and the real command.
import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { type Codec, json } from '@moldau/client';
import { schemaRegistry } from '@moldau/schemas';
import { scaled, seedFailure, testSeeds } from '@moldau/test-kit';
import { Ajv, type ErrorObject } from 'ajv';
import { afterAll, expect, test } from 'vitest';
import { moldau } from '../../kit/programs/moldau.ts';
import { scratchDirectory, startRegistry } from './command-registries.ts';
import { compile, fieldsAlong, type RandomSchema, randomPair, randomSchema, randomValues } from './random-zod.ts';

const registry = await startRegistry();
afterAll(() => registry[Symbol.asyncDispose]());
const schemas = schemaRegistry({ url: registry.url });
const ajv = new Ajv({ strict: false, validateFormats: false, allErrors: true });
const seedsOf = (count: number) => [...new Set(testSeeds(scaled(count, 50 * count)))];

/** Returns the records of the values that the codec accepts, and its warnings up to each. */
async function recordsOf(codec: Codec, topic: string, values: readonly unknown[]) {
  const [records, warnings]: [{ bytes: Buffer; warnings: string[] }[], string[]] = [[], []];
  const context = { topic, part: 'value' as const, headers: [], warn: (text: string) => warnings.push(text) };
  for (const value of values)
    try {
      records.push({ bytes: Buffer.from(await codec.encode(value, context)), warnings: [...warnings] });
    } catch (error) {
      if (!Object(error).issues) throw error;
    }
  return records;
}

function keysOf({ instancePath, params }: ErrorObject): string[] {
  return [...instancePath.split('/').slice(1), params.missingProperty ?? []].flat();
}

/** Validates each union by the branch of its tag, so that the other branch adds no errors. */
function validatorOf(text: string) {
  const byTag = (_key: string, node: { oneOf?: object[] } | null) => {
    const { oneOf, ...rest } = node ?? {};
    const branches = oneOf?.map((branch, t) => ({
      anyOf: [{ not: { properties: { t: { const: t } }, required: ['t'] } }, branch],
    }));
    return branches ? { ...rest, type: 'object', required: ['t'], allOf: branches } : node;
  };
  return { isValid: ajv.compile(JSON.parse(text)), locate: ajv.compile(JSON.parse(text, byTag)) };
}

async function checkRecords(
  seed: number,
  mode: 'special' | 'plain' | 'widened',
): Promise<[all: number, violating: number]> {
  const [schema, topic] = [randomSchema(seed, mode === 'plain'), `${mode}-${seed}`];
  const codec = schemas.json(compile(schema), { widen: mode === 'widened' });
  const records = await recordsOf(codec, topic, randomValues(schema, seed, 100));
  if (records.length === 0) return [0, 0];
  const served = await registry.send<{ schema: string }>('GET', `/schemas/ids/${records[0]!.bytes.readInt32BE(1)}`);
  const { isValid, locate } = validatorOf(served.schema);
  let violating = 0;
  for (const { bytes, warnings } of records) {
    const value = JSON.parse(bytes.subarray(5).toString());
    const what = `${JSON.stringify(value)} under ${schema.code}: ${warnings}`;
    if (!isValid(value)) {
      violating++;
      locate(value);
      const errors = locate.errors!.filter(({ keyword }) => keyword !== 'anyOf' && keyword !== 'not');
      // A union reports the wrong type for each of its other branches, so only the innermost errors count.
      const paths = errors.map((error) => fieldsAlong(schema, keysOf(error)).map(({ path }) => path));
      for (const own of paths.filter((path) => !paths.some((other) => other.slice(0, -1).includes(path.at(-1)!)))) {
        // Without its tag, a union has no fields.
        const names = own.at(-1)!.endsWith('.t') ? own.slice(-2) : own.slice(-1);
        expect(
          warnings.some((text) => names.some((name) => text.startsWith(`${name} in a value`))),
          `${names} of ${what}`,
        ).toBe(true);
      }
    }
    if (violating === 0 || mode === 'plain') expect(warnings, what).toEqual([]);
  }
  return [records.length, violating];
}

test.each(['special', 'plain', 'widened'] as const)(
  'each record of a %s schema satisfies the registered one, or a warning has named the field',
  async (mode) => {
    const totals = { schemas: 0, records: 0, violating: 0 };
    for (const seed of seedsOf(100)) {
      const [records, violating] = await checkRecords(seed, mode).catch((error) => {
        throw seedFailure(seed, 'random-zod', error);
      });
      totals.schemas++;
      totals.records += records;
      totals.violating += violating;
    }
    console.log(mode, totals);
    expect(totals.records).toBeGreaterThan(20 * totals.schemas);
    expect(totals.violating > 0).toBe(mode === 'special');
  },
);

/** Returns the keys of the innermost places in which two outputs differ. */
function differences(older: unknown, newer: unknown): PropertyKey[][] {
  if (isDeepStrictEqual(older, newer)) return [];
  const [before, after] = [Object(older), Object(newer)];
  const keys =
    before === older && after === newer && before.constructor === after.constructor
      ? Object.keys({ ...before, ...after })
      : [];
  if (keys.length === 0) return [[]];
  return keys.flatMap((key) => differences(before[key], after[key]).map((rest) => [key, ...rest]));
}

/** Returns the places where an old record fails or changes. `json()` writes it as the release e009f1ec did. */
async function harmOf(seed: number, older: RandomSchema, newer: RandomSchema): Promise<PropertyKey[][]> {
  const [before, after] = [older, newer].map((schema) => schemas.json(compile(schema))) as [Codec, Codec];
  const [values, context] = [
    randomValues(older, seed, 60),
    { topic: `pair-${seed}`, part: 'value' as const, headers: [] },
  ];
  const written = [before, json(compile(older))].map((codec) => recordsOf(codec, context.topic, values));
  return (await Promise.all(written)).flat().flatMap(({ bytes }) => {
    const meaning = before.decode(bytes, context);
    try {
      return differences(meaning, after.decode(bytes, context));
    } catch (error) {
      return (error as { issues: { path: PropertyKey[] }[] }).issues.map(({ path }) => path);
    }
  });
}

function runOn(command: string, pairs: ReadonlyMap<number, RandomSchema[]>, side: number) {
  const directory = scratchDirectory();
  symlinkSync(join(import.meta.dirname, '../../../node_modules'), join(directory, 'node_modules'));
  const topics = Array.from(
    pairs,
    ([seed, pair]) => `topic('pair-${seed}', { value: schemas.json(${pair[side]!.code}) })`,
  );
  writeFileSync(
    join(directory, 'topics.mjs'),
    `import { topic } from '@moldau/client';
    import { schemaRegistry } from '@moldau/schemas';
    import { z } from 'zod';
    const schemas = schemaRegistry({ url: '${registry.url}' });
    export default [${topics}];`,
  );
  return moldau(['schemas', command, '--json', join(directory, 'topics.mjs')]);
}

/** The list of all fields counts only for what the older schema alone had, because it would otherwise excuse everything. */
function noticeFor(keys: PropertyKey[], [older, newer]: RandomSchema[], subject: string, unchecked: string[]) {
  const isNamed = ({ path }: { path: string }) =>
    unchecked.some((line) => line.startsWith(`${path} of ${subject}, which has`));
  if (fieldsAlong(newer!, keys).some(isNamed)) return 'named';
  if (fieldsAlong(newer!, keys).some(({ node }) => node?.isSpecial)) return undefined;
  const listed = unchecked
    .find((line) => line.includes(`older schemas of ${subject} `))
    ?.split(' had at ')[1]
    ?.split(', ');
  const isListed = fieldsAlong(older!, keys).some(
    ({ path, node }) => node?.isSpecial && listed?.some((leaf) => leaf.startsWith(path)),
  );
  return isListed ? 'listed' : undefined;
}

test('check fails or names the field whenever an old record fails or changes its meaning', async () => {
  const pairs = new Map(seedsOf(300).map((seed) => [seed, randomPair(seed)]));
  expect(await runOn('push', pairs, 0)).toMatchObject({ code: 0 });
  const { code, stdout } = await runOn('check', pairs, 1);
  const report: { schemas: { subject: string; breaks: unknown[] }[]; unchecked: string[] } = JSON.parse(stdout);
  const totals = { harmless: 0, failed: 0, named: 0, listed: 0 };
  for (const [seed, pair] of pairs) {
    const subject = `pair-${seed}-value`;
    if (report.schemas.find((each) => each.subject === subject)!.breaks.length > 0) {
      totals.failed++;
      continue;
    }
    const harm = new Map((await harmOf(seed, pair[0]!, pair[1]!)).map((keys) => [keys.join('.'), keys]));
    const notices = Array.from(harm.values(), (keys) => noticeFor(keys, pair, subject, report.unchecked));
    if (notices.includes(undefined)) {
      const what = `check is silent on ${[...harm.keys()][notices.indexOf(undefined)]}: ${pair.map((each) => each.code).join(' became ')}`;
      throw seedFailure(seed, 'random-zod', new Error(what));
    }
    totals[notices.includes('listed') ? 'listed' : (notices[0] ?? 'harmless')]++;
  }
  console.log(totals);
  expect(code).toBe(1);
});
