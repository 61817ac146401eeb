import { firstIndex } from '@moldau/core';

/** An entry of Kafka's `.index` file: the relative offset and the file position, each an int32. */
export const OFFSET_ENTRY_BYTES = 8;
const FIRST_ENTRIES = 16;

export interface OffsetEntry {
  readonly relativeOffset: number;
  readonly position: number;
}

/**
 * A sparse index from the relative last offset of a batch to its position in the segment file. A lookup scans forward
 * from the entry that it finds.
 */
export class OffsetIndex {
  /** Pairs of relative offset and position. */
  #entries = new Int32Array(0);
  #count = 0;

  get count(): number {
    return this.#count;
  }

  /** The position of the last entry, or 0 if the index is empty. */
  get lastPosition(): number {
    return this.#count === 0 ? 0 : this.#entries[this.#count * 2 - 1]!;
  }

  /** The relative offset of the last entry, or -1 if the index is empty. */
  get lastRelativeOffset(): number {
    return this.#count === 0 ? -1 : this.#entries[this.#count * 2 - 2]!;
  }

  add(relativeOffset: number, position: number): void {
    if (this.#count * 2 === this.#entries.length) {
      const grown = new Int32Array(Math.max(FIRST_ENTRIES, this.#count) * 4);
      grown.set(this.#entries);
      this.#entries = grown;
    }
    this.#entries[this.#count * 2] = relativeOffset;
    this.#entries[this.#count * 2 + 1] = position;
    this.#count++;
  }

  /** The last entry at or below the offset. Its batch contains the offset or precedes the batch that does. */
  find(relativeOffset: number): OffsetEntry | undefined {
    return this.#entryBefore(this.#countUpTo(relativeOffset));
  }

  /** The last entry whose batch starts at or before this file position. */
  findPosition(position: number): OffsetEntry | undefined {
    return this.#entryBefore(this.#countUpTo(position, 1));
  }

  /** Removes the entries at or above this offset. */
  truncate(relativeOffset: number): void {
    this.#count = this.#countUpTo(relativeOffset - 1);
  }

  encode(): Buffer {
    const bytes = Buffer.allocUnsafe(this.#count * OFFSET_ENTRY_BYTES);
    for (let i = 0; i < this.#count * 2; i++) bytes.writeInt32BE(this.#entries[i]!, i * 4);
    return bytes;
  }

  /** Decodes an `.index` file. Returns undefined unless the entries increase and lie within `segmentBytes`. */
  static decode(bytes: Buffer, segmentBytes: number): OffsetIndex | undefined {
    if (bytes.length % OFFSET_ENTRY_BYTES !== 0) return undefined;
    const index = new OffsetIndex();
    for (let at = 0; at < bytes.length; at += OFFSET_ENTRY_BYTES) {
      const relativeOffset = bytes.readInt32BE(at);
      const position = bytes.readInt32BE(at + 4);
      if (relativeOffset <= index.lastRelativeOffset || position >= segmentBytes) return undefined;
      if (position <= index.lastPosition) return undefined;
      index.add(relativeOffset, position);
    }
    return index;
  }

  #entryBefore(index: number): OffsetEntry | undefined {
    if (index === 0) return undefined;
    return { relativeOffset: this.#entries[index * 2 - 2]!, position: this.#entries[index * 2 - 1]! };
  }

  /** The number of entries whose offset (`field` 0) or position (`field` 1) is at most `value`. */
  #countUpTo(value: number, field = 0): number {
    return firstIndex(0, this.#count, (index) => this.#entries[index * 2 + field]! > value);
  }
}
