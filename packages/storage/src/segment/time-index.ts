import { firstIndex } from '@moldau/core';
import { readInt64, writeInt64 } from '@moldau/records';

/** An entry of Kafka's `.timeindex` file: an int64 timestamp and an int32 relative offset. */
export const TIME_ENTRY_BYTES = 12;
const FIRST_ENTRIES = 16;

export interface TimeEntry {
  readonly timestamp: number;
  readonly relativeOffset: number;
}

/**
 * A sparse index from the largest timestamp so far to the relative last offset of the batch that has it. Timestamps and
 * offsets both increase.
 */
export class TimeIndex {
  #timestamps = new Float64Array(0);
  #relativeOffsets = new Int32Array(0);
  #count = 0;

  get count(): number {
    return this.#count;
  }

  /** The timestamp of the last entry, or -1 if the index is empty. */
  get lastTimestamp(): number {
    return this.#count === 0 ? -1 : this.#timestamps[this.#count - 1]!;
  }

  /** The relative offset of the last entry, or -1 if the index is empty. */
  get lastRelativeOffset(): number {
    return this.#count === 0 ? -1 : this.#relativeOffsets[this.#count - 1]!;
  }

  /** Adds an entry, provided that its timestamp is larger than that of the last one. */
  add(timestamp: number, relativeOffset: number): void {
    if (timestamp <= this.lastTimestamp) return;
    if (this.#count === this.#timestamps.length) this.#grow();
    this.#timestamps[this.#count] = timestamp;
    this.#relativeOffsets[this.#count] = relativeOffset;
    this.#count++;
  }

  /** The last entry below `timestamp`. Every record up to that entry's offset is older than `timestamp`. */
  before(timestamp: number): TimeEntry | undefined {
    const last = firstIndex(0, this.#count, (index) => this.#timestamps[index]! >= timestamp) - 1;
    if (last < 0) return undefined;
    return { timestamp: this.#timestamps[last]!, relativeOffset: this.#relativeOffsets[last]! };
  }

  /** Removes the entries at or above this offset. */
  truncate(relativeOffset: number): void {
    while (this.#count > 0 && this.#relativeOffsets[this.#count - 1]! >= relativeOffset) this.#count--;
  }

  encode(): Buffer {
    const bytes = Buffer.allocUnsafe(this.#count * TIME_ENTRY_BYTES);
    for (let i = 0; i < this.#count; i++) {
      writeInt64(bytes, this.#timestamps[i]!, i * TIME_ENTRY_BYTES);
      bytes.writeInt32BE(this.#relativeOffsets[i]!, i * TIME_ENTRY_BYTES + 8);
    }
    return bytes;
  }

  /** Decodes a `.timeindex` file. Returns undefined unless timestamps and offsets increase. */
  static decode(bytes: Buffer): TimeIndex | undefined {
    if (bytes.length % TIME_ENTRY_BYTES !== 0) return undefined;
    const index = new TimeIndex();
    for (let at = 0; at < bytes.length; at += TIME_ENTRY_BYTES) {
      const timestamp = readInt64(bytes, at);
      const relativeOffset = bytes.readInt32BE(at + 8);
      if (timestamp <= index.lastTimestamp || relativeOffset <= index.lastRelativeOffset) return undefined;
      index.add(timestamp, relativeOffset);
    }
    return index;
  }

  #grow(): void {
    const length = Math.max(FIRST_ENTRIES, this.#count * 2);
    const timestamps = new Float64Array(length);
    timestamps.set(this.#timestamps);
    this.#timestamps = timestamps;
    const relativeOffsets = new Int32Array(length);
    relativeOffsets.set(this.#relativeOffsets);
    this.#relativeOffsets = relativeOffsets;
  }
}
