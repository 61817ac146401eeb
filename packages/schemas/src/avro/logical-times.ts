// Avro's dates, times and timestamps. Their exact value is in nanoseconds since 1970, or since midnight.
import { types } from 'node:util';
import type { AvroType } from '@moldau/schema-formats/avro';
import { type LogicalType, unconvertible } from './avro-values.ts';

const NANOS = { day: 86_400_000_000_000n, millis: 1_000_000n, micros: 1000n, nanos: 1n };

/** Its functions throw a RangeError for a value that the other side cannot hold. */
interface TimeValue extends Pick<LogicalType, 'meaning' | 'forms' | 'expected'> {
  fromNanos(nanos: bigint): unknown;
  toNanos(value: never): bigint;
}

const inUtc = (nanos: bigint): Temporal.ZonedDateTime => new Temporal.ZonedDateTime(nanos, 'UTC');
const nanosInUtc = (value: Temporal.PlainDate | Temporal.PlainDateTime): bigint =>
  value.toZonedDateTime('UTC').epochNanoseconds;

const instant: TimeValue = {
  meaning: 'timestamp',
  forms: ['temporal.instant', 'date'],
  expected: 'a Date or a Temporal.Instant',
  fromNanos: (nanos) => new Temporal.Instant(nanos),
  toNanos: (value: Date | Temporal.Instant) =>
    types.isDate(value) ? BigInt(value.getTime()) * NANOS.millis : value.epochNanoseconds,
};
const date: TimeValue = {
  ...instant,
  forms: instant.forms.toReversed(),
  fromNanos(nanos) {
    const value = new Date(Number(nanos / NANOS.millis));
    if (Number.isNaN(value.getTime())) throw new RangeError();
    return value;
  },
};
const plainDateTime: TimeValue = {
  meaning: 'local-timestamp',
  forms: ['temporal.plaindatetime'],
  expected: 'a Temporal.PlainDateTime',
  fromNanos: (nanos) => inUtc(nanos).toPlainDateTime(),
  toNanos: nanosInUtc,
};
const plainDate: TimeValue = {
  meaning: 'date',
  forms: ['temporal.plaindate'],
  expected: 'a Temporal.PlainDate',
  fromNanos: (nanos) => inUtc(nanos).toPlainDate(),
  toNanos: nanosInUtc,
};
const plainTime: TimeValue = {
  meaning: 'time',
  forms: ['temporal.plaintime'],
  expected: 'a Temporal.PlainTime',
  fromNanos(nanos) {
    if (nanos < 0n || nanos >= NANOS.day) throw new RangeError();
    return inUtc(nanos).toPlainTime();
  },
  toNanos: (value: Temporal.PlainTime) => inUtc(0n).withPlainTime(value).epochNanoseconds,
};

const TIMES = new Map<unknown, readonly [kind: 'int' | 'long', unit: bigint, value: TimeValue]>([
  ['date', ['int', NANOS.day, plainDate]],
  ['time-millis', ['int', NANOS.millis, plainTime]],
  ['time-micros', ['long', NANOS.micros, plainTime]],
  ['timestamp-millis', ['long', NANOS.millis, date]],
  ['timestamp-micros', ['long', NANOS.micros, instant]],
  ['timestamp-nanos', ['long', NANOS.nanos, instant]],
  ['local-timestamp-millis', ['long', NANOS.millis, plainDateTime]],
  ['local-timestamp-micros', ['long', NANOS.micros, plainDateTime]],
  ['local-timestamp-nanos', ['long', NANOS.nanos, plainDateTime]],
]);

export function timeType({ kind, attributes: { logicalType: name } }: AvroType): LogicalType<bigint> | undefined {
  const row = TIMES.get(name);
  if (row?.[0] !== kind) return undefined;
  const [, unit, { fromNanos, toNanos, ...described }] = row;
  const outOfRange = () => unconvertible(`the value is out of the range of ${name}`);
  const whole = (nanos: bigint) =>
    nanos % unit === 0n ? nanos : unconvertible(`the value is more precise than ${name}`);
  const inRange = <From, To>(convert: (value: From) => To, value: From): To => {
    try {
      return convert(value);
    } catch (error) {
      if (error instanceof RangeError) outOfRange();
      throw error;
    }
  };
  return {
    ...described,
    load: (stored: number | bigint) => BigInt(stored) * unit,
    present: (nanos) => inRange(fromNanos, whole(nanos)),
    store(value) {
      const stored = whole(inRange(toNanos, value)) / unit;
      if (kind === 'int') return Number(stored);
      return BigInt.asIntN(64, stored) === stored ? stored : outOfRange();
    },
  };
}
