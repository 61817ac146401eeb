import type { Offset, Yield } from '@moldau/core';
import type { RecordKey } from '@moldau/records';
import { hashKey, secretWords } from './key-hash.ts';

const WORD_BYTES = Int32Array.BYTES_PER_ELEMENT;
const HASH_WORDS = 4;
/** An entry has the hash of a key, and the key's last offset as a distance from the first offset in the map. */
const ENTRY_WORDS = HASH_WORDS + 1;
const DISTANCE_MAX = 2 ** 32 - 1;
/** The memory for each key that the map can hold: 20 bytes for its entry, 5 for the index, and the rest for `#replaced`. */
const KEY_BYTES = 80 / 3;
const KEYS_MAX = 2 ** 30;
/** The load factor of the index in a full map. A smaller index grows when it is half full. */
const LOAD_MAX = 0.8;
const GROWTH = 4;
const QUEUE_KEYS = 64;
/** While the index grows, the map yields after it has cleared this many slots, or inserted this many keys. */
const SLICE_SLOTS = 32 * 1024;
const SLICE_KEYS = 4096;

/**
 * Maps each key to its last offset. It stores only hashes, so long keys take no extra memory.
 *
 * The entries and the index grow in place as far as the keys require, so a map with few keys stays in the CPU's cache.
 * Allocating them at their largest size would start a full garbage collection.
 */
export class OffsetMap {
  /** The offset from which on nothing was recorded: its key was new and had no room, or it was too far from the first. */
  fullAt: Offset | undefined;
  /** The first offset whose key was already in the map. */
  firstRepeatAt: Offset | undefined;
  /** The entries, in the order in which their keys first appeared. */
  readonly #entries: Int32Array<ArrayBuffer>;
  /**
   * A hash table with linear probing. A slot has 0 if it is free, or else the number of an entry, counted from 1. Its
   * bits above `#numberMask` repeat bits of the hash, so that a search seldom reads the entry of another key.
   */
  readonly #index: Int32Array<ArrayBuffer>;
  readonly #slotsMax: number;
  readonly #numberMask: number;
  /** A bit for each offset from `#first` on, as far as the memory allows. It is set if the key has a later offset. */
  readonly #replaced: Uint8Array;
  readonly #secret: Int32Array;
  /** The hashes and offsets of the keys that were added since the last `flush`. */
  readonly #hashes = new Int32Array(QUEUE_KEYS * HASH_WORDS);
  readonly #offsets = new Float64Array(QUEUE_KEYS);
  #queued = 0;
  /** Receives the words that `flush` loads in advance, so that the compiler cannot remove those loads. */
  readonly #loaded = new Int32Array(QUEUE_KEYS);
  readonly #keysMax: number;
  #keys = 0;
  /** The number of slots of `#index` that are in use. */
  #slots = 1;
  #first = 0;
  #last = -1;

  /** Sizes the map for a range with this many offsets, within `bytesMax`. `secret` keys the hash, and must be random. */
  constructor(offsets: number, bytesMax: number, secret: Buffer) {
    this.#secret = secretWords(secret);
    this.#keysMax = Math.max(Math.min(offsets, Math.floor(bytesMax / KEY_BYTES), KEYS_MAX), 1);
    this.#entries = growingWords(this.#keysMax * ENTRY_WORDS);
    this.#slotsMax = Math.ceil(this.#keysMax / LOAD_MAX);
    this.#index = growingWords(this.#slotsMax);
    this.#numberMask = -1 >>> Math.clz32(this.#keysMax);
    const spareBytes = Math.max(Math.floor(bytesMax) - this.#tableBytes, 0);
    this.#replaced = new Uint8Array(Math.min(Math.ceil(Math.min(offsets, DISTANCE_MAX) / 8), spareBytes));
  }

  /** The memory that the map takes when it is full. */
  get bytes(): number {
    return this.#tableBytes + this.#replaced.byteLength;
  }

  get #tableBytes(): number {
    return this.#entries.buffer.maxByteLength + this.#index.buffer.maxByteLength;
  }

