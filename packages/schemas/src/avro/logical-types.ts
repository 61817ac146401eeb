// The JavaScript values of a codec with `logicalTypes`. A conversion is exact, or it throws.
import { getOrCreate } from '@moldau/core';
import type { AvroType } from '@moldau/schema-formats/avro';
import { type Conversions, type LogicalType, reject, unconvertible } from './avro-values.ts';
import { decimalType } from './logical-decimals.ts';
import { timeType } from './logical-times.ts';

const UUID_BYTES = 16;

const uuid: LogicalType<Buffer> = {
  meaning: 'uuid',
  forms: ['string'],
  expected: 'a UUID as a string',
  load: (bytes: Buffer) => bytes,
  present: (bytes) => bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-'),
  store: (text: string) =>
    /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i.test(text)
      ? Buffer.from(text.replaceAll('-', ''), 'hex')
      : unconvertible(`expected ${uuid.expected}`),
};

const known = new WeakMap<AvroType, LogicalType | undefined>();

/** Avro's specification says to use the underlying type if a logical type is unknown or invalid. */
export function logicalTypeOf(type: AvroType): LogicalType | undefined {
  const { logicalType, size } = type.attributes;
  if (logicalType === 'uuid' && type.kind === 'fixed' && size === UUID_BYTES) return uuid;
  return logicalType === undefined ? undefined : getOrCreate(known, type, () => timeType(type) ?? decimalType(type));
}

export const logicalConversions: Conversions = {
  formOf: (type) => logicalTypeOf(type)?.forms[0],
  converterOf(writer, reader) {
    const [written, wanted] = [logicalTypeOf(writer), logicalTypeOf(reader)];
    const [from, to] = [writer, reader].map(({ kind, attributes }) => attributes.logicalType ?? kind);
    const mismatch = () => reject(`the writer's ${from} cannot be read as ${to}`);
    // A promotion to these types would round a time, or take a decimal's bytes for text.
    if (wanted === undefined)
      return written && ['float', 'double', 'string'].includes(reader.kind) ? mismatch : undefined;
    // A writer that names no logical type is taken to mean the reader's.
    const isPlain = writer.attributes.logicalType === undefined && writer.kind !== 'string';
    const source = isPlain ? wanted : written;
    return source?.meaning === wanted.meaning ? (stored) => wanted.present(source.load(stored)) : mismatch;
  },
};
