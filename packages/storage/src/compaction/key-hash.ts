/** The size of the secret key. */
export const HASH_SECRET_BYTES = 16;

const BLOCK_BYTES = 8;
/** SipHash's internal state: four 64-bit words, each stored as its low half followed by its high half. */
const state = new Int32Array(8);
const INITIAL = [0x70736575, 0x736f6d65, 0x6e646f6d ^ 0xee, 0x646f7261, 0x6e657261, 0x6c796765, 0x79746573, 0x74656462];

/**
 * SipHash-2-4 with 128 bits of output, written to the first four words of `into`. Without the secret, a producer cannot choose
 * keys that collide. It allocates nothing, because the cleaner calls it twice for every record.
 */
export function hashKey(key: Buffer, secret: Buffer, into: Int32Array): void {
  for (let word = 0; word < state.length; word++) state[word] = INITIAL[word]! ^ wordAt(secret, (word & 3) * 4);
  const whole = key.length - (key.length % BLOCK_BYTES);
  for (let at = 0; at < whole; at += BLOCK_BYTES) absorb(wordAt(key, at), wordAt(key, at + 4));
  absorb(paddedWordAt(key, whole), paddedWordAt(key, whole + 4) | (key.length << 24));
  state[4]! ^= 0xee;
  squeeze(into, 0);
  state[2]! ^= 0xdd;
  squeeze(into, 2);
}

function absorb(low: number, high: number): void {
  state[6]! ^= low;
  state[7]! ^= high;
  sipRounds(2);
  state[0]! ^= low;
  state[1]! ^= high;
}

function squeeze(into: Int32Array, at: number): void {
  sipRounds(4);
  into[at] = state[0]! ^ state[2]! ^ state[4]! ^ state[6]!;
  into[at + 1] = state[1]! ^ state[3]! ^ state[5]! ^ state[7]!;
}

function sipRounds(count: number): void {
  for (let round = 0; round < count; round++) {
    mix(0, 2, 13);
    swapHalves(0);
    mix(4, 6, 16);
    mix(0, 6, 21);
    mix(4, 2, 17);
    swapHalves(4);
  }
}

/** `a += b; b = rotateLeft(b, bits) ^ a`, on the 64-bit words at these indexes. */
function mix(a: number, b: number, bits: number): void {
  const low = state[b]!;
  const high = state[b + 1]!;
  const sumLow = (state[a]! + low) | 0;
  const carry = ((state[a]! & low) | ((state[a]! | low) & ~sumLow)) >>> 31;
  const sumHigh = (state[a + 1]! + high + carry) | 0;
  state[a] = sumLow;
  state[a + 1] = sumHigh;
  state[b] = ((low << bits) | (high >>> (32 - bits))) ^ sumLow;
  state[b + 1] = ((high << bits) | (low >>> (32 - bits))) ^ sumHigh;
}

function swapHalves(word: number): void {
  const low = state[word]!;
  state[word] = state[word + 1]!;
  state[word + 1] = low;
}

function wordAt(bytes: Buffer, at: number): number {
  return bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24);
}

/** Reads a little-endian 32-bit word. Bytes beyond the end of the key count as zeros. */
function paddedWordAt(key: Buffer, at: number): number {
  const left = key.length - at;
  if (left >= 4) return wordAt(key, at);
  return (left > 0 ? key[at]! : 0) | (left > 1 ? key[at + 1]! << 8 : 0) | (left > 2 ? key[at + 2]! << 16 : 0);
}
