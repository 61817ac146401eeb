// Finds the integers of a JSON text that are beyond Number.MAX_SAFE_INTEGER, with their digits.

/** The keys that lead to a part of a value. */
export type Path = readonly PropertyKey[];

/** An integer of a JSON text, as it is written there. */
export class JsonInteger {
  /** The digits, after a minus sign if there is one. */
  readonly text: string;
  /** What `JSON.parse` makes of it. */
  readonly number: number;
  path: Path = [];

  constructor(text: string) {
    this.text = text;
    this.number = Number(text);
  }

  get digits(): string {
    return this.text.replace('-', '');
  }

  /** Whether JavaScript prints the number with other digits. From 1e21 on, it prints an exponent in place of zeros. */
  get isRounded(): boolean {
    const [mantissa, exponent] = Math.abs(this.number).toExponential().split('e');
    return mantissa!.replace('.', '').padEnd(Number(exponent) + 1, '0') !== this.digits;
  }
}

/** Number.MAX_SAFE_INTEGER has this many digits. */
const DIGITS_MIN = 16;
/** It passes over fractions, timestamps in microseconds and quoted ids, which are common. */
const LARGE_NUMBER = /(?<=(?:^|[\s:,[])-?)(?:\d{17}|9\d{15})/y;
const INTEGER = /^(-?\d+)(?:\.0+)?$/;

/** It runs for every record, so it looks only at every 16th character. It may also be true for digits inside a string. */
export function mayHaveLargeIntegers(source: string): boolean {
  for (let at = DIGITS_MIN - 1; at < source.length; at += DIGITS_MIN) {
    if (!isDigit(source, at)) continue;
    let start = at;
    while (start > 0 && isDigit(source, start - 1)) start--;
    while (at < source.length && isDigit(source, at)) at++;
    if (at - start < DIGITS_MIN) continue;
    LARGE_NUMBER.lastIndex = start;
    if (LARGE_NUMBER.test(source)) return true;
  }
  return false;
}

function isDigit(source: string, at: number): boolean {
  const code = source.charCodeAt(at);
  return code >= 0x30 && code <= 0x39;
}

/** `source` must be valid JSON. A number with a fraction or an exponent is a floating-point number, and is left out. */
export function findLargeIntegers(source: string): JsonInteger[] {
  const marked: unknown = JSON.parse(source, (_key, value: unknown, context?: { readonly source?: string }) => {
    if (typeof value !== 'number' || Math.abs(value) <= Number.MAX_SAFE_INTEGER) return value;
    const text = INTEGER.exec(context?.source ?? '')?.[1];
    return text === undefined ? value : new JsonInteger(text);
  });
  const found: JsonInteger[] = [];
  const path: PropertyKey[] = [];
  const visit = (part: unknown): void => {
    if (part instanceof JsonInteger) {
      part.path = [...path];
      found.push(part);
    } else if (typeof part === 'object' && part !== null)
      for (const [key, child] of Array.isArray(part) ? part.entries() : Object.entries(part)) {
        path.push(key);
        visit(child);
        path.pop();
      }
  };
  visit(marked);
  return found;
}

/** The large integers that occur anywhere in a value. Signs are ignored. */
export interface IntegersInValue {
  readonly numbers: ReadonlySet<number>;
  /** How often each occurs in bigints, strings and keys. */
  readonly texts: ReadonlyMap<string, number>;
}

const PRINTED_INTEGER = /\d(?:\.\d+)?e\+\d+|\d{16,}/g;

/** Searches a schema's output, which may have any shape, and may be circular. */
export function integersIn(value: unknown): IntegersInValue {
  const [numbers, texts] = [new Set<number>(), new Map<string, number>()];
  const objects = new Set<object>([[value]]);
  for (const object of objects) {
    const isCollection = Array.isArray(object) || object instanceof Map || object instanceof Set;
    for (const part of isCollection ? object : Object.entries(object).flat()) {
      if (typeof part === 'number') numbers.add(Math.abs(part));
      else if (typeof part === 'string' || typeof part === 'bigint')
        for (const text of String(part).match(PRINTED_INTEGER) ?? []) texts.set(text, (texts.get(text) ?? 0) + 1);
      else if (typeof part === 'object' && part !== null && !(part instanceof Uint8Array)) objects.add(part);
    }
  }
  return { numbers, texts };
}
