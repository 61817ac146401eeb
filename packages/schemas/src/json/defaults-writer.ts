import { isDeepStrictEqual } from 'node:util';
import { type DecodeContext, type EncodeContext, type JsonOptions, json } from '@moldau/client';
import { isPromise } from '@moldau/client/internal';
import { getOrCreate } from '@moldau/core';
import { constructsByPath, wrappedBy, type ZodSchema } from './zod-constructs.ts';

const { rawJSON } = JSON as unknown as { rawJSON(text: string): unknown };
/** Without `warn`, trying a default causes no warning. */
const SILENT: EncodeContext & DecodeContext = { topic: '', part: 'value', headers: [] };

/** Adds the defaults of omitted fields to a record, so that it keeps its meaning when a default changes. */
export class DefaultsWriter {
  readonly #root: ZodSchema;
  readonly #options: JsonOptions;
  readonly #withDefaults = new Map<ZodSchema, boolean>();
  /** The last primitive default of each field, and its JSON text. */
  readonly #known = new Map<ZodSchema, { readonly value: unknown; readonly text: string | undefined }>();

  constructor(root: ZodSchema, options: JsonOptions) {
    this.#root = root;
    this.#options = options;
  }

  /** `source` is a JSON text that the schema accepts. */
  complete(source: string): string {
    const value = parseExactly(source);
    return this.#fill(this.#root, value) ? JSON.stringify(value) : source;
  }

  /** Returns whether it added a field. It skips plain unions and intersections, where another branch could see that field. */
  #fill(schema: ZodSchema | null | undefined, given: unknown): boolean {
    if (!schema || typeof given !== 'object' || !this.#hasDefaults(schema)) return false;
    if (Object.isFrozen(given)) return false; // It is null or a raw number.
    const value = given as Record<string, unknown>;
    const {
      type,
      shape = {},
      catchall,
      valueType,
      mode,
      items,
      element,
      rest,
      options,
      discriminator,
    } = schema._zod.def;
    if (discriminator !== undefined) {
      const matching = options!.filter(({ _zod }) => _zod.propValues?.[discriminator]?.has(value[discriminator]));
      return matching.length === 1 && this.#fill(matching[0], value);
    }
    if (!(Array.isArray(value) ? type === 'array' || type === 'tuple' : type === 'object' || type === 'record'))
      return this.#fill(wrappedBy(schema), value);
    let hasAdded = false;
    for (const name in shape) {
      const text = Object.hasOwn(value, name) ? undefined : this.#defaultOf(shape[name]!);
      if (text !== undefined) [value[name], hasAdded] = [parseExactly(text), true];
    }
    const others = element ?? rest ?? catchall ?? (mode === 'loose' ? undefined : valueType);
    for (const name in value) {
      const part = Object.hasOwn(shape, name) ? shape[name] : (items?.[Number(name)] ?? others);
      if (this.#fill(part, value[name])) hasAdded = true;
    }
    return hasAdded;
  }

  #hasDefaults(schema: ZodSchema): boolean {
    return getOrCreate(this.#withDefaults, schema, () =>
      constructsByPath(schema)
        .values()
        .some((own) => own.has('default')),
    );
  }

  #defaultOf(field: ZodSchema): string | undefined {
    let owner: ZodSchema | undefined = field;
    while (owner && owner._zod.def.type !== 'default' && owner._zod.def.type !== 'prefault') owner = wrappedBy(owner);
    if (owner === undefined) return undefined;
    const value = owner._zod.def.defaultValue;
    const known = this.#known.get(field);
    if (known && Object.is(known.value, value)) return known.text;
    const text = this.#faithfulText(field, owner, value);
    if (Object(value) !== value) this.#known.set(field, { value, text });
    return text;
  }

  /** zod neither checks nor transforms a default, but it does both to a written value. That must make no difference. */
  #faithfulText(field: ZodSchema, owner: ZodSchema, value: unknown): string | undefined {
    try {
      const codec = json(owner, this.#options);
      const text = synchronous(codec.encode(value, SILENT)) as string;
      if (field !== owner) synchronous(json(field, this.#options).encode(value, SILENT));
      if (owner._zod.def.type === 'prefault') return text;
      return isDeepStrictEqual(synchronous(codec.decode(Buffer.from(text), SILENT)), value) ? text : undefined;
    } catch {
      return undefined;
    }
  }
}

function synchronous(result: unknown): unknown {
  if (!isPromise(result)) return result;
  result.then(undefined, () => {});
  throw new Error('the schema is async');
}

/** Keeps the digits of large integers. */
function parseExactly(source: string): unknown {
  if (!/\d{16}/.test(source)) return JSON.parse(source);
  return JSON.parse(source, (_key, value, context?: { source?: string }) =>
    Math.abs(typeof value === 'number' ? value : 0) > Number.MAX_SAFE_INTEGER ? rawJSON(context!.source!) : value,
  );
}
