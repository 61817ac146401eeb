import type { Offset } from '@moldau/core';
import { hashKey } from './key-hash.ts';

const WORDS = 4;
const SLOT_BYTES = WORDS * Int32Array.BYTES_PER_ELEMENT + Float64Array.BYTES_PER_ELEMENT;
/** The maximum load factor. Above it, linear probing becomes slow. */
const LOAD_MAX = 0.9;

/** Maps each key to its last offset. It stores only hashes, so long keys take no extra memory. */
export class OffsetMap {
  readonly #hashes: Int32Array;
  /** For each slot, the key's last offset plus one, so that 0 marks a free slot. */
  readonly #ends: Float64Array;
  readonly #secret: Buffer;
  readonly #keysMax: number;
  readonly #hash = new Int32Array(WORDS);
  #keys = 0;

  /** Sizes the map for `keysExpected`, within `bytesMax`. `secret` keys the hash, and must be random. */
  constructor(keysExpected: number, bytesMax: number, secret: Buffer) {
    this.#secret = secret;
    const slots = Math.max(Math.min(Math.ceil(keysExpected / LOAD_MAX) + 1, Math.floor(bytesMax / SLOT_BYTES)), 2);
    this.#hashes = new Int32Array(slots * WORDS);
    this.#ends = new Float64Array(slots);
    this.#keysMax = Math.max(Math.floor(slots * LOAD_MAX), 1);
  }

  /** Records a key's offset, which must be the highest so far. Returns false if the key is new and the map is full. */
  set(key: Buffer, offset: Offset): boolean {
    const slot = this.#find(key);
    if (this.#ends[slot] === 0) {
      if (this.#keys === this.#keysMax) return false;
      this.#keys++;
      this.#hashes.set(this.#hash, slot * WORDS);
    }
    this.#ends[slot] = offset + 1;
    return true;
  }

  /** Returns the key's last offset, or -1 if the key is not in the map. */
  get(key: Buffer): Offset {
    return (this.#ends[this.#find(key)]! - 1) as Offset;
  }

  /** The slot that has the key, or the free slot where it belongs. */
  #find(key: Buffer): number {
    const { length } = this.#ends;
    hashKey(key, this.#secret, this.#hash);
    let slot = (this.#hash[0]! >>> 0) % length;
    while (this.#ends[slot] !== 0 && !this.#isAt(slot * WORDS)) slot = slot + 1 === length ? 0 : slot + 1;
    return slot;
  }

  #isAt(at: number): boolean {
    const hash = this.#hash;
    const hashes = this.#hashes;
    return (
      hashes[at] === hash[0] && hashes[at + 1] === hash[1] && hashes[at + 2] === hash[2] && hashes[at + 3] === hash[3]
    );
  }
}
