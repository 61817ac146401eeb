import { MessageReader } from './message-reader.ts';

const SLOTS = 1024;
const NAME_BYTES_MAX = 256;
/** A direct-mapped cache: each slot keeps its latest name. */
const slots: string[] = new Array(SLOTS).fill('');

/**
 * Reads the keys of internal topics and interns their strings. Group and topic names repeat, and reusing a string saves
 * both its decoding and its hashing in later lookups.
 */
export class KeyReader extends MessageReader {
  override text(length: number): string {
    if (length > NAME_BYTES_MAX) return super.text(length);
    const { buffer } = this;
    const at = this.take(length);
    let hash = length;
    for (let i = at; i < at + length; i++) hash = (Math.imul(hash, 31) + buffer[i]!) | 0;
    const slot = hash & (SLOTS - 1);
    if (!isAsciiOf(slots[slot]!, buffer, at, length)) slots[slot] = buffer.toString('utf8', at, at + length);
    return slots[slot]!;
  }
}

function isAsciiOf(name: string, buffer: Buffer, at: number, length: number): boolean {
  if (name.length !== length) return false;
  for (let i = 0; i < length; i++) if (buffer[at + i]! >= 0x80 || name.charCodeAt(i) !== buffer[at + i]) return false;
  return true;
}
