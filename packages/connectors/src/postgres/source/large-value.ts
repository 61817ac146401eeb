import { constants } from 'node:buffer';

/** The most bytes of which Node makes a string. */
export const TEXT_BYTES_MAX: number = constants.MAX_STRING_LENGTH;
/** A longer value of the stream stays outside the heap until a record needs it. */
export const LARGE_BYTES: number = 1 << 20;

/** A column's value that has not become a string yet, because its column or table may not be captured. */
export class LargeValue {
  /** It is undefined if the value has more than `TEXT_BYTES_MAX` bytes. */
  readonly #bytes: Buffer | undefined;

  constructor(bytes?: Buffer) {
    this.#bytes = bytes !== undefined && bytes.length <= TEXT_BYTES_MAX ? Buffer.from(bytes) : undefined;
  }

  get fits(): boolean {
    return this.#bytes !== undefined;
  }

  text(): string | undefined {
    return this.#bytes?.toString();
  }
}

export type Value = string | LargeValue | null | undefined;

export function textOf(value: Value): string | null | undefined {
  return value instanceof LargeValue ? value.text() : value;
}

export function isTooLarge(value: Value): boolean {
  return value instanceof LargeValue && !value.fits;
}

export function tooLarge(column: string): string {
  return `The text of ${column} has more than ${TEXT_BYTES_MAX} bytes, so the record lacks it.`;
}
