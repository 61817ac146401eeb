import avro from 'avsc';
import { AvroTime, NANOS, type TimeKind } from './avro-time.ts';
import { Decimal, SCALE_MAX } from './decimal.ts';

interface Schema {
  readonly type?: unknown;
  readonly logicalType?: unknown;
  readonly size?: unknown;
  readonly precision?: unknown;
  readonly scale?: unknown;
}

type Convert = (underlying: never) => unknown;

/** A longer decimal stays bytes, because the cost of printing it grows faster than its length. */
const DECIMAL_BYTES_MAX = 1024;
const UUID_BYTES = 16;
const DURATION_BYTES = 12;

const times = new Map<unknown, readonly [type: string, unit: bigint, kind: TimeKind]>([
  ['date', ['int', NANOS.day, 'date']],
  ['time-millis', ['int', NANOS.millis, 'time']],
  ['time-micros', ['long', NANOS.micros, 'time']],
  ...(['timestamp', 'local-timestamp'] as const).flatMap((kind) =>
    (['millis', 'micros', 'nanos'] as const).map((unit) => [`${kind}-${unit}`, ['long', NANOS[unit], kind]] as const),
  ),
]);

const bigDecimal = avro.Type.forSchema({
  type: 'record',
  name: 'BigDecimal',
  fields: [
    { name: 'unscaled', type: 'bytes' },
    { name: 'scale', type: 'int' },
  ],
});

/**
 * Returns the avsc type for a schema with a logical type. Returns undefined if the logical type is unknown or invalid,
 * in which case the Avro specification says to use the underlying type.
 */
export function logicalType(schema: Schema, options: object): avro.Type | undefined {
  const convert = converterOf(schema);
  if (convert === undefined) return undefined;
  /** Maps converted values back to their raw form, because avsc encodes a field's default value again. */
  const underlying = new WeakMap<object, unknown>();
  class Converted extends avro.types.LogicalType {
    override _fromValue(value: never): unknown {
      const converted = convert!(value);
      if (typeof converted === 'object') underlying.set(converted!, value);
      return converted;
    }

    override _toValue(converted: unknown): unknown {
      return typeof converted === 'string'
        ? Buffer.from(converted.replaceAll('-', ''), 'hex')
        : underlying.get(converted!);
    }
  }
  const { logicalType: _, ...plain } = schema;
  return new Converted(plain as never, options);
}

function converterOf({ type, logicalType: name, size, precision, scale = 0 }: Schema): Convert | undefined {
  const [timeType, unit, kind] = times.get(name) ?? [];
  if (kind !== undefined && type === timeType)
    return (stored: bigint | number) => new AvroTime(BigInt(stored), unit!, kind);
  if (name === 'decimal' && (type === 'bytes' || type === 'fixed')) {
    const isValid = typeof scale === 'number' && Number.isInteger(scale) && scale >= 0 && scale <= Number(precision);
    return isValid ? (bytes: Buffer) => decimalOf(bytes, scale) ?? bytes : undefined;
  }
  if (name === 'big-decimal' && type === 'bytes') return bigDecimalOf;
  if (name === 'uuid' && type === 'fixed' && size === UUID_BYTES) return uuidOf;
  return name === 'duration' && type === 'fixed' && size === DURATION_BYTES ? durationOf : undefined;
}

/** `bytes` are a big-endian integer in two's complement. */
function decimalOf(bytes: Buffer, scale: number): Decimal | undefined {
  if (bytes.length > DECIMAL_BYTES_MAX || Math.abs(scale) > SCALE_MAX) return undefined;
  return new Decimal(BigInt.asIntN(8 * bytes.length, BigInt(`0x0${bytes.toString('hex')}`)), scale);
}

function bigDecimalOf(bytes: Buffer): Decimal | Buffer {
  const { value } = bigDecimal.decode(bytes) as { value?: { unscaled: Buffer; scale: number } };
  return (value && decimalOf(value.unscaled, value.scale)) ?? bytes;
}

function uuidOf(bytes: Buffer): string {
  return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

function durationOf(bytes: Buffer): object {
  return { months: bytes.readUInt32LE(0), days: bytes.readUInt32LE(4), milliseconds: bytes.readUInt32LE(8) };
}
