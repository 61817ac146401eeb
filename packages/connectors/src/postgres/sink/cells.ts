// Writes values in PostgreSQL's text form. The same rules apply to a column, an array's element and a composite's field.
import { isUtf8 } from 'node:buffer';
import { types } from 'node:util';
import { keepContent } from '@moldau/client/internal';
import { InvalidDataError } from '../../errors.ts';
import type { Column } from './table.ts';
import { isJson, type ValueType } from './value-types.ts';

export function cellOf(value: unknown, { name, valueType }: Column): string | null {
  try {
    return textOf(value, valueType, name);
  } catch (cause) {
    // Anything else is a mistake in `row`, or comes from a `toJSON` or a getter of the application.
    if (!(cause instanceof TypeError || cause instanceof RangeError)) throw cause;
    throw new InvalidDataError(`The value for column '${name}' is invalid: ${cause.message.split('\n')[0]}.`);
  }
}

function textOf(value: unknown, type: ValueType, column: string): string | null {
  if (value === null || value === undefined) return null;
  if (typeof value === 'function' || typeof value === 'symbol') throw new TypeError(`it has a ${typeof value}`);
  if (typeof value !== 'object') return Object.is(value, -0) ? '-0' : String(value);
  if (value instanceof Uint8Array) {
    if (type.output === 'byteaout') return `\\x${Buffer.from(value).toString('hex')}`;
    if (!isUtf8(value)) throw new InvalidDataError(`The bytes for column '${column}' are not UTF-8.`);
    return Buffer.from(value).toString();
  }
  if (value instanceof Date) {
    if (Number.isNaN(value.getTime())) throw new InvalidDataError(`The date for column '${column}' is invalid.`);
    return isJson(type) ? jsonOf(value) : value.toJSON();
  }
  if (type.element && isList(value)) return arrayOf(value, type.element, column).text;
  const own: unknown = 'toJSON' in value && typeof value.toJSON === 'function' ? value.toJSON() : value;
  if (own !== value) return textOf(own, type, column);
  if (type.element) throw new TypeError('it has an object in the place of an array');
  if (type.fields) return compositeOf(value, type.fields, column);
  return types.isBoxedPrimitive(value) ? textOf(value.valueOf(), type, column) : jsonOf(value);
}

function isList(value: unknown): value is ArrayLike<unknown> {
  return Array.isArray(value) || (types.isTypedArray(value) && !(value instanceof Uint8Array));
}

/** An inner list is a further dimension, unless the elements are JSON or a domain over an array. */
function arrayOf(
  list: ArrayLike<unknown>,
  element: NonNullable<ValueType['element']>,
  column: string,
): { text: string; dimensions: string } {
  const { type, delimiter } = element;
  const items = Array.from(list, (item) =>
    isList(item) && !isJson(type) && !type.element
      ? arrayOf(item, element, column)
      : { text: quoted(textOf(item, type, column)) ?? 'NULL', dimensions: '' },
  );
  // Before version 17, PostgreSQL accepts some irregular arrays, and moves their elements.
  const inner = items[0]?.dimensions ?? '';
  if (items.some(({ dimensions }) => dimensions !== inner)) throw new TypeError('its inner arrays differ in size');
  return { text: `{${items.map(({ text }) => text).join(delimiter)}}`, dimensions: `[${items.length}]${inner}` };
}

function compositeOf(value: object, fields: ReadonlyMap<string, ValueType>, column: string): string {
  if (Array.isArray(keepContent('', value))) throw new TypeError('it has an array in the place of a composite value');
  const given = new Map(Object.entries(value));
  for (const [name, part] of given)
    if (part !== undefined && !fields.has(name))
      throw new Error(`A type in column '${column}' has no field '${name}'. It has ${[...fields.keys()].join(', ')}.`);
  return `(${Array.from(fields, ([name, type]) => quoted(textOf(given.get(name), type, column)) ?? '')})`;
}

function quoted(text: string | null): string | null {
  return text === null ? null : `"${text.replace(/["\\]/g, '\\$&')}"`;
}

/** Rejects what JSON would replace with null. */
function jsonOf(value: object): string {
  return JSON.stringify(value, function (this: Record<string, unknown>, name: string, part: unknown) {
    if ((typeof part === 'number' && !Number.isFinite(part)) || (part === null && this[name] instanceof Date))
      throw new TypeError(`JSON cannot represent ${this[name]}`);
    return typeof part === 'bigint' ? String(part) : keepContent(name, part);
  });
}
