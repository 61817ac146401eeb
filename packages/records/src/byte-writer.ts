import { type FileRegion, isRegion, MoldauError, onlyBuffers, type Uuid, ZERO_UUID } from '@moldau/core';
import { writeInt64 } from './int64.ts';

/** Byte fields of at least this size are passed on by reference where the writer may scatter its output. */
const REFERENCE_BYTES_MIN = 1024;

/** The partitions of a topic all name it, and the conversion costs more than the rest of such a record. */
let latestUuid = ZERO_UUID;
const latestBytes = Buffer.alloc(16);

/** Appends big-endian fields to memory that grows as needed. One writer makes one message. */
export class ByteWriter {
  #buffer: Buffer;
  #position = 0;
  /** What lies before the current buffer, in order. */
  readonly #before: (Buffer | FileRegion)[] = [];

  /** Begins in the given memory, or in new memory of the given size. */
  constructor(memory: Buffer | number = 512) {
    this.#buffer = typeof memory === 'number' ? Buffer.allocUnsafe(memory) : memory;
  }

  /** Bytes written, or since the last piece that was passed on by reference. */
  get position(): number {
    return this.#position;
  }

  /** All that was written, in one piece. */
  finish(): Buffer {
    const parts = onlyBuffers(this.parts());
    return parts.length === 1 ? parts[0]! : Buffer.concat(parts);
  }

  /** All that was written, as pieces for one `writev`; those given to `reference` are there themselves. */
  parts(): (Buffer | FileRegion)[] {
    return [...this.#before, this.#buffer.subarray(0, this.#position)];
  }

  /** Leaves room for what is written later, into `finish()`. */
  skip(bytes: number): void {
    this.#reserve(bytes);
  }

  int8(value: number): void {
    if ((value << 24) >> 24 !== value) expectWithin(value, -0x80, 0x7f);
    this.#byte(value);
  }

  int16(value: number): void {
    if ((value << 16) >> 16 !== value) expectWithin(value, -0x8000, 0x7fff);
    this.#twoBytes(value);
  }

  uint16(value: number): void {
    if ((value & 0xffff) !== value) expectWithin(value, 0, 0xffff);
    this.#twoBytes(value);
  }

  int32(value: number): void {
    if ((value | 0) !== value) expectWithin(value, -0x80000000, 0x7fffffff);
    const at = this.#reserve(4);
    this.#buffer[at] = value >> 24;
    this.#buffer[at + 1] = value >> 16;
    this.#buffer[at + 2] = value >> 8;
    this.#buffer[at + 3] = value;
  }

  int64(value: number): void {
    const at = this.#reserve(8);
    writeInt64(this.#buffer, value, at);
  }

  float64(value: number): void {
    const at = this.#reserve(8);
    this.#buffer.writeDoubleBE(value, at);
  }

  uuid(value: Uuid): void {
    if (value !== latestUuid) latestBytes.write(value, 0, 16, 'base64url');
    latestUuid = value;
    this.bytes(latestBytes);
  }

  /** Copies. */
  bytes(value: Uint8Array): void {
    const at = this.#reserve(value.length);
    this.#buffer.set(value, at);
  }

  /** Takes regions and large pieces as they are: they must not change until the message is sent. */
  reference(value: Buffer | FileRegion): void {
    if (!isRegion(value) && value.length < REFERENCE_BYTES_MIN) {
      this.bytes(value);
      return;
    }
    this.#before.push(this.#buffer.subarray(0, this.#position), value);
    this.#buffer = this.#buffer.subarray(this.#position);
    this.#position = 0;
  }

  /** `bytes` is the length of `value` in UTF-8, which whoever wrote a length in front of it knows. */
  text(value: string, bytes: number): void {
    const at = this.#reserve(bytes);
    this.#buffer.write(value, at, bytes, 'utf8');
  }

  /** Up to 32 bits. */
  unsignedVarint(value: number): void {
    let rest = value >>> 0;
    while (rest > 0x7f) {
      this.#byte(rest | 0x80);
      rest >>>= 7;
    }
    this.#byte(rest);
  }

  /** Zig-zag, 32 bits. */
  varint(value: number): void {
    this.unsignedVarint((value << 1) ^ (value >> 31));
  }

  /** Zig-zag, for integers within ±2^52. */
  varlong(value: number): void {
    let rest = zigZag(value);
    while (rest > 0x7f) {
      this.#byte((rest % 128) | 0x80);
      rest = Math.floor(rest / 128);
    }
    this.#byte(rest);
  }

  #byte(value: number): void {
    const at = this.#reserve(1);
    this.#buffer[at] = value;
  }

  #twoBytes(value: number): void {
    const at = this.#reserve(2);
    this.#buffer[at] = value >> 8;
    this.#buffer[at + 1] = value;
  }

  /** Makes room for `bytes` and answers where they begin. */
  #reserve(bytes: number): number {
    const at = this.#position;
    if (at + bytes > this.#buffer.length) this.#grow(bytes);
    this.#position = at + bytes;
    return at;
  }

  #grow(bytes: number): void {
    const larger = Buffer.allocUnsafe(Math.max(this.#buffer.length * 2, this.#position + bytes, 64));
    this.#buffer.copy(larger, 0, 0, this.#position);
    this.#buffer = larger;
  }
}

/** The bits that fit would be another number, and no reader would know. */
function expectWithin(value: number, least: number, most: number): void {
  if (value < least || value > most)
    throw new MoldauError('INVALID_REQUEST', `${value} in a field for ${least} to ${most}`);
}

export function varlongBytes(value: number): number {
  let bytes = 1;
  for (let rest = zigZag(value); rest > 0x7f; rest = Math.floor(rest / 128)) bytes++;
  return bytes;
}

function zigZag(value: number): number {
  return value < 0 ? -2 * value - 1 : 2 * value;
}
