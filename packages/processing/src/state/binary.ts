import { Buffer } from 'node:buffer';

/**
 * Bytes as a Latin-1 string. Unlike a Buffer it is immutable, works as the key of a Map, and does not keep a fetched
 * batch in memory.
 */
export type Binary = string & { readonly brand: 'Binary' };

/** A string is encoded as UTF-8. */
export function toBinary(content: string | Uint8Array): Binary {
  if (typeof content === 'string' && isAscii(content)) return content as Binary;
  return (Buffer.isBuffer(content) ? content : Buffer.from(content)).toString('latin1') as Binary;
}

export function toBuffer(binary: Binary): Buffer {
  return Buffer.from(binary, 'latin1');
}

/** Returns the bytes in the cheapest form that a producer accepts. */
export function toContent(binary: Binary): string | Buffer {
  return isAscii(binary) ? binary : toBuffer(binary);
}

function isAscii(text: string): boolean {
  return Buffer.byteLength(text) === text.length;
}