  /** Whether `add` may be called this many times without a call to `grow`. */
  isReadyFor(keys: number): boolean {
    return 2 * (this.#keys + this.#queued + keys) <= this.#slots || this.#slots === this.#slotsMax;
  }

  /** Rebuilds the index with room for this many more keys. The map must not be used until that has finished. */
  async grow(keys: number, pause: Yield): Promise<void> {
    this.flush();
    const index = this.#index;
    const slots = Math.min(Math.max(GROWTH * this.#slots, 2 * (this.#keys + keys)), this.#slotsMax);
    index.buffer.resize(slots * WORD_BYTES);
    this.#entries.buffer.resize(Math.min(slots, this.#keysMax) * ENTRY_WORDS * WORD_BYTES);
    for (let from = 0; from < slots; from += SLICE_SLOTS) {
      if (from > 0) await pause();
      index.fill(0, from, Math.min(from + SLICE_SLOTS, slots));
    }
    this.#slots = slots;
    for (let from = 0; from < this.#keys; from += SLICE_KEYS) {
      if (from > 0) await pause();
      this.#reinsert(from, Math.min(from + SLICE_KEYS, this.#keys));
    }
  }

  /** Records a key's offset, which must be the highest so far. It takes effect at the next `flush` at the latest. */
  add(key: RecordKey, offset: Offset): void {
    hashKey(key, this.#secret, this.#hashes, this.#queued * HASH_WORDS);
    this.#offsets[this.#queued++] = offset;
    if (this.#queued === QUEUE_KEYS) this.flush();
  }

  /** Enters the queued keys. Call it after the last `add`, before any lookup. */
  flush(): void {
    const count = this.#queued;
    this.#queued = 0;
    // A search misses the CPU's cache twice. These loops load what the searches will need. They do not branch on
    // what they load, so the CPU waits for many misses at once.
    const loaded = this.#loaded;
    for (let i = 0; i < count; i++) loaded[i] = this.#index[this.#homeOf(this.#hashes[i * HASH_WORDS]!)]!;
    for (let i = 0; i < count; i++) {
      const at = Math.max((loaded[i]! & this.#numberMask) - 1, 0) * ENTRY_WORDS;
      loaded[i] = this.#entries[at]! ^ this.#entries[at + HASH_WORDS]!;
    }
    for (let i = 0; i < count && this.fullAt === undefined; i++) this.#set(i * HASH_WORDS, this.#offsets[i] as Offset);
  }

  /** Returns the key's last offset, or -1 if the key is not in the map. */
  get(key: RecordKey): Offset {
    hashKey(key, this.#secret, this.#hashes, 0);
    const at = this.#entryAt(this.#find(0));
    return (at < 0 ? -1 : this.#first + (this.#entries[at + HASH_WORDS]! >>> 0)) as Offset;
  }

  /**
   * Whether the key has a later offset than this one. If the offset lies between the first and the last in the map, it
   * must have been added with this key. The key then usually need not be hashed again.
   */
  isReplaced(key: RecordKey, offset: Offset): boolean {
    return this.#hasBit(offset) ? this.#bitOf(offset) : this.get(key) > offset;
  }

  /** Whether each offset from `from` to `last` is known to have been added, and then replaced by a later one. */
  areAllReplaced(from: Offset, last: Offset): boolean {
    if (!this.#hasBit(from) || !this.#hasBit(last)) return false;
    for (let offset: number = from; offset <= last; offset++) if (!this.#bitOf(offset)) return false;
    return true;
  }

  #set(hashAt: number, offset: Offset): void {
    if (this.#keys === 0) this.#first = offset;
    const entries = this.#entries;
    const slot = this.#find(hashAt);
    let at = this.#entryAt(slot);
    if (at >= 0) this.firstRepeatAt ??= offset;
    if (offset - this.#first > DISTANCE_MAX || (at < 0 && this.#keys === this.#keysMax)) {
      this.fullAt = offset;
      return;
    }
    if (at >= 0) {
      const distance = entries[at + HASH_WORDS]!;
      if (distance >>> 3 < this.#replaced.length) this.#replaced[distance >>> 3]! |= 1 << (distance & 7);
    } else {
      at = this.#keys++ * ENTRY_WORDS;
      for (let word = 0; word < HASH_WORDS; word++) entries[at + word] = this.#hashes[hashAt + word]!;
      this.#index[slot] = (this.#hashes[hashAt + 1]! & ~this.#numberMask) | this.#keys;
    }
    entries[at + HASH_WORDS] = offset - this.#first;
    this.#last = offset;
  }

  #hasBit(offset: number): boolean {
    return offset >= this.#first && offset <= this.#last && offset - this.#first < 8 * this.#replaced.length;
  }

  #bitOf(offset: number): boolean {
    const distance = offset - this.#first;
    return (this.#replaced[distance >>> 3]! & (1 << (distance & 7))) !== 0;
  }

  /** The position of the slot's entry, which is negative if the slot is free. */
  #entryAt(slot: number): number {
    return ((this.#index[slot]! & this.#numberMask) - 1) * ENTRY_WORDS;
  }

  /** The slot that has the hash at this position of `#hashes`, or the free slot where it belongs. */
  #find(hashAt: number): number {
    const tag = this.#hashes[hashAt + 1]!;
    for (let slot = this.#homeOf(this.#hashes[hashAt]!); ; slot = this.#after(slot)) {
      const found = this.#index[slot]!;
      if (found === 0) return slot;
      if (((found ^ tag) & ~this.#numberMask) === 0 && this.#isAt(hashAt, this.#entryAt(slot))) return slot;
    }
  }

  #isAt(hashAt: number, at: number): boolean {
    for (let word = 0; word < HASH_WORDS; word++)
      if (this.#entries[at + word] !== this.#hashes[hashAt + word]) return false;
    return true;
  }

  #reinsert(from: number, upTo: number): void {
    for (let entry = from; entry < upTo; entry++) {
      let slot = this.#homeOf(this.#entries[entry * ENTRY_WORDS]!);
      while (this.#index[slot] !== 0) slot = this.#after(slot);
      this.#index[slot] = (this.#entries[entry * ENTRY_WORDS + 1]! & ~this.#numberMask) | (entry + 1);
    }
  }

  #homeOf(word: number): number {
    return (word & 0x7fffffff) % this.#slots;
  }

  #after(slot: number): number {
    return slot + 1 === this.#slots ? 0 : slot + 1;
  }
}

/** An array of one word, whose length follows its buffer up to this many. */
function growingWords(wordsMax: number): Int32Array<ArrayBuffer> {
  return new Int32Array(new ArrayBuffer(WORD_BYTES, { maxByteLength: wordsMax * WORD_BYTES }));
}
