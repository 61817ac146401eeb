import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { murmur2 } from './murmur2.ts';

// The expected values come from org.apache.kafka.common.utils.Utils.murmur2 in kafka-clients 4.4.0.

test('hashes text as Java clients do', () => {
  const hashes = ['', 'a', '21', 'foobar', 'moldau', 'Vyšehrad'].map((text) => murmur2(Buffer.from(text)));
  expect(hashes).toEqual([275646681, -1563381124, -973932308, -790332482, 789678703, 596842933]);
});

test('hashes 1,000 keys of all lengths and bytes as Java clients do', () => {
  const keys = Array.from({ length: 1000 }, (_, i) =>
    Uint8Array.from({ length: i % 67 }, (_, j) => i * 131 + j * 29 + (i >> 3)),
  );
  const digest = createHash('sha256').update(keys.map((key) => `${murmur2(key)}\n`).join(''));
  expect(digest.digest('hex')).toBe('52090ddaccc2bac6e762264c4b0cace200dfbfe51b16ea81d077f29411739c90');
});
