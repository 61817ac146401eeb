import { type FileRegion, MoldauError, totalLength } from '@moldau/core';
import { ByteWriter } from '@moldau/records';

type Records = Buffer | readonly (Buffer | FileRegion)[] | null;

/** The number of structs that a stepwise writer encodes between two yields. They take about 0.1 ms. */
const STEP_STRUCTS = 100;

/**
 * The buffer that compiled writers write to. `compact` methods use the flexible encoding: the length plus one, or 0 for
 * null.
 */
export class MessageWriter extends ByteWriter {
  #structs = 0;

  /** Called after each struct of an array. Returns true when a stepwise writer should yield. */
  isStepDone(): boolean {
    return ++this.#structs % STEP_STRUCTS === 0;
  }

  /** Most offsets, and the -1 of an absent value, need no floating-point arithmetic. */
  override int64(value: number): void {
    if ((value | 0) !== value) return super.int64(value);
    this.int32(value >> 31);
    this.int32(value);
  }

  bool(value: boolean): void {
    this.int8(value ? 1 : 0);
  }

  string(value: string | null): void {
    const length = stringLength(value);
    if (length > 0x7fff)
      throw new MoldauError(
        'INVALID_REQUEST',
        `a string of ${length} bytes is too long to send: the Kafka protocol allows 32,767 bytes`,
      );
    this.int16(length);
    if (value) this.text(value, length);
  }

  compactString(value: string | null): void {
    const length = stringLength(value);
    this.unsignedVarint(length + 1);
    if (value) this.text(value, length);
  }

  bytesField(value: Buffer | null): void {
    this.int32(value === null ? -1 : value.length);
    if (value !== null) this.bytes(value);
  }

  compactBytes(value: Buffer | null): void {
    this.unsignedVarint(value === null ? 0 : value.length + 1);
    if (value !== null) this.bytes(value);
  }

  records(value: Records): void {
    this.int32(recordsLength(value));
    this.#batches(value);
  }

  compactRecords(value: Records): void {
    this.unsignedVarint(recordsLength(value) + 1);
    this.#batches(value);
  }

  #batches(value: Records): void {
    if (value === null) return;
    if (Buffer.isBuffer(value)) this.reference(value);
    else for (const batch of value) this.reference(batch);
  }

  /** Writes a tagged field. Its content comes in a separate writer, because its size must be written first. */
  tagged(tag: number, content: MessageWriter): void {
    const bytes = content.finish();
    this.unsignedVarint(tag);
    this.unsignedVarint(bytes.length);
    this.bytes(bytes);
  }

  /** Throws because this version of the message cannot represent the value of a field that is not ignorable. */
  cannotCarry(field: string, version: number): never {
    throw new MoldauError(
      'UNSUPPORTED_VERSION',
      `cannot encode a Kafka protocol message: message version ${version} does not support this value of ${field}`,
    );
  }
}

/** Many strings are empty, such as the metadata of each committed offset. They need no call into Node. */
function stringLength(value: string | null): number {
  if (value === null) return -1;
  return value === '' ? 0 : Buffer.byteLength(value);
}

function recordsLength(value: Records): number {
  if (value === null) return -1;
  if (Buffer.isBuffer(value)) return value.length;
  return totalLength(value);
}
