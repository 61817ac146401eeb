import { MoldauError, type Uuid } from '@moldau/core';
import { readInt64 } from './int64.ts';

export const VARLONG_BYTES_MAX = 10;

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

  /** Reads a zigzag-encoded integer of at most ten bytes. The result is exact within ±2^53, and rounded beyond that. */
  varlong(): number {
    const start = this.#takeVarlong();
    return readVarlong(this.buffer, start, this.position);
  }

  /** Like `varlong`, but slower, and exact for all 64 bits. */
  bigVarlong(): bigint {
    const start = this.#takeVarlong();
    let value = 0n;
    for (let at = this.position - 1; at >= start; at--) value = (value << 7n) | BigInt(this.buffer[at]! & 0x7f);
    return (value >> 1n) ^ -(value & 1n);
  }

  /** Advances past a varlong, and returns its position. */
  #takeVarlong(): number {
    const start = this.position;
    while (this.position < start + VARLONG_BYTES_MAX) {
      if (this.position >= this.end) this.fail('the input ends within a varlong');
      if (this.buffer[this.position++]! < 0x80) return start;
    }
    return this.fail('a varlong of more than ten bytes');
  }
}

/** Decodes the varlong between two positions. The sign is kept apart, because a sum above 2^53 would round it away. */
export function readVarlong(bytes: Buffer, start: number, end: number): number {
  const first = bytes[start]!;
  let magnitude = (first & 0x7f) >> 1;
  for (let at = start + 1, factor = 64; at < end; at++, factor *= 128) magnitude += (bytes[at]! & 0x7f) * factor;
  return (first & 1) === 0 ? magnitude : -magnitude - 1;
}
