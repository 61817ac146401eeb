import { expect, test } from 'vitest';
import { describeInvalidFrame } from './kafka-connection.ts';

test.each([
  ['a frame of impossible size', Buffer.from([0xff, 0xff, 0xff, 0xff, 1])],
  ['an HTTP request', Buffer.from('GET / HT')],
  ['a TLS hello', Buffer.from([0x16, 0x03, 0x01, 0x02, 0x00, 0x01])],
])('recognizes %s', (looksLike, start) => {
  expect(describeInvalidFrame(start)).toBe(looksLike);
});
