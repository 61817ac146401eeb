import { jsonNumber } from '@moldau/console/worker';

/** Bounds the cost of scaling and printing a number. */
export const SCALE_MAX = 1000;

/** The exact number `unscaled * 10 ** -scale`. */
export class Decimal {
  readonly #unscaled: bigint;
  readonly #scale: number;

  constructor(unscaled: bigint, scale: number) {
    this.#unscaled = scale < 0 ? unscaled * 10n ** BigInt(-scale) : unscaled;
    this.#scale = Math.max(scale, 0);
  }

  /**
   * A double is converted through its shortest decimal form, so 0.1 in a filter means exactly 0.1. Throws an Error for
   * a text that is not a number.
   */
  static from(value: Decimal | bigint | number | string): Decimal {
    if (value instanceof Decimal) return value;
    const [, whole, fraction = '', exponent = '0'] =
      /^([+-]?\d+)(?:\.(\d+))?(?:e([+-]?\d{1,3}))?$/i.exec(String(value)) ?? [];
    if (whole === undefined) throw new Error(`"${value}" is not a decimal number`);
    return new Decimal(BigInt(whole + fraction), fraction.length - Number(exponent));
  }

  plus(other: Decimal): Decimal {
    const scale = Math.max(this.#scale, other.#scale);
    return new Decimal(this.#at(scale) + other.#at(scale), scale);
  }

  times(other: Decimal): Decimal {
    return new Decimal(this.#unscaled * other.#unscaled, this.#scale + other.#scale);
  }

  negated(): Decimal {
    return new Decimal(-this.#unscaled, this.#scale);
  }

  truncated(): bigint {
    return this.#unscaled / 10n ** BigInt(this.#scale);
  }

  /** Returns a negative number, zero or a positive number if this is less than, equal to or greater than `other`. */
  compare(other: Decimal): number {
    return Number(this.plus(other.negated()).#unscaled);
  }

  toString(): string {
    const isNegative = this.#unscaled < 0n;
    const digits = String(isNegative ? -this.#unscaled : this.#unscaled).padStart(this.#scale + 1, '0');
    const point = digits.length - this.#scale;
    return `${isNegative ? '-' : ''}${digits.slice(0, point)}${this.#scale > 0 ? '.' : ''}${digits.slice(point)}`;
  }

  toJSON(): unknown {
    return jsonNumber(this.toString());
  }

  #at(scale: number): bigint {
    return this.#unscaled * 10n ** BigInt(scale - this.#scale);
  }
}
