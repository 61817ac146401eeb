import { expect, test } from 'vitest';
import { hashKey, secretWords } from './key-hash.ts';

const counting = (length: number) => Buffer.from(Array.from({ length }, (_, i) => i));

/** Hashes the key between other bytes, which must have no effect. */
function hashOf(key: Buffer, secret: Buffer): string {
  const words = new Int32Array(5);
  const bytes = Buffer.concat([Buffer.alloc(3, 0xff), key, Buffer.alloc(8, 0xff)]);
  hashKey({ bytes, start: 3, end: 3 + key.length }, secretWords(secret), words, 1);
  return Buffer.from(words.buffer, 4).toString('hex');
}

// From `openssl mac -macopt hexkey:000102030405060708090a0b0c0d0e0f -macopt c-rounds:1 -macopt d-rounds:3 SIPHASH`.
// The first is also the test vector of the Rust crate `siphasher`.
test.each([
  [0, 'e77ebcb22788a5befd62db6add303001'],
  [1, 'fc6f370460d3eda85e0573cc2b2ff063'],
  [3, '6bc5ccfa1edcf79f4823187712ebd743'],
  [4, '0c784e71ac2b285a9f8e92e78fbf2c25'],
  [7, '1084b923f2aae0c3a62f2ec80848ab77'],
  [8, 'aa12fee1d5e3dab4724f16ab35f9c799'],
  [15, 'c17e5505b2bd526c2921cdec1e7e0109'],
  [16, 'd0a8d95715518eebb513b0f83d9e1793'],
  [63, '4c5800e34efe426f079f6b0aa75260ad'],
  [300, '3165ead62761c51719819dcf73cd572b'],
])('the hash of %i bytes is their 128-bit SipHash-1-3', (length, expected) => {
  expect(hashOf(counting(length), counting(16))).toBe(expected);
});
