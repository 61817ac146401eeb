import { scratchView } from './scratch-buffer.ts';

const PRIME_1 = 0x9e3779b1 | 0;
const PRIME_2 = 0x85ebca77 | 0;
const PRIME_3 = 0xc2b2ae3d | 0;
const PRIME_4 = 0x27d4eb2f;
const PRIME_5 = 0x165667b1;
const STRIPE_BYTES = 16;

const hashStripes = stripeHasher(scratchView, PRIME_1, PRIME_2);

/** Computes the checksum of LZ4 frames, xxHash32 with seed 0, over a range of the scratch buffer. The result is signed. */
export function xxh32(start: number, end: number): number {
  const view = scratchView;
  const stripesEnd = end - ((end - start) % STRIPE_BYTES);
  let hash = ((stripesEnd > start ? hashStripes(start, stripesEnd) : PRIME_5) + end - start) | 0;
  let at = stripesEnd;
  for (; at + 4 <= end; at += 4)
    hash = Math.imul(rotate((hash + Math.imul(view.getInt32(at, true), PRIME_3)) | 0, 17), PRIME_4);
  for (; at < end; at++) hash = Math.imul(rotate((hash + Math.imul(view.getUint8(at), PRIME_5)) | 0, 11), PRIME_1);
  hash = Math.imul(hash ^ (hash >>> 15), PRIME_2);
  hash = Math.imul(hash ^ (hash >>> 13), PRIME_3);
  return hash ^ (hash >>> 16);
}

/** Returns a function that hashes whole stripes in four independent lanes. */
function stripeHasher(view: DataView, prime1: number, prime2: number) {
  const mix = (lane: number, at: number): number => {
    const sum = (lane + Math.imul(view.getInt32(at | 0, true), prime2)) | 0;
    return Math.imul((sum << 13) | (sum >>> 19), prime1);
  };
  return (start: number, end: number): number => {
    let a = (prime1 + prime2) | 0;
    let b = prime2 | 0;
    let c = 0;
    let d = -prime1 | 0;
    for (let at = start | 0; at < end; at = (at + 16) | 0) {
      a = mix(a, at);
      b = mix(b, at + 4);
      c = mix(c, at + 8);
      d = mix(d, at + 12);
    }
    return (rotate(a, 1) + rotate(b, 7) + rotate(c, 12) + rotate(d, 18)) | 0;
  };
}

function rotate(value: number, bits: number): number {
  return (value << bits) | (value >>> (32 - bits));
}
