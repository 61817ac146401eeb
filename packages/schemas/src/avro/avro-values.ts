// How Avro's types appear in JavaScript.
import { types } from 'node:util';
import { getOrCreate } from '@moldau/core';
import { type AvroField, type AvroType, fieldDefaults, kindOf } from './avro-type.ts';

/** A CodecError takes its issues from this error. They never quote the data. */
export class Mismatch extends Error {
  readonly issues = [{ message: this.message, path: [] as PropertyKey[] }];
}

/** Calls `work`, and adds `step` to the path of its Mismatch. */
export function at<Result>(step: PropertyKey, work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    if (error instanceof Mismatch) error.issues[0]!.path.unshift(step);
    throw error;
  }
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

function formOfType(type: AvroType): string {
  return FORMS[kindOf(type)] ?? kindOf(type);
}

function formOfValue(value: unknown): string {
  if (typeof value !== 'object') return typeof value;
  return types.isUint8Array(value) ? 'bytes' : Object.prototype.toString.call(value).slice(8, -1).toLowerCase();
}

function isAmbiguous(union: AvroType): boolean {
  return getOrCreate(ambiguous, union, () => new Set(union.types.map(formOfType)).size < union.types.length);
}

/** A value names its branch only if two branches of the union look alike in JavaScript. */
export function inUnion(union: AvroType, branch: AvroType, value: unknown): unknown {
  return value !== null && isAmbiguous(union) ? { [branch.branchName]: value } : value;
}

/** Checks a value, and returns it as avsc writes it: with its defaults, and with the branch of each union. */
export function writable(type: AvroType, given: unknown): unknown {
  const kind = kindOf(type);
  if (kind === 'union') return writableBranch(type, given);
  const value = kind === 'long' && Number.isSafeInteger(given) ? BigInt(given as number) : given;
  const form = formOfValue(value);
  if (form !== formOfType(type))
    throw new Mismatch(`expected ${kind === 'long' ? 'a bigint' : type.branchName}, but got ${form}`);
  if (kind === 'array')
    return Array.from(value as unknown[], (item, index) => at(index, () => writable(type.itemsType, item)));
  if (kind === 'map') return mapValues(value, (item) => writable(type.valuesType, item));
  if (kind === 'record')
    return mapFields(type, value, (field, item) => writable(field.type, item === undefined ? defaultOf(field) : item));
  const scalar = form === 'bytes' && !Buffer.isBuffer(value) ? Buffer.from(value as Uint8Array) : value;
  if (!type.isValid(scalar)) throw new Mismatch(`the value is not a valid ${type.branchName}`);
  return scalar;
}

function writableBranch(union: AvroType, given: unknown): unknown {
  const form = formOfValue(given);
  const isNamed = given !== null && isAmbiguous(union);
  const names = isNamed && form === 'object' ? Object.keys(given as object) : [];
  const branch = isNamed
    ? union.types.find(({ branchName }) => names.length === 1 && branchName === names[0])
    : (union.types.find((each) => formOfType(each) === form) ??
      union.types.find((each) => form === 'number' && kindOf(each) === 'long'));
  if (branch !== undefined)
    return { [branch.branchName]: writable(branch, isNamed ? Object(given)[branch.branchName] : given) };
  const expected = union.types.map(({ branchName: name }) => (isNamed && name !== 'null' ? `{ '${name}': … }` : name));
  throw new Mismatch(`expected ${expected.join(' or ')}, but got ${form}`);
}

/** Returns a new copy of the field's default. */
export function defaultOf(field: AvroField): unknown {
  const json = fieldDefaults.get(field);
  if (json === undefined) throw new Mismatch('the field is missing, and has no default');
  return fromJson(field.type, json);
}

/** The default of a union belongs to the first branch that accepts it. */
function fromJson(type: AvroType, json: unknown): unknown {
  const [kind, form] = [kindOf(type), formOfValue(json)];
  for (const branch of kind === 'union' ? type.types : [])
    try {
      return inUnion(type, branch, fromJson(branch, json));
    } catch (error) {
      if (!(error instanceof Mismatch) || branch === type.types.at(-1)) throw error;
    }
  if (kind === 'array' && Array.isArray(json)) return json.map((item) => fromJson(type.itemsType, item));
  if (kind === 'map' && form === 'object') return mapValues(json, (item) => fromJson(type.valuesType, item));
  if (kind === 'record' && form === 'object')
    return mapFields(type, json, (field, item) => (item === undefined ? defaultOf(field) : fromJson(field.type, item)));
  if (formOfType(type) === 'bytes' && typeof json === 'string') return writable(type, Buffer.from(json, 'latin1'));
  const isNumber = form === 'bigint' || ['NaN', 'Infinity', '-Infinity'].includes(json as string);
  return writable(type, isNumber && formOfType(type) === 'number' ? Number(json) : json);
}

function mapValues(map: unknown, convert: (item: unknown) => unknown): object {
  return Object.fromEntries(Object.entries(map as object).map(([key, item]) => [key, at(key, () => convert(item))]));
}

function mapFields(
  { fields }: AvroType,
  record: unknown,
  convert: (field: AvroField, item: unknown) => unknown,
): object {
  const itemOf = (name: string) =>
    name in Object.prototype && !Object.hasOwn(record as object, name) ? undefined : Object(record)[name];
  return Object.fromEntries(
    fields.map((field) => [field.name, at(field.name, () => convert(field, itemOf(field.name)))]),
  );
}
