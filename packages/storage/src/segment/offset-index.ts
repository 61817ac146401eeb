/** Entry as Kafka's `.index` holds it: offset relative to the segment, position in its file, int32 each. */
export const OFFSET_ENTRY_BYTES = 8;
const FIRST_ENTRIES = 16;

export interface OffsetEntry {
  readonly relativeOffset: number;
  readonly position: number;
}

/**
 * Where some batches of a segment stand: the last offset of the batch, relative to the segment, and its position.
 * Sparse; a search begins at the entry found and walks on from there.
 */
export class OffsetIndex {
  /** Offset and position in turn. */
  #entries = new Int32Array(0);
  #count = 0;

  get count(): number {
    return this.#count;
  }

  /** Position of the last entry; 0 without any. */
  get lastPosition(): number {
    return this.#count === 0 ? 0 : this.#entries[this.#count * 2 - 1]!;
  }

  /** -1 without any. */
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

  /** The last entry up to the offset. Its batch stands at or before the one that holds the offset. */
  find(relativeOffset: number): OffsetEntry | undefined {
    return this.#entryBefore(this.#countUpTo(relativeOffset));
  }

  /** The last entry whose batch begins at this position of the file or before. */
  findPosition(position: number): OffsetEntry | undefined {
    return this.#entryBefore(this.#countUpTo(position, 1));
  }

  /** Forgets the batches that end at this offset or later. */
  truncate(relativeOffset: number): void {
    this.#count = this.#countUpTo(relativeOffset - 1);
  }

  encode(): Buffer {
    const bytes = Buffer.allocUnsafe(this.#count * OFFSET_ENTRY_BYTES);
    for (let i = 0; i < this.#count * 2; i++) bytes.writeInt32BE(this.#entries[i]!, i * 4);
    return bytes;
  }

  /** Undefined unless offsets and positions rise and stay within a segment of `segmentBytes`. */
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

  /** Number of entries with an offset up to this one; with `field` 1 with a position. */
  #countUpTo(value: number, field = 0): number {
    let low = 0;
    let high = this.#count;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#entries[middle * 2 + field]! <= value) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
