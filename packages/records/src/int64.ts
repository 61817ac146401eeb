// Reads and writes int64 values as plain numbers, in two halves. BigInt would be ten times slower on hot paths.

const HALF = 2 ** 32;

/** Java's Long.MAX_VALUE as `readInt64` returns it. `writeInt64` restores the exact value. */
export const INT64_MAX = 2 ** 63;

/** Exact within ±2^53. Larger values are rounded to the nearest double, which `Number.isSafeInteger` detects. */
export function readInt64(buffer: Buffer, at: number): number {
  const high = buffer.readInt32BE(at);
  const low = buffer.readInt32BE(at + 4);
  // A small value stays an integer. V8 would allocate the result of a multiplication in each object that stores it.
  return high === low >> 31 ? low : high * HALF + (low >>> 0);
}

/** Clamps values that are outside the int64 range. */
export function writeInt64(buffer: Buffer, value: number, at: number): void {
  if (value >= INT64_MAX) {
    buffer.writeInt32BE(0x7fffffff, at);
    buffer.writeUInt32BE(0xffffffff, at + 4);
    return;
  }
  const high = Math.max(Math.floor(value / HALF), -0x80000000);
  buffer.writeInt32BE(high, at);
  buffer.writeInt32BE(value | 0, at + 4);
}
