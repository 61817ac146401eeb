import { type FileRegion, isRegion, MoldauError, onlyBuffers, type Uuid, ZERO_UUID } from '@moldau/core';
import { writeInt64 } from './int64.ts';

/** `reference` copies buffers that are smaller than this. */
const REFERENCE_BYTES_MIN = 1024;

/** Caches the last UUID's bytes. Partition records repeat their topic ID, and decoding it is most of their cost. */
let latestUuid = ZERO_UUID;
const latestBytes = Buffer.alloc(16);

/** Appends big-endian fields to a buffer that grows as needed. Use one writer per message. */
export class ByteWriter {
  #buffer: Buffer;
  #position = 0;
  /** The completed parts that precede the current buffer. */
  readonly #before: (Buffer | FileRegion)[] = [];

  /** Takes the initial buffer, or the size of one to allocate. */
  constructor(memory: Buffer | number = 512) {
    this.#buffer = typeof memory === 'number' ? Buffer.allocUnsafe(memory) : memory;
  }

  /** The number of bytes written since the start, or since the last part that was added by reference. */
  get position(): number {
    return this.#position;
  }

  /** Returns the output as one buffer. */
  finish(): Buffer {
    const parts = onlyBuffers(this.parts());
    return parts.length === 1 ? parts[0]! : Buffer.concat(parts);
  }

  /** Returns the output as parts for one `writev`. Large values given to `reference` appear as they are. */
  parts(): (Buffer | FileRegion)[] {
    return [...this.#before, this.#buffer.subarray(0, this.#position)];
  }

  /** Reserves bytes that the caller fills in later, in the result of `finish`. */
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

  /** Copies the bytes. */
  bytes(value: Uint8Array): void {
    const at = this.#reserve(value.length);
    this.#buffer.set(value, at);
  }

  /** Adds a file region or a large buffer without copying it. It must not change until the message is sent. */
  reference(value: Buffer | FileRegion): void {
    if (!isRegion(value) && value.length < REFERENCE_BYTES_MIN) {
      this.bytes(value);
      return;
    }
    this.#before.push(this.#buffer.subarray(0, this.#position), value);
    this.#buffer = this.#buffer.subarray(this.#position);
    this.#position = 0;
  }

  /** `bytes` is the UTF-8 length of `value`, which the caller has already computed for the length prefix. */
  text(value: string, bytes: number): void {
    const at = this.#reserve(bytes);
    this.#buffer.write(value, at, bytes, 'utf8');
  }

  /** Writes up to 32 bits. */
  unsignedVarint(value: number): void {
    let rest = value >>> 0;
    while (rest > 0x7f) {
      this.#byte(rest | 0x80);
      rest >>>= 7;
    }
    this.#byte(rest);
  }

  /** Writes a zigzag-encoded 32-bit integer. */
  varint(value: number): void {
    this.unsignedVarint((value << 1) ^ (value >> 31));
  }

  /** Writes a zigzag-encoded integer within ±2^53. The sign is kept apart, because doubling would round it away. */
  varlong(value: number): void {
    const magnitude = magnitudeOf(value);
    let byte = ((magnitude % 64) << 1) | (value < 0 ? 1 : 0);
    for (let rest = Math.floor(magnitude / 64); rest > 0; rest = Math.floor(rest / 128)) {
      this.#byte(byte | 0x80);
      byte = rest % 128;
    }
    this.#byte(byte);
  }

  /** Like `varlong`, but slower, and exact for all 64 bits. A larger value wraps around, as in Java. */
  bigVarlong(value: bigint): void {
    const signed = BigInt.asIntN(64, value);
    let rest = (signed << 1n) ^ (signed >> 63n);
    for (; rest > 0x7fn; rest >>= 7n) this.#byte(Number(rest & 0x7fn) | 0x80);
    this.#byte(Number(rest));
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

  /** Advances by `bytes`, growing the buffer if needed, and returns the previous position. */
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

/** Throws for a value that is out of range, because truncating it would silently send a different number. */
function expectWithin(value: number, min: number, max: number): void {
  if (value < min || value > max)
    throw new MoldauError(
      'INVALID_REQUEST',
      `cannot encode an integer field: ${value} is outside the field's range of ${min} to ${max}`,
    );
}

export function varlongBytes(value: number): number {
  let bytes = 1;
  for (let rest = magnitudeOf(value); rest >= 64; rest = Math.floor(rest / 128)) bytes++;
  return bytes;
}

/** The bits of a zigzag-encoded integer above its sign bit. */
function magnitudeOf(value: number): number {
  return value < 0 ? -value - 1 : value;
}
