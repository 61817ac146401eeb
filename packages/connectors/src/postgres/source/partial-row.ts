// Standard Schema has no partial validation, and gives no output beside an issue. So a schema that reads an omitted column
// also gets the row with stand-ins, which are text like every large value. What differs between its outputs depends on them.
import { isDeepStrictEqual } from 'node:util';
import type { StandardSchema } from '@moldau/client';
import { andThen, isPromise } from '@moldau/client/internal';
import { getOrCreate } from '@moldau/core';

type Row = Record<string, unknown>;
type Result = Awaited<ReturnType<StandardSchema['~standard']['validate']>>;
type Issues = NonNullable<Result['issues']>;

/** They are valid JSON, which a schema may parse. */
const STAND_INS = ['{}', '{"a":0}', '[]', '[0]'];
const NARROWED_MAX = 100;

/** Applies a table's schema to the rows of updates that omit large values. */
export class PartialRows {
  readonly #schema: StandardSchema;
  readonly #narrowed = new Map<string, StandardSchema>();

  constructor(schema: StandardSchema) {
    this.#schema = schema;
  }

  /** Returns the issues of the columns that the row has, or else the row itself. */
  check(row: Row, omitted: readonly string[]): Result | Promise<Result> {
    return andThen(this.#without(omitted)['~standard'].validate(row), (result): Result => {
      const issues = otherIssues(result, omitted);
      return issues.length > 0 ? { issues } : { value: row };
    });
  }

  /** Returns the schema's output, without anything that it has made of the omitted columns, such as a default. */
  parse(row: Row, omitted: readonly string[]): Result | Promise<Result> {
    const { '~standard': schema } = this.#without(omitted);
    const probe = { ...row };
    let isRead = false;
    const get = () => {
      isRead = true;
    };
    for (const name of omitted) Object.defineProperty(probe, name, { get, set() {}, configurable: true });
    return andThen(schema.validate(probe), (first) => {
      for (const name of omitted) delete probe[name];
      const issues = otherIssues(first, omitted);
      if (issues.length > 0) return { issues };
      if (!isRead && first.issues === undefined) return commonOutput([first], row, omitted);
      const others = STAND_INS.map((text) =>
        attempt(() => schema.validate({ ...row, ...Object.fromEntries(omitted.map((name) => [name, text])) })),
      );
      const results = others.some(isPromise) ? Promise.all(others) : (others as Result[]);
      return andThen(results, (more) => commonOutput([first, ...more], row, omitted));
    });
  }

  /** An object schema of zod can drop columns, and then needs no stand-ins. */
  #without(omitted: readonly string[]): StandardSchema {
    const zod = this.#schema as StandardSchema & { shape?: object; omit?(mask: object): StandardSchema };
    if (zod.omit === undefined || zod.shape === undefined) return zod;
    const names = omitted.filter((name) => Object.hasOwn(zod.shape!, name));
    if (names.length === 0) return zod;
    if (this.#narrowed.size >= NARROWED_MAX) this.#narrowed.clear();
    return getOrCreate(this.#narrowed, JSON.stringify(names), () => {
      try {
        return zod.omit!(Object.fromEntries(names.map((name) => [name, true])));
      } catch {
        return zod; // It has refinements.
      }
    });
  }
}

function otherIssues({ issues = [] }: Result, omitted: readonly string[]): Issues {
  return Array.from(issues).filter(({ path = [] }) => {
    const column = typeof path[0] === 'object' ? path[0].key : path[0];
    return !omitted.includes(String(column));
  });
}

/** A transformation may throw at a stand-in. */
function attempt(validate: () => Result | PromiseLike<Result>): Result | Promise<Result> {
  const rejected = (): Result => ({ issues: [] });
  try {
    const result = validate();
    return isPromise(result) ? Promise.resolve(result).catch(rejected) : result;
  } catch {
    return rejected();
  }
}

function commonOutput(results: readonly Result[], row: Row, omitted: readonly string[]): Result {
  const outputs = results.flatMap((result) => (result.issues === undefined ? [result.value as Row] : []));
  const remedy = 'make the column optional in the schema, or set REPLICA IDENTITY FULL';
  const rejection = { issues: omitted.map((name) => ({ path: [name], message: `the update omits it; ${remedy}` })) };
  if (outputs.length === 0) return rejection;
  const output = outputs[0]!;
  const agree = (partOf: (each: Row) => unknown) =>
    outputs.every((each) => isDeepStrictEqual(partOf(each), partOf(output)));
  if (typeof output !== 'object' || output === null || Array.isArray(output))
    return agree((each) => each) ? { value: output } : rejection;
  // A column of the row may differ too, as after an encryption with a random salt.
  const isKnown = (name: string) => Object.hasOwn(row, name) || agree((each) => each?.[name]);
  // By an undefined property, a sink recognizes an omitted value that has another name.
  const kept = Object.entries(output).filter(([name]) => !omitted.includes(name));
  if (kept.length === Object.keys(output).length && kept.every(([name]) => isKnown(name))) return { value: output };
  const known = Object.fromEntries(kept.map(([name, value]) => [name, isKnown(name) ? value : undefined]));
  return { value: Object.setPrototypeOf(known, Object.getPrototypeOf(output)) };
}
