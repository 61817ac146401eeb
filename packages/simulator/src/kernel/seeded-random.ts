import type { Random, Uuid } from '@moldau/core';

/**
 * A reproducible random number generator. A fork depends only on the seed and its own name, not on how much its parent
 * has drawn, so adding a draw in one place does not change the other streams.
 */
export class SeededRandom implements Random {
  readonly #name: string;
  // State of sfc32 (Chris Doty-Humphrey, PractRand), four words of 32 bits.
  #a: number;
  #b: number;
  #c: number;
  #counter = 1;

  constructor(seed: number | string) {
    this.#name = String(seed);
    this.#a = hash(this.#name, 0x9e3779b9);
    this.#b = hash(this.#name, 0x243f6a88);
    this.#c = hash(this.#name, 0xb7e15162);
    for (let i = 0; i < 12; i++) this.#word();
  }

  fork(name: string): SeededRandom {
    return new SeededRandom(`${this.#name}/${name}`);
  }

  next(): number {
    return ((this.#word() >>> 5) * 67108864 + (this.#word() >>> 6)) / 9007199254740992;
  }

  integer(bound: number): number {
    return Math.floor(this.next() * bound);
  }

  bytes(length: number): Buffer {
    return Buffer.from(Array.from({ length }, () => this.integer(256)));
  }

  uuid(): Uuid {
    const bytes = Buffer.allocUnsafe(16);
    for (let at = 0; at < 16; at += 4) bytes.writeInt32LE(this.#word(), at);
    return bytes.toString('base64url') as Uuid;
  }

  /** Returns true with this probability. */
  chance(probability: number): boolean {
    return this.next() < probability;
  }

  /** Uniform in [low, high). */
  between(low: number, high: number): number {
    return low + this.next() * (high - low);
  }

  /** Returns a value that is usually near `low` and rarely near `high`, like real latencies. */
  skewed(low: number, high: number): number {
    const draw = this.next();
    return low + draw * draw * draw * draw * (high - low);
  }

  pick<Item>(items: readonly Item[]): Item {
    if (items.length === 0) throw new RangeError('nothing to pick from');
    return items[this.integer(items.length)] as Item;
  }

  shuffle<Item>(items: readonly Item[]): Item[] {
    const shuffled = [...items];
    for (let i = shuffled.length - 1; i > 0; i--) {
      const other = this.integer(i + 1);
      [shuffled[i], shuffled[other]] = [shuffled[other] as Item, shuffled[i] as Item];
    }
    return shuffled;
  }

  #word(): number {
    const result = (this.#a + this.#b + this.#counter) | 0;
    this.#counter = (this.#counter + 1) | 0;
    this.#a = this.#b ^ (this.#b >>> 9);
    this.#b = (this.#c + (this.#c << 3)) | 0;
    this.#c = (((this.#c << 21) | (this.#c >>> 11)) + result) | 0;
    return result;
  }
}

/** A 32-bit hash that differs widely for similar names. */
function hash(text: string, salt: number): number {
  let state = salt | 0;
  for (let i = 0; i < text.length; i++) {
    state = Math.imul(state ^ text.charCodeAt(i), 0x5bd1e995);
    state ^= state >>> 13;
  }
  state = Math.imul(state ^ (state >>> 16), 0x85ebca6b);
  return state ^ (state >>> 15);
}
