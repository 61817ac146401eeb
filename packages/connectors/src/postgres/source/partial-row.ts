// Standard Schema has no partial validation, and a schema may compute anything from the absence of a column. So its output
// counts only if it has not looked for an omitted column, or if it consists of the row's own values and no known transformation
// has chosen them.
import type { StandardSchema } from '@moldau/client';
import { andThen, isPromise } from '@moldau/client/internal';
import { getOrCreate } from '@moldau/core';
import { transformsRow } from './row-transforms.ts';

type Row = Record<string, unknown>;
type Result = Awaited<ReturnType<StandardSchema['~standard']['validate']>>;

const NARROWED_MAX = 100;
const REMEDY =
  'the update omits it, and the schema may depend on it; use a plain object schema and transform the row after decoding, or set REPLICA IDENTITY FULL';

/** Applies a table's schema to the rows of updates that omit large values. */
export class PartialRows {
  readonly #schema: StandardSchema;
  readonly #narrowed = new Map<string, StandardSchema | undefined>();
  /** It is found at the first use, when a lazy schema is complete. */
  #transformsRow: boolean | undefined;

  constructor(schema: StandardSchema) {
    this.#schema = schema;
  }

  /** Returns the issues of the columns that the row has, or else the row itself. */
  check(row: Row, omitted: readonly string[]): Result | Promise<Result> {
    const result = (this.#without(omitted) ?? this.#schema)['~standard'].validate(row);
    return andThen(result, (checked) => otherIssues(checked, omitted) ?? { value: row });
  }

  /** Returns the schema's output if it is independent of the omitted columns. */
  parse(row: Row, omitted: readonly string[]): Result | Promise<Result> {
    const narrowed = this.#without(omitted);
    const copy = { ...row };
    let isRead = false;
    const notice = <Value>(name: string | symbol, value: Value): Value => {
      isRead ||= omitted.includes(name as string);
      return value;
    };
    const probe = new Proxy(copy, {
      get: (_, name) => notice(name, Reflect.get(copy, name)),
      has: (_, name) => notice(name, name in copy),
      getOwnPropertyDescriptor: (_, name) => notice(name, Reflect.getOwnPropertyDescriptor(copy, name)),
      // A list of the columns reveals the absence, but a plain object schema treats each of them separately.
      ownKeys: () => (narrowed ? Reflect.ownKeys(copy) : notice(omitted[0]!, Reflect.ownKeys(copy))),
    });
    const rejection = { issues: omitted.map((name) => ({ path: [name], message: REMEDY })) };
    const finish = (result: Result): Result => {
      if (result.issues !== undefined) return otherIssues(result, omitted) ?? rejection;
      const output = result.value === probe ? copy : result.value;
      if (!isRead) return { value: output };
      this.#transformsRow ??= transformsRow(this.#schema);
      return (this.#transformsRow ? undefined : ownValues(output, row, omitted)) ?? rejection;
    };
    const fail = (error: unknown): Result => {
      if (isRead) return rejection;
      throw error;
    };
    try {
      const result = (narrowed ?? this.#schema)['~standard'].validate(probe);
      return isPromise(result) ? Promise.resolve(result).then(finish, fail) : finish(result);
    } catch (error) {
      return fail(error);
    }
  }

  #without(omitted: readonly string[]): StandardSchema | undefined {
    if (this.#narrowed.size >= NARROWED_MAX) this.#narrowed.clear();
    return getOrCreate(this.#narrowed, JSON.stringify(omitted), () => withoutFields(this.#schema, omitted));
  }
}

/** Returns undefined unless the schema is a plain object of zod, ArkType or valibot, which has no step for the whole row. */
function withoutFields(schema: StandardSchema, names: readonly string[]): StandardSchema | undefined {
  const own = Object(schema);
  if (own.omit && own.shape && !own.def?.checks?.length)
    return own.omit(Object.fromEntries(names.filter((name) => name in own.shape).map((name) => [name, true])));
  if (own.omit && own.inner?.structure && !own.inner.predicate) {
    const keys = own.props.map(({ key }: { key: string }) => key).filter((key: string) => names.includes(key));
    return own.omit(...keys); // bounded: a table has at most 1,600 columns
  }
  if (!own['~run'] || !own.entries || 'pipe' in own || 'fallback' in own) return undefined;
  const entries = Object.fromEntries(Object.entries(own.entries).filter(([name]) => !names.includes(name)));
  return { '~standard': { version: 1, validate: (value) => ({ ...own, entries })['~run']({ value }, {}) } };
}

function otherIssues({ issues = [] }: Result, omitted: readonly string[]): Result | undefined {
  const others = Array.from(issues).filter(({ path = [] }) => {
    const column = typeof path[0] === 'object' ? path[0].key : path[0];
    return !omitted.includes(String(column));
  });
  return others.length > 0 ? { issues: others } : undefined;
}

/** An undefined property stays, because a sink recognizes by it an omitted value that has another name. */
function ownValues(output: unknown, row: Row, omitted: readonly string[]): Result | undefined {
  if (typeof output !== 'object' || output === null || Object.getPrototypeOf(output) !== Object.prototype) return;
  const kept = Object.entries(output).filter(([name]) => !omitted.includes(name));
  const isOwn = kept.every(([name, value]) => value === undefined || Object.is(value, row[name]));
  return isOwn ? { value: Object.fromEntries(kept) } : undefined;
}
