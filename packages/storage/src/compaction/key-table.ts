import type { Offset } from '@moldau/core';
import { hashKey } from './key-hash.ts';

const WORDS = 4;
const SLOT_BYTES = WORDS * Int32Array.BYTES_PER_ELEMENT + Float64Array.BYTES_PER_ELEMENT;
/** A fuller table searches for long. */
const LOAD_MAX = 0.9;

/** The last offset of each key in a part of a log. Keys are known by their hash, so that long ones take no more room. */
export class KeyTable {
  readonly #hashes: Int32Array;
  /** One more than the offset; 0: the slot is free. */
  readonly #ends: Float64Array;
  readonly #secret: Buffer;
  readonly #keysMax: number;
  readonly #hash = new Int32Array(WORDS);
  #keys = 0;

  /** Room for as many keys as will come, if that stays within `bytesMax`. `secret` keys the hash, and must be random. */
  constructor(keysExpected: number, bytesMax: number, secret: Buffer) {
    this.#secret = secret;
    const slots = Math.max(Math.min(Math.ceil(keysExpected / LOAD_MAX) + 1, Math.floor(bytesMax / SLOT_BYTES)), 2);
    this.#hashes = new Int32Array(slots * WORDS);
    this.#ends = new Float64Array(slots);
    this.#keysMax = Math.max(Math.floor(slots * LOAD_MAX), 1);
  }

  /** Offsets rise from call to call. False: the key is new and there is no room. */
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

  /** -1: it did not come. */
  get(key: Buffer): Offset {
    return (this.#ends[this.#find(key)]! - 1) as Offset;
  }

  /** The slot of the key, or the free one where it belongs. */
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
