import type { AvroType } from '@moldau/schema-formats/avro';
import { at, checked, defaultOf, fieldOf, outOfUnion } from './avro-values.ts';

/** No number takes more. */
const NUMBER_BYTES_MAX = 10;

/** Returns a value in Avro's binary encoding, with the defaults of its missing fields. Throws a Mismatch. */
export function writeAvro(type: AvroType, value: unknown): Buffer {
  const writer = new Writer();
  writer.write(type, value);
  return writer.bytes.subarray(0, writer.length);
}

class Writer {
  bytes = Buffer.allocUnsafe(128);
  length = 0;

  write(type: AvroType, given: unknown): void {
    const value = type.kind === 'union' ? given : checked(type, given);
    if (type.kind === 'union') {
      const [branch, item] = outOfUnion(type, value);
      this.#integer(type.branches.indexOf(branch));
      this.write(branch, item);
    } else if (type.kind === 'record')
      for (const [name, field] of type.fields) {
        const item = fieldOf(value as Record<string, unknown>, name);
        at(name, () => this.write(field.type, item === undefined ? defaultOf(field) : item));
      }
    else if ('element' in type) this.#block(type.element, value as object);
    else if (type.kind === 'enum') this.#integer(type.symbols.get(value as string)!);
    else if (type.kind === 'int' || type.kind === 'long') this.#integer(value as number | bigint);
    else if (type.kind === 'boolean') this.length = this.#room().writeUInt8(Number(value), this.length);
    else if (type.kind === 'float') this.length = this.#room().writeFloatLE(value as number, this.length);
    else if (type.kind === 'double') this.length = this.#room().writeDoubleLE(value as number, this.length);
    else if (type.kind !== 'null') this.#content(value as string | Uint8Array, type.kind !== 'fixed');
  }

  #block(element: AvroType, items: object): void {
    const entries = Array.isArray(items) ? [...items.entries()] : Object.entries(items);
    if (entries.length > 0) this.#integer(entries.length);
    for (const [key, item] of entries) {
      if (typeof key === 'string') this.#content(key, true);
      at(key, () => this.write(element, item));
    }
    this.#integer(0);
  }

  #content(content: string | Uint8Array, hasLength: boolean): void {
    const length = Buffer.byteLength(content);
    if (hasLength) this.#integer(length);
    if (typeof content === 'string') this.#room(length).write(content, this.length);
    else this.#room(length).set(content, this.length);
    this.length += length;
  }

  /** Writes a zigzag varint. */
  #integer(value: number | bigint): void {
    const bytes = this.#room();
    let rest = (BigInt(value) << 1n) ^ (value < 0 ? -1n : 0n);
    for (; rest > 0x7fn; rest >>= 7n) bytes[this.length++] = Number(rest & 0x7fn) | 0x80;
    bytes[this.length++] = Number(rest);
  }

  #room(needed = NUMBER_BYTES_MAX): Buffer {
    if (this.length + needed > this.bytes.length) this.bytes = Buffer.concat([this.bytes], 2 * this.length + needed);
    return this.bytes;
  }
}
