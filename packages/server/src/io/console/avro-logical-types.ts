import { jsonNumber } from '@moldau/console/worker';
import { type AvroType, parseAvro } from '@moldau/schema-formats/avro';
import { AvroReader } from '@moldau/schemas/avro';
import { avroWriter } from '@moldau/schemas/avro-writer';
import { AvroTime, NANOS, type TimeKind } from './avro-time.ts';
import { Decimal, SCALE_MAX } from './decimal.ts';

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

const BIG_DECIMAL =
  '{"type":"record","name":"BigDecimal","fields":[{"name":"unscaled","type":"bytes"},{"name":"scale","type":"int"}]}';
const bigDecimal = parseAvro({ schemaType: 'AVRO', schema: BIG_DECIMAL, dependencies: [] }).root;
const bigDecimalReader = new AvroReader(bigDecimal, bigDecimal);
const writeBigDecimal = avroWriter(bigDecimal);

/**
 * Returns undefined if the type has no logical type, or an unknown or invalid one. The Avro specification then says to use
 * the underlying type.
 */
export function converterOf(avroType: AvroType, isExact = false): Convert | undefined {
  const { kind: type, attributes } = avroType;
  const { logicalType: name, size, precision, scale = 0 } = attributes;
  const time = timeTypeOf(avroType);
  if (time !== undefined) return (stored: bigint | number) => new AvroTime(BigInt(stored), time.unit, time.kind);
  if (name === 'decimal' && (type === 'bytes' || type === 'fixed')) {
    const isValid = typeof scale === 'number' && Number.isInteger(scale) && scale >= 0 && scale <= Number(precision);
    return isValid ? (bytes: Buffer) => decimalOf(bytes, scale) ?? bytes : undefined;
  }
  if (name === 'big-decimal' && type === 'bytes') return (bytes: Buffer) => bigDecimalOf(bytes, isExact);
  if (name === 'uuid' && type === 'fixed' && size === UUID_BYTES) return uuidOf;
  return name === 'duration' && type === 'fixed' && size === DURATION_BYTES ? durationOf : undefined;
}

export function timeTypeOf(type: AvroType): { readonly unit: bigint; readonly kind: TimeKind } | undefined {
  const [underlying, unit, kind] = times.get(type.attributes.logicalType) ?? [];
  return type.kind === underlying ? { unit: unit!, kind: kind! } : undefined;
}

/** `bytes` are a big-endian integer in two's complement. */
function decimalOf(bytes: Buffer, scale: number): Decimal | undefined {
  if (bytes.length > DECIMAL_BYTES_MAX || Math.abs(scale) > SCALE_MAX) return undefined;
  return new Decimal(BigInt.asIntN(8 * bytes.length, BigInt(`0x0${bytes.toString('hex')}`)), scale);
}

export function withScale(bigDecimalBytes: Buffer, scale: number): Buffer {
  return writeBigDecimal({ ...(bigDecimalReader.read(bigDecimalBytes) as object), scale });
}

/** In the exact notation, a negative scale is an exponent. */
function bigDecimalOf(bytes: Buffer, isExact: boolean): Decimal | Buffer {
  try {
    const { unscaled, scale } = bigDecimalReader.read(bytes) as { unscaled: Buffer; scale: number };
    const decimal = decimalOf(unscaled, scale);
    if (decimal && isExact && scale < 0) decimal.toJSON = () => jsonNumber(`${decimalOf(unscaled, 0)}e${-scale}`);
    return decimal ?? bytes;
  } catch {
    return bytes;
  }
}

function uuidOf(bytes: Buffer): string {
  return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

function durationOf(bytes: Buffer): object {
  return { months: bytes.readUInt32LE(0), days: bytes.readUInt32LE(4), milliseconds: bytes.readUInt32LE(8) };
}
