// How Avro's types appear in JavaScript.
import { types } from 'node:util';
import { getOrCreate } from '@moldau/core';
import { type AvroType, branchName, type Field, isNumber, isObject, type Json } from '@moldau/schema-formats/avro';

export type Union = Extract<AvroType, { kind: 'union' }>;

/** A CodecError takes its issues from this error. They never quote the data. */
export class Mismatch extends Error {
  readonly issues = [{ message: this.message, path: [] as PropertyKey[] }];
}

export function reject(message: string): never {
  throw new Mismatch(message);
}

/** Adds `step` to the path of a Mismatch, and returns the error. */
export function under(step: PropertyKey, error: unknown): unknown {
  if (error instanceof Mismatch) error.issues[0]!.path.unshift(step);
  return error;
}

const FORMS: Readonly<Record<string, string>> = {
  int: 'number',
  float: 'number',
  double: 'number',
  long: 'bigint',
  enum: 'string',
  fixed: 'bytes',
  record: 'object',
  map: 'object',
};
const ambiguous = new WeakMap<AvroType, boolean>();

export function formOfType(type: AvroType): string {
  return FORMS[type.kind] ?? type.kind;
}

export function formOfValue(value: unknown): string {
  if (typeof value !== 'object') return typeof value;
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'array';
  if (types.isUint8Array(value)) return 'bytes';
  const tag = Object.prototype.toString.call(value);
  return tag === '[object Object]' ? 'object' : tag.slice(8, -1).toLowerCase();
}

/** A value names its branch only if two branches of the union look alike in JavaScript. */
export function isAmbiguous(union: Union): boolean {
  return getOrCreate(ambiguous, union, () => new Set(union.branches.map(formOfType)).size < union.branches.length);
}

/** Returns a union's value with the name of its branch. Null needs none. */
export function named(branch: AvroType, value: unknown): unknown {
  return value === null ? null : { [branchName(branch)]: value };
}

/** Checks a value, but not its items or fields. Returns a long as a bigint. */
export function checked(type: AvroType, given: unknown): unknown {
  const value = type.kind === 'long' && Number.isSafeInteger(given) ? BigInt(given as number) : given;
  const form = formOfValue(value);
  if (form !== formOfType(type))
    throw new Mismatch(`expected ${type.kind === 'long' ? 'a bigint' : branchName(type)}, but got ${form}`);
  if (
    (type.kind === 'int' && ((value as number) | 0) !== value) ||
    (type.kind === 'long' && BigInt.asIntN(64, value as bigint) !== value) ||
    (type.kind === 'float' && Number.isFinite(value) && !Number.isFinite(Math.fround(value as number))) ||
    (type.kind === 'enum' && !type.symbols.has(value as string)) ||
    (type.kind === 'fixed' && (value as Uint8Array).length !== type.attributes.size)
  )
    throw new Mismatch(`the value is not a valid ${branchName(type)}`);
  return value;
}

/** Returns a new copy of the field's default, or of the value that an enclosing default gives the field. */
export function defaultOf({ type, attributes }: Field, json: Json | undefined = attributes.default): unknown {
  if (json === undefined) throw new Mismatch('the field is missing, and has no default');
  return fromJson(type, json);
}

/** The default of a union belongs to the first branch that accepts it. */
function fromJson(type: AvroType, json: Json): unknown {
  if (type.kind === 'union')
    for (const branch of type.branches)
      try {
        const value = fromJson(branch, json);
        return isAmbiguous(type) ? named(branch, value) : value;
      } catch (error) {
        if (!(error instanceof Mismatch) || branch === type.branches.at(-1)) throw error;
      }
  if (type.kind === 'array' && Array.isArray(json)) return json.map((item) => fromJson(type.element, item));
  if (type.kind === 'map' && isObject(json))
    return Object.fromEntries(Object.entries(json).map(([key, item]) => [key, fromJson(type.element, item)]));
  if (type.kind === 'record' && isObject(json))
    return Object.fromEntries([...type.fields].map(([name, field]) => [name, defaultOf(field, fieldOf(json, name))]));
  if (formOfType(type) === 'bytes' && typeof json === 'string') return checked(type, Buffer.from(json, 'latin1'));
  if (type.kind === 'long' && isNumber(json) && /^-?\d+$/.test(`${json}`)) return checked(type, BigInt(`${json}`));
  const isSpecial = formOfType(type) === 'number' && ['NaN', 'Infinity', '-Infinity'].includes(json as string);
  return checked(type, isNumber(json) || isSpecial ? Number(json) : json);
}

/** A class may provide a field by a getter, but what every object inherits is no field. */
export function fieldOf<Item>(record: Readonly<Record<string, Item>>, name: string): Item | undefined {
  return name in Object.prototype && !Object.hasOwn(record, name) ? undefined : record[name];
}
