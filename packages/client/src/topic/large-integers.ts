// Finds the integers of a JSON text with their digits, and what has become of them in a schema's output. Nothing here is
// recursive, because JSON.parse takes any depth. validate-exactly.ts states the limits of what is concluded from that.

/** The keys that lead to a part of a value. */
export type Path = readonly PropertyKey[];

/** The position of an array, an object or an integer in a JSON value. */
export interface Place {
  readonly parent: Place | undefined;
  readonly key: PropertyKey;
  children?: Map<string, Place>;
}

/** A number without a fraction or an exponent. */
export interface JsonInteger extends Place {
  /** The digits as they are written, after a minus sign if there is one. */
  readonly text: string;
  /** What `JSON.parse` makes of it. */
  readonly number: number;
}

/** Whether the number neither has the integer's value nor prints with its digits. */
export function isRounded(text: string): boolean {
  const digits = text.replace('-', '');
  const size = Number(digits);
  if (!Number.isFinite(size)) return true;
  if (String(size) === digits || BigInt(size) === BigInt(digits)) return false;
  // From 1e21 on, JavaScript prints an exponent in place of zeros.
  const [mantissa, exponent] = size.toExponential().split('e');
  return mantissa!.replace('.', '').padEnd(Number(exponent) + 1, '0') !== digits;
}

/** Number.MAX_SAFE_INTEGER has this many digits. */
const DIGITS_MIN = 16;
/** It passes over fractions, timestamps in microseconds and quoted ids, which are common. */
const LARGE_NUMBER = /(?<=(?:^|[\s:,[])-?)(?:\d{17}|9\d{15})/y;

/** It runs for every record, so it looks only at every 16th character. It may also be true for digits inside a string. */
export function mayHaveLargeIntegers(source: string, matches?: (digits: string, start: number) => boolean): boolean {
  for (let at = DIGITS_MIN - 1; at < source.length; at += DIGITS_MIN) {
    if (!isDigit(source, at)) continue;
    let start = at;
    while (start > 0 && isDigit(source, start - 1)) start--;
    while (at < source.length && isDigit(source, at)) at++;
    if (at - start < DIGITS_MIN) continue;
    LARGE_NUMBER.lastIndex = start;
    if (LARGE_NUMBER.test(source) && (matches?.(source.slice(start, at), start) ?? true)) return true;
  }
  return false;
}

function isDigit(source: string, at: number): boolean {
  const code = source.charCodeAt(at);
  return code >= 0x30 && code <= 0x39;
}

const KEY_BEFORE = /(?<=[{,]\s*"([^"\\]*)"\s*:\s*-?)/y;

/** Returns the name of the field whose digits begin at `start`, unless it has none or has escapes. */
export function keyBefore(source: string, start: number): string | undefined {
  KEY_BEFORE.lastIndex = start;
  return KEY_BEFORE.exec(source)?.[1];
}

const TOKEN = /\\.|"|-?\d[\d.eE+-]*/g;
const INTEGER = /^-?\d+$/;

/** The integers of a valid JSON text. */
export class JsonIntegers {
  readonly all: JsonInteger[] = [];
  readonly root: Place;
  readonly #source: string;
  /** A parent comes before its children. */
  readonly #places: Place[] = [];

  constructor(source: string) {
    this.#source = source;
    let isInString = false;
    const quoted = source.replace(TOKEN, (token) => {
      if (token === '"') isInString = !isInString;
      return !isInString && INTEGER.test(token) ? `"${token}"` : token;
    });
    const open: [place: Place, parsed: object, texts: object][] = [];
    const visit = (parent: Place | undefined, key: PropertyKey, parsed: unknown, text: unknown): void => {
      let place: Place = { parent, key };
      if (typeof parsed === 'object' && parsed !== null) open.push([place, parsed, text as object]);
      else if (typeof parsed === 'number' && typeof text === 'string') {
        const integer = { parent, key, text, number: parsed };
        this.all.push(integer);
        place = integer;
      } else if (parent !== undefined) return;
      this.#places.push(place);
      if (parent === undefined) return;
      parent.children ??= new Map();
      parent.children.set(String(key), place);
    };
    visit(undefined, '', JSON.parse(source), JSON.parse(quoted));
    for (const [place, parsed, texts] of open)
      for (const key of Array.isArray(parsed) ? parsed.keys() : Object.keys(parsed))
        visit(place, key, Reflect.get(parsed, key), Reflect.get(texts, key));
    this.root = this.#places[0]!;
  }

  /** Each integer beyond Number.MAX_SAFE_INTEGER, with its exact value. */
  largeAsBigints(): Map<JsonInteger, bigint> {
    const large = this.all.filter(({ number }) => !Number.isSafeInteger(number));
    return new Map(large.map((integer) => [integer, BigInt(integer.text)]));
  }

  /** Returns what `value`, which may have another shape than the text, has at each place. */
  partsOf(value: unknown): Map<Place, unknown> {
    const parts = new Map<Place, unknown>([[this.root, value]]);
    for (const place of this.#places) {
      const holder = place.parent && parts.get(place.parent);
      if (typeof holder === 'object' && holder !== null && Object.hasOwn(holder, place.key))
        parts.set(place, Reflect.get(holder, place.key));
    }
    return parts;
  }

  /** Returns a new value of the text, in which these integers have the given forms. */
  valueWith(forms: ReadonlyMap<JsonInteger, bigint | string>): unknown {
    const parts = this.partsOf(JSON.parse(this.#source));
    for (const [{ parent, key }, form] of forms) {
      if (parent === undefined) return form;
      Reflect.set(parts.get(parent) as object, key, form);
    }
    return parts.get(this.root);
  }
}

export function pathTo(place: Place): Path {
  const keys: PropertyKey[] = [];
  for (let step = place; step.parent !== undefined; step = step.parent) keys.push(step.key);
  return keys.reverse();
}

const PRINTED_INTEGER = /\d(?:\.\d+)?e\+\d+|[1-9]\d{15,}|Infinity/g;

/**
 * Returns the numbers in a value, which may have any shape and be circular. It also returns, as strings, the large
 * integers in its bigints, strings and keys. Signs are ignored. It adds the names of all fields to `keys`.
 */
export function integersIn(value: unknown, keys?: Set<string>): Set<number | string> {
  const found = new Set<number | string>();
  const objects = new Set<object>();
  const visit = (part: unknown): void => {
    if (typeof part === 'number') found.add(Math.abs(part));
    else if (
      typeof part === 'bigint' ||
      (typeof part === 'string' && (part.length >= DIGITS_MIN || /e\+|Inf/.test(part)))
    )
      for (const text of String(part).match(PRINTED_INTEGER) ?? []) found.add(text);
    else if (typeof part === 'object' && part !== null && !ArrayBuffer.isView(part)) objects.add(part);
  };
  visit(value);
  for (const object of objects) {
    if (Array.isArray(object) || object instanceof Map || object instanceof Set) for (const part of object) visit(part);
    else
      for (const key of Object.keys(object)) {
        keys?.add(key);
        visit(key);
        visit(Reflect.get(object, key));
      }
  }
  return found;
}
