import avro from 'avsc';
import { logicalType } from './avro-logical-types.ts';
import { AvroTime } from './avro-time.ts';
import { Decimal } from './decimal.ts';

/** Avro's own gives up above 2^53. */
const exactLong = avro.types.LongType.__with({
  fromBuffer: (bytes: Buffer) => bytes.readBigInt64LE(),
  toBuffer: (value: bigint) => Buffer.from(BigInt64Array.of(value).buffer),
  fromJSON: BigInt,
  toJSON: Number,
  isValid: (value: unknown) => typeof value === 'bigint',
  compare: (one: bigint, other: bigint) => Math.sign(Number(one - other)),
});

/** The last schema is that of the values; those before it name types that it uses. Throws an Error for one that is none. */
export function avroDecoder(schemas: readonly string[]): (value: Buffer) => unknown {
  const options = {
    registry: {},
    typeHook: (schema: string | { type?: unknown }, scope: object) => {
      if (typeof schema === 'string') return schema === 'long' ? exactLong : undefined;
      return logicalType(schema, scope) ?? (schema.type === 'long' ? exactLong : undefined);
    },
  };
  const type = schemas.map((schema) => avro.Type.forSchema(JSON.parse(schema), options as never)).at(-1)!;
  return (value) => {
    try {
      return plainData(type.fromBuffer(value));
    } catch (error) {
      throw new Error(`the value does not fit the schema: ${(error as Error).message}`);
    }
  };
}

/** As a filter takes it: objects of no class except for logical types, and whole numbers as bigints. */
export function plainData(data: unknown): unknown {
  if (typeof data === 'number') return Number.isSafeInteger(data) ? BigInt(data) : data;
  if (typeof data !== 'object' || data === null || data instanceof Uint8Array || data instanceof Date) return data;
  if (data instanceof Decimal || data instanceof AvroTime) return data;
  if (Array.isArray(data)) return data.map(plainData);
  return Object.fromEntries(Object.entries(data).map(([name, value]) => [name, plainData(value)]));
}
