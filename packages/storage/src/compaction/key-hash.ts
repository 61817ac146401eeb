import type { RecordKey } from '@moldau/records';

/** The size of the secret key. */
export const HASH_SECRET_BYTES = 16;

const BLOCK_BYTES = 8;
/** The rounds before each half of the output. */
const FINAL_ROUNDS = 3;

/** Converts `HASH_SECRET_BYTES` random bytes to the form that `hashKey` takes. */
export function secretWords(secret: Buffer): Int32Array {
  return Int32Array.from([0, 4, 8, 12], (at) => secret.readInt32LE(at));
}

/**
 * SipHash-1-3 with 128 bits of output, written to four words of `into`. Without the secret, a producer cannot
 * choose keys that collide.
 *
 * The cleaner calls this for every record. So the state, four 64-bit words, stays in local variables as low and high
 * halves, and one loop runs all rounds: one for each block of the key, and then those of the output.
 */
export function hashKey({ bytes, start, end }: RecordKey, secret: Int32Array, into: Int32Array, intoAt: number): void {
  let low0 = secret[0]! ^ 0x70736575;
  let high0 = secret[1]! ^ 0x736f6d65;
  let low1 = secret[2]! ^ 0x6e646f6d ^ 0xee;
  let high1 = secret[3]! ^ 0x646f7261;
  let low2 = secret[0]! ^ 0x6e657261;
  let high2 = secret[1]! ^ 0x6c796765;
  let low3 = secret[2]! ^ 0x79746573;
  let high3 = secret[3]! ^ 0x74656462;
  // The blocks have negative round numbers. The last block has the remaining bytes and the key's length.
  for (let round = ~((end - start) >>> 3), at = start; round < 2 * FINAL_ROUNDS; round++, at += BLOCK_BYTES) {
    let low = 0;
    let high = 0;
    if (round < 0) {
      low = wordAt(bytes, at, end);
      high = wordAt(bytes, at + 4, end) | (round === -1 ? (end - start) << 24 : 0);
      low3 ^= low;
      high3 ^= high;
    } else if (round === 0) low2 ^= 0xee;
    else if (round === FINAL_ROUNDS) {
      into[intoAt] = low0 ^ low1 ^ low2 ^ low3;
      into[intoAt + 1] = high0 ^ high1 ^ high2 ^ high3;
      low1 ^= 0xdd;
    }

    // Each of the four steps is `a += b; b = rotateLeft(b, bits) ^ a`. Words 0 and 2 are also rotated by 32 bits.
    const lowA = (low0 + low1) | 0;
    const highA = (high0 + high1 + carry(lowA, low1)) | 0;
    const lowB = shifted(low1, high1, 13) ^ lowA;
    const highB = shifted(high1, low1, 13) ^ highA;
    const lowC = (low2 + low3) | 0;
    const highC = (high2 + high3 + carry(lowC, low3)) | 0;
    const lowD = shifted(low3, high3, 16) ^ lowC;
    const highD = shifted(high3, low3, 16) ^ highC;
    low0 = (highA + lowD) | 0;
    high0 = (lowA + highD + carry(low0, lowD)) | 0;
    low3 = shifted(lowD, highD, 21) ^ low0;
    high3 = shifted(highD, lowD, 21) ^ high0;
    high2 = (lowC + lowB) | 0;
    low2 = (highC + highB + carry(high2, lowB)) | 0;
    low1 = shifted(lowB, highB, 17) ^ high2;
    high1 = shifted(highB, lowB, 17) ^ low2;

    low0 ^= low;
    high0 ^= high;
  }
  into[intoAt + 2] = low0 ^ low1 ^ low2 ^ low3;
  into[intoAt + 3] = high0 ^ high1 ^ high2 ^ high3;
}

/** 1 if the unsigned addition that gave `sum` has overflowed. */
const carry = (sum: number, addend: number): number => +(sum >>> 0 < addend >>> 0);

/** One half of a 64-bit word after a rotation to the left. */
const shifted = (half: number, other: number, bits: number): number => (half << bits) | (other >>> (32 - bits));

/** Reads a little-endian 32-bit word. Bytes from `end` on count as zeros. */
function wordAt(bytes: Buffer, at: number, end: number): number {
  if (at + 4 <= end) return bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24);
  let word = 0;
  for (let last = end - 1; last >= at; last--) word = (word << 8) | bytes[last]!;
  return word;
}
