const NUMBER_BYTES = 8;

/** Builds a record value: a number that identifies the record to the checks, followed by padding. */
export function encodeValue(number: number, paddingBytes: number): Buffer {
  const value = Buffer.allocUnsafe(NUMBER_BYTES + paddingBytes).fill(number & 0xff, NUMBER_BYTES);
  value.writeDoubleLE(number);
  return value;
}

export function decodeValue(value: Buffer | null): number {
  return value === null ? -1 : value.readDoubleLE();
}
