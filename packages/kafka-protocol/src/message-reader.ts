import { MoldauError, type Uuid } from '@moldau/core';
import { ByteReader } from '@moldau/records';
import { internedUuid } from './interned-uuid.ts';

/** The maximum number of tagged fields in a struct. Kafka's own messages have at most a dozen. */
const TAGS_MAX = 64;
/**
 * The maximum number of array items in one message. Two bytes on the wire can decode to a 50-byte object, so the frame
 * size alone limits neither the memory nor the time that a hostile message takes. This keeps the time under 50 ms.
 */
const ITEMS_MAX = 100_000;
/**
 * This many numbers in an array count as one item toward ITEMS_MAX, so a typical list of three replica IDs costs one
 * item. They are not free, because each can cause work in a request handler.
 */
const NUMBERS_PER_ITEM = 3;

/** The cursor that compiled readers use. Every malformed message throws INVALID_REQUEST. */
export class MessageReader extends ByteReader {
  readonly #itemsMax: number;
  #itemsLeft: number;

  constructor(buffer: Buffer, position = 0, itemsMax = ITEMS_MAX) {
    super(buffer, position);
    this.#itemsMax = itemsMax;
    this.#itemsLeft = itemsMax;
  }

  override fail(what: string): never {
    throw new MoldauError('INVALID_REQUEST', `malformed Kafka protocol message: ${what}`);
  }

  bool(): boolean {
    return this.int8() !== 0;
  }

  /** Interns UUIDs, because topic IDs repeat and a reused string need not be hashed again. */
  override uuid(): Uuid {
    return internedUuid(this.buffer, this.take(16));
  }

  /** Reads a length in the flexible encoding. -1 means null. */
  compactLength(): number {
    return this.unsignedVarint() - 1;
  }

  nullableText(length: number): string | null {
    return length === -1 ? null : this.text(length);
  }

  nullableBytes(length: number): Buffer | null {
    return length === -1 ? null : this.bytes(length);
  }

  /**
   * Rejects an impossible or excessive array length before anything is allocated. `heavy` is false for numbers and
   * UUIDs, which count less toward the item limit (see NUMBERS_PER_ITEM).
   */
  expectItems(count: number, itemBytesMin: number, heavy: boolean): void {
    if (count < 0 || count * itemBytesMin > this.remaining)
      this.fail(`an array declares ${count} items, but ${this.remaining} bytes remain`);
    this.#itemsLeft -= heavy ? count : count / NUMBERS_PER_ITEM;
    if (this.#itemsLeft < 0) this.fail(`more than ${this.#itemsMax} items`);
  }

  tagCount(): number {
    const count = this.unsignedVarint();
    if (count > TAGS_MAX) this.fail(`${count} tagged fields exceed the limit of ${TAGS_MAX}`);
    return count;
  }

  /** Reads the size of a tagged field and returns the position of its end. */
  tagEnd(): number {
    const size = this.unsignedVarint();
    if (size > this.remaining) this.fail(`a tagged field declares ${size} bytes, but ${this.remaining} remain`);
    return this.position + size;
  }

  skipTags(): void {
    for (let left = this.tagCount(); left > 0; left--) {
      this.unsignedVarint();
      this.position = this.tagEnd();
    }
  }
}
