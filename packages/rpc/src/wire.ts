// Reads and writes protobuf primitives. An int64 is a plain number, and a value beyond 2^53 is rejected rather than
// rounded.
import { invariant, isRegion, type Part } from '@moldau/core';

/**
 * The value of a `bytes` field to send. Parts are concatenated on the wire. Only a PartsWriter accepts file regions.
 */
export type Bytes = Uint8Array | readonly Part[];

/** Copying a shorter part is cheaper than passing one more buffer to the system call. */
const PART_BYTES_MIN = 2048;
const TWO_28 = 2 ** 28;
const TWO_31 = 2 ** 31;

export function varintBytes(value: number): number {
  if (value < 0) return 10; // sign-extended to 64 bits
  if (value < 128) return 1;
  if (value < 16384) return 2;
  if (value < 2097152) return 3;
  if (value < TWO_28) return 4;
  let bytes = 5;
  for (let rest = Math.floor(value / TWO_28 / 128); rest > 0; rest = Math.floor(rest / 128)) bytes++;
  return bytes;
}

export function bytesLength(bytes: Bytes): number {
  if (bytes instanceof Uint8Array) return bytes.length;
  let total = 0;
  for (const piece of bytes) total += piece.length;
  return total;
}

/** The number of bytes that a PartsWriter references instead of copying. */
export function uncopiedLength(bytes: Bytes): number {
  if (bytes instanceof Uint8Array) return isCopied(bytes) ? 0 : bytes.length;
  let total = 0;
  for (const piece of bytes) total += isCopied(piece) ? 0 : piece.length;
  return total;
}

function isCopied(piece: Part): boolean {
  return piece.length < PART_BYTES_MIN && !isRegion(piece);
}

/** Writes into a buffer of precomputed size. */
export class WireWriter {
  readonly buffer: Buffer;
  #at = 0;

  constructor(size: number) {
    this.buffer = Buffer.allocUnsafe(size);
  }

  get at(): number {
    return this.#at;
  }

