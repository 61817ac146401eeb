import { LONG_STRINGS_BYTES_MAX, SHORT_STRING_BYTES_MAX, TOO_MANY_LONG_STRINGS } from '@moldau/core';
import { WireReader } from './wire.ts';

/** The limit for the elements of all repeated fields and maps. Two bytes of input can become a 100-byte object. */
const ITEMS_MAX = 150_000;
/** Three numbers in a repeated field count as one item toward ITEMS_MAX, so a typical replica list costs one item. */
const NUMBERS_PER_ITEM = 3;
/** The limit for all fields of a request. Protobuf lets a sender repeat any field, which costs time but no memory. */
const FIELDS_MAX = 1_000_000;

/** Reads a client's request within the limits of docs/reference/limits.md. */
export class RequestReader extends WireReader {
  #numbersLeft = ITEMS_MAX * NUMBERS_PER_ITEM;
  #fieldsLeft = FIELDS_MAX;
  #longStringBytes = 0;

  override tag(): number {
    if (--this.#fieldsLeft < 0) throw new RangeError(`the request has more than ${FIELDS_MAX} fields`);
    return super.tag();
  }

  override countItem(isNumber: boolean): void {
    this.#numbersLeft -= isNumber ? 1 : NUMBERS_PER_ITEM;
    if (this.#numbersLeft < 0) throw new RangeError(`the lists of the request have more than ${ITEMS_MAX} items`);
  }

  protected override countString(bytes: number): void {
    if (bytes <= SHORT_STRING_BYTES_MAX) return;
    this.#longStringBytes += bytes;
    if (this.#longStringBytes > LONG_STRINGS_BYTES_MAX) throw new RangeError(TOO_MANY_LONG_STRINGS);
  }
}
