import { Errors } from '@moldau/core';
import { baseOffset, batchBytes, checkBatch, HEADER_BYTES, lastOffset, recordCountOf } from '@moldau/records';

/** Reads batches from the one that contains or follows the offset. It returns no bytes at the end of the log. */
export type ReadBatches = (from: number) => Promise<Buffer>;

/** A batch that is invalid or out of order. */
export class InvalidBatchError extends Error {
  readonly offset: number;
  /** The cursor that found it, if its bytes are damaged. A batch in an old format or out of order is not. */
  readonly corruptIn: BatchCursor | undefined;

  constructor(offset: number, message: string, corruptIn?: BatchCursor) {
    super(message);
    this.corruptIn = corruptIn;
    this.offset = offset;
  }
}

/** Steps through the batches that have records in a range of one log, and recomputes their checksums. */
export class BatchCursor {
  /** Undefined at the end of the range, and while `needsRead`. */
  head: Buffer | undefined;
  bytes = 0;
  readonly #read: ReadBatches;
  readonly #side: string;
  readonly #to: number;
  #next: number;
  #chunk: Buffer = Buffer.alloc(0);
  #at = 0;

  /** `side` follows the words "the batch" in messages. */
  constructor(read: ReadBatches, side: string, from: number, to: number) {
    this.#read = read;
    this.#side = side;
    this.#next = from;
    this.#to = to;
  }

  get needsRead(): boolean {
    return this.head === undefined && this.#next < this.#to;
  }

  /** All batches below this offset have been passed. */
  get position(): number {
    return this.head === undefined ? Math.min(this.#next, this.#to) : baseOffset(this.head);
  }

  async read(): Promise<void> {
    const from = this.#next;
    [this.#chunk, this.#at] = [await this.#read(from), 0];
    if (this.#chunk.length === 0) this.#next = this.#to;
    this.advance();
    if (this.#next !== from) return;
    // A read returns its first batch whole, so one that declares more bytes has a damaged length.
    const fault = this.#at < this.#chunk.length ? checkBatch(this.#chunk, this.#at, this.#chunk.length) : undefined;
    throw new InvalidBatchError(
      from,
      `no complete batch ${this.#side} contains offset ${from}`,
      fault?.error === Errors.CORRUPT_MESSAGE ? this : undefined,
    );
  }

  advance(): void {
    const chunk = this.#chunk;
    this.head = undefined;
    while (this.head === undefined && this.#next < this.#to) {
      const at = this.#at;
      const size = batchBytes(chunk, at);
      if (chunk.length - at < Math.max(size, HEADER_BYTES)) return;
      const fault = checkBatch(chunk, at, chunk.length);
      if (fault !== undefined)
        throw new InvalidBatchError(
          this.#next,
          `the batch ${this.#side} at offset ${this.#next} is invalid: ${fault.reason}`,
          fault.error === Errors.CORRUPT_MESSAGE ? this : undefined,
        );
      this.#at += size;
      if (lastOffset(chunk, at) < this.#next) continue;
      this.#next = lastOffset(chunk, at) + 1;
      if (baseOffset(chunk, at) >= this.#to) return;
      this.bytes += size;
      if (recordCountOf(chunk, at) > 0) this.head = chunk.subarray(at, at + size);
    }
  }
}
