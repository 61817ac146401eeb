// Avro's decimals. An application sees them as strings, which every decimal library and database takes without loss.
import type { AvroType } from '@moldau/schema-formats/avro';
import { AvroInput, AvroOutput } from './avro-binary.ts';
import { type LogicalType, unconvertible } from './avro-values.ts';

/** The number `unscaled * 10 ** -scale`. */
type Decimal = readonly [unscaled: bigint, scale: number];

/** It also limits the scale, because the cost of scaling and printing a number grows faster than its length. */
const DIGITS_MAX = 1000;
/** That many digits need less, even in a fixed that is padded generously. */
const BYTES_MAX = 1024;

const DESCRIBED = { meaning: 'decimal', forms: ['string'], expected: "a string such as '12.30'" } as const;

/** Its bytes contain the unscaled number as Avro's bytes, and then the scale as an int. */
const bigDecimal: LogicalType<Decimal> = {
  ...DESCRIBED,
  load(bytes: Buffer) {
    const input = new AvroInput(bytes);
    const decimal = fromBytes(input.bytes(), input.int());
    input.end();
    return decimal;
  },
  present: (decimal) => printed(decimal, Math.max(decimal[1], 0)),
  store(text: string) {
    const [unscaled, scale] = parsed(text);
    const output = new AvroOutput();
    output.bytes(toBytes(unscaled));
    output.int(scale);
    return output.take();
  },
};

export function decimalType({ kind, attributes }: AvroType): LogicalType<Decimal> | undefined {
  const { logicalType: name, precision, scale = 0 } = attributes;
  if (name === 'big-decimal' && kind === 'bytes') return bigDecimal;
  if (name !== 'decimal' || (kind !== 'bytes' && kind !== 'fixed')) return undefined;
  const size = kind === 'fixed' ? (attributes.size as number) : undefined;
  const precisionMax = size === undefined ? Number.POSITIVE_INFINITY : (8 * size - 1) * Math.log10(2);
  if (!isInRange(precision, 1, precisionMax) || !isInRange(scale, 0, precision)) return undefined;
  const digitsMax = Math.min(precision, DIGITS_MAX);
  const bound = 10n ** BigInt(digitsMax);
  return {
    ...DESCRIBED,
    load: (bytes: Buffer) => fromBytes(bytes, scale),
    present: (decimal) => printed(decimal, scale),
    store(text: string) {
      const unscaled = atScale(parsed(text), scale);
      return -bound < unscaled && unscaled < bound ? toBytes(unscaled, size) : tooLong(digitsMax);
    },
  };
}

function isInRange(value: unknown, min: number, max: number): value is number {
  return Number.isInteger(value) && (value as number) >= min && (value as number) <= max;
}

function tooLong(digits = DIGITS_MAX): never {
  return unconvertible(`the value has more than ${digits} digits`);
}

/** Returns the unscaled number for another scale. */
function atScale([unscaled, from]: Decimal, to: number): bigint {
  if (to > DIGITS_MAX) tooLong();
  const factor = 10n ** BigInt(Math.abs(to - from));
  if (to >= from) return unscaled * factor;
  if (unscaled % factor !== 0n) unconvertible(`the value is more precise than a decimal of scale ${to}`);
  return unscaled / factor;
}

function parsed(text: string): Decimal {
  const [, sign, whole, fraction = ''] =
    /^(-?)(\d+)(?:\.(\d+))?$/.exec(text) ?? unconvertible(`expected ${DESCRIBED.expected}`);
  if ((whole === '0' ? 0 : whole!.length) + fraction.length > DIGITS_MAX) tooLong();
  return [BigInt(`${sign}${whole}${fraction}`), fraction.length];
}

function printed(decimal: Decimal, scale: number): string {
  const unscaled = atScale(decimal, scale);
  const digits = String(unscaled < 0n ? -unscaled : unscaled).padStart(scale + 1, '0');
  const text = scale === 0 ? digits : `${digits.slice(0, -scale)}.${digits.slice(-scale)}`;
  return unscaled < 0n ? `-${text}` : text;
}

/** The bytes are a big-endian integer in two's complement. */
function fromBytes(bytes: Buffer, scale: number): Decimal {
  if (bytes.length > BYTES_MAX || Math.abs(scale) > DIGITS_MAX) tooLong();
  return [BigInt.asIntN(8 * bytes.length, BigInt(`0x0${bytes.toString('hex')}`)), scale];
}

/** Without a size it uses as few bytes as possible, as Java does, so that equal keys have equal bytes. */
function toBytes(unscaled: bigint, size?: number): Buffer {
  const length = size ?? Math.floor((unscaled < 0n ? ~unscaled : unscaled).toString(2).length / 8) + 1;
  const digits = BigInt.asUintN(8 * length, unscaled).toString(16);
  return Buffer.from(digits.padStart(2 * length, '0'), 'hex');
}
