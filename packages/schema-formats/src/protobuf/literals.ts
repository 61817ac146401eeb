import type { DescMessage } from '@bufbuild/protobuf';
import { fromText } from '@bufbuild/protobuf/txtpb';
import * as wkt from '@bufbuild/protobuf/wkt';
import { Type } from './descriptors.ts';

const ESCAPES: Readonly<Record<string, string>> = { '\n': 'n', '\r': 'r', '\t': 't', '"': '"', "'": "'", '\\': '\\' };

function escaped(character: string): string {
  return `\\${ESCAPES[character] ?? character.charCodeAt(0).toString(8).padStart(3, '0')}`;
}

export function quoted(text: string): string {
  return `"${text.replace(/["\\]|[^ -~\x80-\uffff]/g, escaped)}"`;
}

/** A `.proto` file spells values as Protobuf's text format does, so a wrapper type can read them and check their range. */
function read<Value>(wrapper: DescMessage, literal: string): Value {
  return (fromText(wrapper, `value: ${literal}`) as unknown as { value: Value }).value;
}

export function unquoted(literal: string): string {
  return read(wkt.StringValueSchema, literal);
}

/** Returns the `default_value` of a descriptor, in one spelling for each value. */
export function defaultValueOf(type: Type, literal: string): string {
  if (type === Type.ENUM) return literal;
  if (type === Type.STRING) return unquoted(literal);
  if (type === Type.BOOL) return String(read(wkt.BoolValueSchema, literal));
  if (type === Type.FLOAT) return shortest(read(wkt.DoubleValueSchema, literal), Math.fround);
  if (type === Type.DOUBLE) return shortest(read(wkt.DoubleValueSchema, literal), Number);
  if (type === Type.BYTES) {
    const bytes = Buffer.from(read<Uint8Array>(wkt.BytesValueSchema, literal));
    return bytes.toString('latin1').replace(/["'\\]|[^ -~]/g, escaped);
  }
  const isLong = Type[type].endsWith('64');
  if (/^[UF]/.test(Type[type])) return String(read(isLong ? wkt.UInt64ValueSchema : wkt.UInt32ValueSchema, literal));
  return String(read(isLong ? wkt.Int64ValueSchema : wkt.Int32ValueSchema, literal));
}

export function defaultLiteralOf({ type, defaultValue }: wkt.FieldDescriptorProto): string {
  if (type === Type.STRING) return quoted(defaultValue);
  return type === Type.BYTES ? `"${defaultValue}"` : defaultValue;
}

function shortest(given: number, round: (value: number) => number): string {
  const value = round(given);
  if (!Number.isFinite(value)) return String(value).toLowerCase().replace('infinity', 'inf');
  if (Object.is(value, -0)) return '-0';
  let digits = 1;
  while (round(Number(value.toPrecision(digits))) !== value) digits++;
  return String(Number(value.toPrecision(digits)));
}
