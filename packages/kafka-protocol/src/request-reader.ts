import { LONG_STRINGS_BYTES_MAX, SHORT_STRING_BYTES_MAX, TOO_MANY_LONG_STRINGS } from '@moldau/core';
import { MessageReader } from './message-reader.ts';

/**
 * The maximum number of array items in a request. It limits how long one request blocks the event loop, because each
 * item takes a few microseconds to handle.
 */
const REQUEST_ITEMS_MAX = 20_000;

/** Reads a request within the limits of docs/reference/limits.md. */
export class RequestReader extends MessageReader {
  #longStringBytes = 0;

  constructor(buffer: Buffer, position: number) {
    super(buffer, position, REQUEST_ITEMS_MAX);
  }

  override text(length: number): string {
    if (length > SHORT_STRING_BYTES_MAX) {
      this.#longStringBytes += length;
      if (this.#longStringBytes > LONG_STRINGS_BYTES_MAX) this.fail(TOO_MANY_LONG_STRINGS);
    }
    return super.text(length);
  }
}
