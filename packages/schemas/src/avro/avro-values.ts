// How Avro's types appear in JavaScript.
import { types } from 'node:util';
import { TOO_DEEP } from '@moldau/core';
import {
  type AvroType,
  branchName,
  type Field,
  isFloatText,
  isNumber,
  isObject,
  type Json,
} from '@moldau/schema-formats/avro';

export type Union = Extract<AvroType, { kind: 'union' }>;

/** What a reader makes of scalars with a logical type. Each function returns undefined for values that stay as they are. */
export interface Conversions {
  /** How the converted values look, in the terms of `formOfValue`. */
  formOf(type: AvroType): string | undefined;
  /** The function gets the underlying value, after any promotion to the reader's type. */
  converterOf(writer: AvroType, reader: AvroType): ((stored: never) => unknown) | undefined;
}

export const NO_CONVERSIONS: Conversions = { formOf: () => undefined, converterOf: () => undefined };

/** A logical type of the codec. A reader presents the `Exact` value that the writer's type loads, whatever its unit or scale. */
export interface LogicalType<Exact = unknown> {
  /** Types of the same meaning can read each other. */
  readonly meaning: string;
  /** The forms that a producer may pass. A consumer receives the first. */
  readonly forms: readonly string[];
  /** Describes these forms in an error. */
  readonly expected: string;
  load(stored: never): Exact;
  present(exact: Exact): unknown;
  /** Returns the underlying value for a value of one of the forms. */
  store(value: never): unknown;
}

/** A CodecError takes its issues from this error. They never quote the data. */
export class Mismatch extends Error {
  readonly issues = [{ message: this.message, path: [] as PropertyKey[] }];
}

export function reject(message: string): never {
  throw new Mismatch(message);
}

/** A value that its logical type cannot convert exactly. A union then tries no other branch, because that would hide the loss. */
export class Unconvertible extends Mismatch {}

export function unconvertible(message: string): never {
  throw new Unconvertible(message);
}

/** It has no path, because that would be as long as the value is deep. */
export class TooDeep extends Unconvertible {
  constructor() {
    super(TOO_DEEP);
  }
}

/** Adds `step` to the path of a Mismatch, and returns the error. */
export function under(step: PropertyKey, error: unknown): unknown {
  if (error instanceof Mismatch && !(error instanceof TooDeep)) error.issues[0]!.path.unshift(step);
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
export function isAmbiguous({ branches }: Union, conversions: Conversions): boolean {
  return new Set(branches.map((branch) => conversions.formOf(branch) ?? formOfType(branch))).size < branches.length;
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
export function defaultOf(
  { type, attributes }: Field,
  conversions: Conversions,
  json: Json | undefined = attributes.default,
): unknown {
  if (json === undefined) throw new Mismatch('the field is missing, and has no default');
  return fromJson(type, json, conversions);
}

/** The default of a union belongs to the first branch that accepts it. That of a logical type is its underlying value. */
function fromJson(type: AvroType, json: Json, conversions: Conversions): unknown {
  if (type.kind === 'union')
    for (const branch of type.branches)
      try {
        const value = fromJson(branch, json, conversions);
        return value !== null && isAmbiguous(type, conversions) ? named(branch, value) : value;
      } catch (error) {
        if (!(error instanceof Mismatch) || error instanceof Unconvertible || branch === type.branches.at(-1))
          throw error;
      }
  if (type.kind === 'array' && Array.isArray(json))
    return json.map((item) => fromJson(type.element, item, conversions));
  if (type.kind === 'map' && isObject(json))
    return Object.fromEntries(
      Object.entries(json).map(([key, item]) => [key, fromJson(type.element, item, conversions)]),
    );
  if (type.kind === 'record' && isObject(json))
    return Object.fromEntries(
      [...type.fields].map(([name, field]) => [name, defaultOf(field, conversions, fieldOf(json, name))]),
    );
  const value = checked(type, scalarFromJson(type, json));
  return conversions.converterOf(type, type)?.(value as never) ?? value;
}

function scalarFromJson(type: AvroType, json: Json): unknown {
  if (formOfType(type) === 'bytes' && typeof json === 'string') return Buffer.from(json, 'latin1');
  if (type.kind === 'long' && isNumber(json) && /^-?\d+$/.test(`${json}`)) return BigInt(`${json}`);
  const isFloat = type.kind === 'float' || type.kind === 'double';
  return isNumber(json) || (isFloat && isFloatText(json)) ? Number(json) : json;
}

/** A class may provide a field by a getter, but what every object inherits is no field. */
export function fieldOf<Item>(record: Readonly<Record<string, Item>>, name: string): Item | undefined {
  return name in Object.prototype && !Object.hasOwn(record, name) ? undefined : record[name];
}
