import { checkSize, invalid, SCHEMA_DEPTH_MAX } from './shapes.ts';

/** A number whose digits a double would change, such as the largest `long`. */
export class ExactNumber {
  readonly #text: string;

  constructor(text: string) {
    this.#text = text;
  }

  toString(): string {
    return this.#text;
  }
}

export type JsonNumber = number | ExactNumber;
export type Json = null | boolean | string | JsonNumber | Json[] | JsonObject;
export type JsonObject = { readonly [key: string]: Json };

export interface JsonDocument {
  readonly json: Json;
  /** The text without whitespace and without needless escapes. */
  readonly compact: string;
}

export function isNumber(json: unknown): json is JsonNumber {
  return typeof json === 'number' || json instanceof ExactNumber;
}

export function isObject(json: unknown): json is JsonObject {
  return typeof json === 'object' && json !== null && !Array.isArray(json) && !isNumber(json);
}

export function isStrings(json: unknown): json is string[] {
  return Array.isArray(json) && json.every((item) => typeof item === 'string');
}

const TOKENS = /"[^"\\]*(?:\\.[^"\\]*)*"|\d[\d.eE+-]*|[[\]{}]|\s+/g;

/** Parses a schema, or the reference of the given name, within the limits on size and depth. */
export function parseDocument(text: string, reference?: string): JsonDocument {
  const what = reference === undefined ? 'the schema' : `the reference ${shown(reference)}`;
  checkSize(what, text);
  let json: Json;
  try {
    json = JSON.parse(text);
  } catch (error) {
    invalid(`${what} is not valid JSON: ${(error as Error).message.replaceAll(/\p{Cc}+/gu, ' ')}`);
  }
  let [depth, hasLostDigits] = [0, false];
  const compact = text.replaceAll(TOKENS, (token) => {
    if (token[0] === '"') return token.includes('\\') ? JSON.stringify(JSON.parse(token)) : token;
    if (token === '{' || token === '[') depth++;
    else if (token === '}' || token === ']') depth--;
    else if (token.trim() === '') return '';
    else hasLostDigits ||= !fitsDouble(token);
    return depth > SCHEMA_DEPTH_MAX ? invalid(`${what} is more than ${SCHEMA_DEPTH_MAX} levels deep`) : token;
  });
  return { json: hasLostDigits ? parseExactly(text) : json, compact };
}

/** Like `JSON.parse`, but no number loses digits. */
export function parseExactly(text: string): Json {
  return JSON.parse(text, keepDigits);
}

function keepDigits(_key: string, value: unknown, context?: { source: string }): unknown {
  return typeof value === 'number' && !fitsDouble(context!.source) ? new ExactNumber(context!.source) : value;
}

function fitsDouble(text: string): boolean {
  return decimalOf(text).digits === decimalOf(Number(text)).digits;
}

/** The number is `sign` × 0.`digits` × 10 ^ `exponent`. */
function decimalOf(number: JsonNumber | string): { sign: number; digits: string; exponent: number } {
  const [, minus, whole = '', fraction = '', power = 0] = /^(-)?(\d*)\.?(\d*)(?:e(.+))?/i.exec(String(number))!;
  const match = /[1-9](?:\d*[1-9])?/.exec(whole + fraction);
  if (match === null) return { sign: 0, digits: '', exponent: 0 };
  return { sign: minus ? -1 : 1, digits: match[0], exponent: whole.length - match.index + Number(power) };
}

export function isInteger(json: unknown): json is JsonNumber {
  if (!(json instanceof ExactNumber)) return Number.isInteger(json);
  const { digits, exponent } = decimalOf(json);
  return digits.length <= exponent;
}

/** The result has the sign of `left - right`. */
export function compareNumbers(left: JsonNumber, right: JsonNumber): number {
  if (typeof left === 'number' && typeof right === 'number') return left - right;
  const [a, b] = [decimalOf(left), decimalOf(right)];
  const byDigits = Number(a.digits > b.digits) - Number(a.digits < b.digits);
  return a.sign - b.sign || a.sign * (a.exponent - b.exponent || byDigits);
}

/** Divides the decimal forms, so that 0.07 is a multiple of 0.01. */
export function isExactMultiple(value: JsonNumber, step: JsonNumber): boolean {
  const [a, b] = [decimalOf(value), decimalOf(step)];
  const shift = a.exponent - a.digits.length - (b.exponent - b.digits.length);
  if (a.sign === 0 || b.sign === 0 || shift < 0) return a.sign === 0;
  // The step has fewer than four factors of 2 or 5 for each digit, so more zeros change nothing.
  return BigInt(a.digits + '0'.repeat(Math.min(shift, 4 * b.digits.length))) % BigInt(b.digits) === 0n;
}

/** Returns JSON text with sorted keys. */
export function sortedText(json: Json, spell = spellNumber): string {
  if (isNumber(json)) return spell(json);
  if (Array.isArray(json)) return `[${json.map((item) => sortedText(item, spell))}]`;
  if (!isObject(json)) return JSON.stringify(json);
  const keys = Object.keys(json).sort();
  return `{${keys.map((key) => `${JSON.stringify(key)}:${sortedText(json[key]!, spell)}`)}}`;
}

function spellNumber(number: JsonNumber): string {
  return Object.is(number, -0) ? '-0.0' : String(number);
}

/** Equal values have equal keys, however their numbers are spelled. */
export function keyOf(json: Json): string {
  return sortedText(json, (number) => Object.values(decimalOf(number)).join('/'));
}

/** Returns a short form of a value for a message. */
export function shown(json: Json | undefined): string {
  const text = json === undefined ? 'none' : sortedText(json);
  return text.length > 100 ? `${text.slice(0, 100).toWellFormed()}…` : text;
}

export const PROTO_MESSAGE = 'the name "__proto__" is not allowed, because it would replace a prototype in JavaScript';

export function rejectProtoKeys({ compact }: JsonDocument): void {
  if (/[{,]"__proto__":/.test(compact)) invalid(PROTO_MESSAGE);
}
