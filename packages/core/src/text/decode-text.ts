import { isUtf8 } from 'node:buffer';

export interface DecodedText {
  /** The text without its byte order mark. */
  readonly text: string;
  readonly encoding: 'utf-8' | 'utf-16le' | 'utf-16be' | 'latin1';
  readonly hadMark: boolean;
}

const marks: readonly (readonly [DecodedText['encoding'], mark: readonly number[]])[] = [
  ['utf-8', [0xef, 0xbb, 0xbf]],
  ['utf-16le', [0xff, 0xfe]],
  ['utf-16be', [0xfe, 0xff]],
];

/**
 * Detects the encoding of external text and decodes it. Anything other than UTF-8 or UTF-16 is read as Latin-1, as Java
 * reads `.properties` files. No byte is lost, and the caller can check `encoding`.
 */
export function decodeText(bytes: Uint8Array): DecodedText {
  const [marked, mark] = marks.find(([, mark]) => mark.every((byte, index) => bytes[index] === byte)) ?? [];
  const rest = bytes.subarray(mark?.length ?? 0);
  const supposed = marked ?? withoutMark(rest);
  const encoding = supposed === 'utf-8' && !isUtf8(rest) ? 'latin1' : supposed;
  return { text: decode(rest, encoding), encoding, hadMark: mark !== undefined };
}

/**
 * Guesses the encoding without a byte order mark. Settings and JSON are mostly ASCII, so in UTF-16 most code units have
 * a NUL on the same side.
 */
function withoutMark(bytes: Uint8Array): DecodedText['encoding'] {
  const units = bytes.length >> 1;
  let first = 0;
  let second = 0;
  for (let at = 0; at < 2 * units; at += 2) {
    if (bytes[at] === 0 && bytes[at + 1] === 0) return 'utf-8'; // A NUL in either encoding, so this is not text.
    if (bytes[at] === 0) first++;
    if (bytes[at + 1] === 0) second++;
  }
  if (2 * second > units) return 'utf-16le';
  return 2 * first > units ? 'utf-16be' : 'utf-8';
}

function decode(bytes: Uint8Array, encoding: DecodedText['encoding']): string {
  if (encoding === 'latin1') return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('latin1');
  return new TextDecoder(encoding, { ignoreBOM: true }).decode(bytes);
}
