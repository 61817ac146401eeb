import { jsonNumber } from '@moldau/console/worker';

export type TimeKind = 'date' | 'time' | 'timestamp' | 'local-timestamp';

export const NANOS = { day: 86_400_000_000_000n, second: 1_000_000_000n, millis: 1_000_000n, micros: 1000n, nanos: 1n };

const DATE_AND_TIME =
  /^(?<date>(?:\d{4}|[+-]\d{6})-\d\d-\d\d)(?:[T ](?<time>\d\d:\d\d)(?::(?<seconds>\d\d)(?:\.(?<fraction>\d{1,9}))?)?(?<zone>Z|[+-]\d\d:\d\d)?)?$/;

/** A value of one of Avro's logical types for dates and times. It keeps the stored number, and so its precision. */
export class AvroTime {
  readonly #stored: bigint;
  readonly #unit: bigint;
  readonly #kind: TimeKind;

  /** `unit` is in nanoseconds. */
  constructor(stored: bigint, unit: bigint, kind: TimeKind) {
    this.#stored = stored;
    this.#unit = unit;
    this.#kind = kind;
  }

  /** Returns undefined unless the text is a time that this unit and kind can hold exactly. Only a timestamp has a zone. */
  static parse(text: string, unit: bigint, kind: TimeKind): AvroTime | undefined {
    if (kind !== 'timestamp' && /(?:Z|[+-]\d\d:\d\d)$/.test(text)) return undefined;
    try {
      const nanos = new AvroTime(0n, unit, kind).#parse(text);
      const isWithinDay = kind !== 'time' || (nanos >= 0n && nanos < NANOS.day);
      return isWithinDay && nanos % unit === 0n ? new AvroTime(nanos / unit, unit, kind) : undefined;
    } catch {
      return undefined;
    }
  }

  get stored(): bigint {
    return this.#stored;
  }

  /** Nanoseconds since 1970, or since midnight for a time of day. */
  get nanos(): bigint {
    return this.#stored * this.#unit;
  }

  /** A number is compared with the stored number, and everything else as a time. The result is negative, zero or positive. */
  compare(other: AvroTime | Date | bigint | number | string): number {
    if (typeof other === 'bigint' || typeof other === 'number')
      return this.#stored < other ? -1 : this.#stored > other ? 1 : Number(other) * 0;
    if (typeof other === 'string') return Number(this.nanos - this.#parse(other));
    return Number(this.nanos - (other instanceof Date ? BigInt(other.getTime()) * NANOS.millis : other.nanos));
  }

  toDate(): Date {
    return new Date(Number((this.nanos - remainder(this.nanos, NANOS.millis)) / NANOS.millis));
  }

  toString(): string {
    return this.#iso() ?? String(this.#stored);
  }

  toJSON(): unknown {
    return this.#iso() ?? jsonNumber(String(this.#stored));
  }

  /** ISO 8601, with as many decimals as the unit has. Undefined for a value that is out of range. */
  #iso(): string | undefined {
    const date = this.toDate();
    const isTime = this.#kind === 'time';
    if (Number.isNaN(date.getTime()) || (isTime && (this.nanos < 0n || this.nanos >= NANOS.day))) return undefined;
    const [day, time] = date.toISOString().slice(0, -'.000Z'.length).split('T');
    if (this.#kind === 'date') return day;
    const fraction = String((NANOS.second + remainder(this.nanos, NANOS.second)) / this.#unit).slice(1);
    return isTime ? `${time}.${fraction}` : `${day}T${time}.${fraction}${this.#kind === 'timestamp' ? 'Z' : ''}`;
  }

  /** A text without a zone is in UTC. */
  #parse(text: string): bigint {
    const isTime = this.#kind === 'time';
    const groups = DATE_AND_TIME.exec(isTime ? `1970-01-01T${text}` : text)?.groups ?? {};
    const { date, time = '00:00', seconds = '00', fraction = '', zone = 'Z' } = groups;
    const ms = date === undefined ? Number.NaN : Date.parse(`${date}T${time}:${seconds}${zone}`);
    // Date.parse would read February 30 as a day in March, so check that the date is unchanged.
    if (Number.isNaN(ms) || !new Date(date!).toISOString().startsWith(date!))
      throw new Error(`"${text}" is not a date or time such as "${isTime ? '14:03:00' : '2026-03-01T14:03:00Z'}"`);
    return BigInt(ms) * NANOS.millis + BigInt(fraction.padEnd(9, '0'));
  }
}

/** Never negative, so that times before 1970 round down. */
function remainder(value: bigint, unit: bigint): bigint {
  return ((value % unit) + unit) % unit;
}
