import { MoldauError, type Uuid } from '@moldau/core';
import { readInt64 } from './int64.ts';

/**
 * A cursor over untrusted bytes. Reading past `end` or reading malformed data calls `fail`, which throws. Byte fields
 * are views of the input, so copy those that must outlive it.
 */
export class ByteReader {
  readonly buffer: Buffer;
  position: number;
  readonly end: number;

  constructor(buffer: Buffer, position = 0, end = buffer.length) {
    this.buffer = buffer;
    this.position = position;
    this.end = end;
  }

  fail(what: string): never {
    throw new MoldauError('CORRUPT_MESSAGE', `cannot decode the records: ${what}`);
  }

  get remaining(): number {
    return this.end - this.position;
  }

  /** Advances by `bytes` and returns the previous position. */
  take(bytes: number): number {
    const at = this.position;
    if (bytes < 0 || bytes > this.end - at) this.fail(`expected ${bytes} bytes, but ${this.end - at} remain`);
    this.position = at + bytes;
    return at;
  }

  int8(): number {
    return this.buffer.readInt8(this.take(1));
  }

  int16(): number {
    return this.buffer.readInt16BE(this.take(2));
  }

  uint16(): number {
    return this.buffer.readUInt16BE(this.take(2));
  }

  int32(): number {
    return this.buffer.readInt32BE(this.take(4));
  }

  int64(): number {
    return readInt64(this.buffer, this.take(8));
  }

  float64(): number {
    return this.buffer.readDoubleBE(this.take(8));
  }

  uuid(): Uuid {
    const at = this.take(16);
    return this.buffer.toString('base64url', at, at + 16) as Uuid;
  }

  bytes(length: number): Buffer {
    const at = this.take(length);
    return this.buffer.subarray(at, at + length);
  }

  text(length: number): string {
    const at = this.take(length);
    return length === 0 ? '' : this.buffer.toString('utf8', at, at + length);
  }

  /** Reads at most five bytes and keeps 32 bits, as Kafka does. */
  unsignedVarint(): number {
    let value = 0;
    for (let shift = 0; shift < 35; shift += 7) {
      if (this.position >= this.end) this.fail('the input ends within a varint');
      const byte = this.buffer[this.position++]!;
      value |= (byte & 0x7f) << shift;
      if (byte < 0x80) return value >>> 0;
    }
    return this.fail('a varint of more than five bytes');
  }

  /** Reads a zigzag-encoded 32-bit integer. */
  varint(): number {
    const value = this.unsignedVarint();
    return (value >>> 1) ^ -(value & 1);
  }

  /** Reads a zigzag-encoded integer of at most ten bytes. The result is exact within ±2^52, and rounded beyond. */
  varlong(): number {
    const start = this.position;
    let value = 0;
    for (let factor = 1; factor < 2 ** 70; factor *= 128) {
      if (this.position >= this.end) this.fail('the input ends within a varlong');
      const byte = this.buffer[this.position++]!;
      value += (byte & 0x7f) * factor;
      // A rounded value has lost its lowest bit, which is the sign.
      if (byte < 0x80) return (this.buffer[start]! & 1) === 0 ? value / 2 : -(value + 1) / 2;
    }
    return this.fail('a varlong of more than ten bytes');
  }
}
