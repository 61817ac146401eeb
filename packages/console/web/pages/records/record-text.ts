// Formats bytes for display. JSON is never parsed and serialized again, so no number loses a digit.
import type { JsonBytes } from '@moldau/operations/shapes';

const HEX_ROW_BYTES = 16;
/** Indentation stops at this depth, so that deeply nested input cannot make the text grow quadratically. */
const INDENT_MAX = 32;

const jsonTokens = /"[^"\\]*(?:\\.[^"\\]*)*"?|\{\s*\}|\[\s*\]|[{}[\],:]|\s+/gs;

export function bytesOf(value: JsonBytes): Uint8Array {
  if (value === null) return new Uint8Array();
  if (typeof value === 'string') return new TextEncoder().encode(value);
  return Uint8Array.from(atob(value.base64), (character) => character.charCodeAt(0));
}

export function base64Of(bytes: Uint8Array): JsonBytes {
  return { base64: btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')) };
}

export function hexOf(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join(' ');
}

/** Throws an Error if the text is not valid hex. */
export function fromHex(text: string): JsonBytes {
  const digits = text.replace(/\s/g, '');
  if (/[^0-9a-f]/i.test(digits) || digits.length % 2 === 1)
    throw new Error('The text is not valid hex: write two hex digits (0-9, a-f) for each byte');
  return { base64: btoa(digits.replace(/../g, (pair) => String.fromCharCode(Number.parseInt(pair, 16)))) };
}

/** Formats a hex dump: position, bytes and printable characters. */
export function hexRows(bytes: Uint8Array): string {
  return Array.from({ length: Math.ceil(bytes.length / HEX_ROW_BYTES) }, (_, index) => {
    const row = bytes.subarray(index * HEX_ROW_BYTES, (index + 1) * HEX_ROW_BYTES);
    const letters = String.fromCharCode(...row).replace(/[^ -~]/g, '.'); // bounded: one row
    return `${(index * HEX_ROW_BYTES).toString(16).padStart(6, '0')}  ${hexOf(row).padEnd(3 * HEX_ROW_BYTES)} ${letters}`;
  }).join('\n');
}

/** Whether a text is a JSON object or array or, if it was truncated, starts like one. */
export function isJson(text: string, isCut: boolean): boolean {
  if (isCut || !/^\s*[[{]/.test(text)) return isCut && /^\s*[[{]\s*["[{\d]/.test(text);
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Indents JSON by changing only its white space. */
export function indented(json: string): string {
  let depth = 0;
  const newLine = () => `\n${'  '.repeat(Math.max(0, Math.min(depth, INDENT_MAX)))}`;
  return json.replace(jsonTokens, (token) => {
    if (token === '{' || token === '[') depth++;
    if (token === '}' || token === ']') depth--;
    if (token === '{' || token === '[' || token === ',') return token + newLine();
    if (token === '}' || token === ']') return newLine() + token;
    return token === ':' ? ': ' : token.startsWith('"') ? token : token.replace(/\s/g, '');
  });
}
