import { expect, test } from 'vitest';
import { hashKey } from './key-hash.ts';

const counting = (length: number) => Buffer.from(Array.from({ length }, (_, i) => i));

function hashOf(key: Buffer, secret: Buffer): string {
  const words = new Int32Array(4);
  hashKey(key, secret, words);
  return Buffer.from(words.buffer).toString('hex');
}

// From `openssl mac -macopt hexkey:000102030405060708090a0b0c0d0e0f SIPHASH`.
test.each([
  [0, 'a3817f04ba25a8e66df67214c7550293'],
  [1, 'da87c1d86b99af44347659119b22fc45'],
  [7, 'a1f1ebbed8dbc153c0b84aa61ff08239'],
  [8, '3b62a9ba6258f5610f83e264f31497b4'],
  [15, '5493e99933b0a8117e08ec0f97cfc3d9'],
  [16, '6ee2a4ca67b054bbfd3315bf85230577'],
  [63, '5150d1772f50834a503e069a973fbd7c'],
])('the hash of %i bytes is their SipHash-128', (length, expected) => {
  expect(hashOf(counting(length), counting(16))).toBe(expected);
});