  varint(value: number): void {
    const { buffer } = this;
    if (value >= 0 && value < TWO_31) {
      let rest = value;
      for (; rest > 127; rest >>>= 7) buffer[this.#at++] = (rest & 127) | 128;
      buffer[this.#at++] = rest;
      return;
    }
    // Two's complement in groups of 28, 28 and 8 bits: each fits the 32-bit operators.
    const size = varintBytes(value);
    const middle = Math.floor(value / TWO_28);
    const groups = [value - middle * TWO_28, middle, value < 0 ? 255 : 0];
    for (let i = 0; i < size; i++) {
      const seven = (groups[i >> 2]! >>> (7 * (i & 3))) & 127;
      buffer[this.#at++] = i === size - 1 ? seven : seven | 128;
    }
  }

  string(text: string, length: number): void {
    this.#at += this.buffer.write(text, this.#at, length, 'utf8');
  }

  bytes(content: Bytes): void {
    if (content instanceof Uint8Array) this.piece(content);
    else for (const piece of content) this.piece(piece);
  }

  protected piece(piece: Part): void {
    invariant(!isRegion(piece), 'regions go only to streams that take them');
    this.buffer.set(piece, this.#at);
    this.#at += piece.length;
  }
}

/**
 * References long `bytes` values instead of copying them. Everything else goes into its buffer, which is split around
 * them.
 */
export class PartsWriter extends WireWriter {
  readonly #parts: Part[] = [];
  #cutAt = 0;

  protected override piece(piece: Part): void {
    if (isCopied(piece)) return super.piece(piece);
    this.#cut();
    this.#parts.push(piece);
  }

  /** Returns the parts of the completed message. */
  finish(): Part[] {
    this.#cut();
    return this.#parts;
  }

  #cut(): void {
    if (this.at > this.#cutAt) this.#parts.push(this.buffer.subarray(this.#cutAt, this.at));
    this.#cutAt = this.at;
  }
}

/** Reads protobuf primitives from a Buffer. Throws a RangeError on malformed input. */
export class WireReader {
  readonly #buffer: Buffer;
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.#buffer = Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  }

  get at(): number {
    return this.#at;
  }

  tag(): number {
    return this.uint32();
  }

  /** Called before each element of a repeated field or a map is read, so that a subclass can limit them. */
  countItem(_isNumber: boolean): void {}

  /** Called before each string is read, so that a subclass can limit them. */
  protected countString(_bytes: number): void {}

  /** Reads a tag or a length, which must be unsigned and below 2^32. */
  uint32(): number {
    const first = this.#buffer[this.#at];
    if (first !== undefined && first < 128) {
      this.#at++;
      return first;
    }
    const value = this.int64();
    if (value < 0 || value >= 2 ** 32)
      throw new RangeError(`malformed protobuf message: the tag or length ${value} is out of range`);
    return value;
  }

  /** Also accepts a negative int32 that is written as an unsigned 32-bit value, as some encoders do. */
  int32(): number {
    const value = this.int64();
    const cut = value | 0;
    if (cut !== value && (value < 0 || value >= 2 ** 32))
      throw new RangeError(`malformed protobuf message: ${value} does not fit in an int32`);
    return cut;
  }

  int64(): number {
    const low = this.#group(4);
    if (low >= 0) return low;
    const middle = this.#group(4);
    if (middle >= 0) return checked(middle * TWO_28 + (low + TWO_28));
    const high = this.#group(2);
    if (high < 0) throw new RangeError('malformed protobuf message: a varint is longer than 10 bytes');
    // `high` holds bits 56 to 63; all set means negative.
    const sign = high >= 128 ? high - 256 : high;
    return checked((sign * TWO_28 + middle + TWO_28) * TWO_28 + (low + TWO_28));
  }

  /** Reads up to `bytes` groups of 7 bits. If the varint continues after them, it returns the value minus 2^28. */
  #group(bytes: number): number {
    let value = 0;
    for (let i = 0; i < bytes; i++) {
      const byte = this.#buffer[this.#at++];
      if (byte === undefined) throw new RangeError('malformed protobuf message: it ends within a number');
      value |= (byte & 127) << (7 * i);
      if (byte < 128) return value;
    }
    return value - TWO_28;
  }

  /** Reads a length prefix, and returns the position at which the field ends. */
  end(limit: number): number {
    const length = this.uint32();
    if (length > limit - this.#at)
      throw new RangeError(
        `malformed protobuf message: a field declares ${length} bytes, but only ${limit - this.#at} remain`,
      );
    return this.#at + length;
  }

  /** Reads a `bytes` field. The result is a view of the input, not a copy. */
  bytes(limit: number): Buffer {
    const end = this.end(limit);
    const view = this.#buffer.subarray(this.#at, end);
    this.#at = end;
    return view;
  }

  string(limit: number): string {
    const end = this.end(limit);
    this.countString(end - this.#at);
    const text = this.#buffer.toString('utf8', this.#at, end);
    this.#at = end;
    return text;
  }

  /** Skips an unknown field. */
  skip(wireType: number, limit: number): void {
    if (wireType === 0) while ((this.#buffer[this.#at++] ?? 0) > 127);
    else if (wireType === 1) this.#at += 8;
    else if (wireType === 2) this.#at = this.end(limit);
    else if (wireType === 5) this.#at += 4;
    else throw new RangeError(`malformed protobuf message: wire type ${wireType} is not supported`);
    if (this.#at > limit) throw new RangeError('malformed protobuf message: it ends within a field');
  }
}

function checked(value: number): number {
  if (!Number.isSafeInteger(value))
    throw new RangeError(
      'the protobuf message has an int64 beyond 2^53, which a JavaScript number cannot hold exactly',
    );
  return value;
}
