import avro from 'avsc';
import { logicalType } from './avro-logical-types.ts';
import { AvroTime } from './avro-time.ts';
import { Decimal } from './decimal.ts';

/** The default long type of avsc fails above 2^53. */
const exactLong = avro.types.LongType.__with({
  fromBuffer: (bytes: Buffer) => bytes.readBigInt64LE(),
  toBuffer: (value: bigint) => Buffer.from(BigInt64Array.of(value).buffer),
  fromJSON: BigInt,
  toJSON: Number,
  isValid: (value: unknown) => typeof value === 'bigint',
  compare: (one: bigint, other: bigint) => Math.sign(Number(one - other)),
});

/** With `logicalTypes` decimals, times and the like are converted. Otherwise they keep their underlying types. */
export type AvroDecoder = (value: Buffer, logicalTypes: boolean) => unknown;

/**
 * The last schema describes the values, and the earlier ones define types that it references. Throws for an invalid
 * schema.
 */
export function avroDecoder(schemas: readonly string[]): AvroDecoder {
  const underlying = typeOf(schemas, false);
  let logical: avro.Type | undefined;
  return (value, logicalTypes) => {
    try {
      if (logicalTypes) logical ??= typeOf(schemas, true);
      return plainData((logicalTypes ? logical! : underlying).fromBuffer(value));
    } catch (error) {
      throw new Error(`the value does not fit the schema: ${(error as Error).message}`);
    }
  };
}

function typeOf(schemas: readonly string[], logicalTypes: boolean): avro.Type {
  const options = {
    registry: {},
    typeHook: (schema: string | { type?: unknown }, scope: object) => {
      if (typeof schema === 'string') return schema === 'long' ? exactLong : undefined;
      return (
        (logicalTypes ? logicalType(schema, scope) : undefined) ?? (schema.type === 'long' ? exactLong : undefined)
      );
    },
  };
  // Decoding needs no defaults, and avsc rejects some valid ones.
  const withoutDefaults = (name: string, value: unknown) => (name === 'default' ? undefined : value);
  return schemas.map((schema) => avro.Type.forSchema(JSON.parse(schema, withoutDefaults), options as never)).at(-1)!;
}

/** Converts data for a filter: integers become bigints, and records become plain objects. Logical types are kept. */
export function plainData(data: unknown): unknown {
  if (typeof data === 'number') return Number.isSafeInteger(data) ? BigInt(data) : data;
  if (typeof data !== 'object' || data === null || data instanceof Uint8Array || data instanceof Date) return data;
  if (data instanceof Decimal || data instanceof AvroTime) return data;
  if (Array.isArray(data)) return data.map(plainData);
  return Object.fromEntries(Object.entries(data).map(([name, value]) => [name, plainData(value)]));
}
