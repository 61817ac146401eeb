import { describe, expect, test } from 'vitest';
import { type FrameError, FrameReader } from './frame-reader.ts';

function frame(text: string): Buffer {
  const size = Buffer.alloc(4);
  size.writeInt32BE(text.length);
  return Buffer.concat([size, Buffer.from(text)]);
}

function read(chunks: readonly Buffer[], maxBytes = 100) {
  const frames: string[] = [];
  const reader = new FrameReader(maxBytes);
  const errors: FrameError[] = [];
  for (const chunk of chunks)
    for (let at = 0; at < chunk.length; ) {
      const read = chunk.copy(reader.room, 0, at);
      errors.push(...[reader.arrived(read, (bytes) => frames.push(bytes.toString())) ?? []].flat());
      at += read;
    }
  return { frames, errors, held: reader.heldBytes };
}

describe('FrameReader', () => {
  const stream = Buffer.concat([frame('one'), frame(''), frame('a longer one'), frame('x')]);

  test('finds the same frames however the bytes are cut', () => {
    for (let size = 1; size <= stream.length; size++) {
      const chunks = [];
      for (let at = 0; at < stream.length; at += size) chunks.push(stream.subarray(at, at + size));
      expect(read(chunks)).toEqual({ frames: ['one', '', 'a longer one', 'x'], errors: [], held: 0 });
    }
  });

  test('holds memory for what has arrived, not for what is announced', () => {
    const large = frame('x'.repeat(1_000_000));
    expect(read([large.subarray(0, 1000)], 2_000_000)).toEqual({ frames: [], errors: [], held: 3000 });
    expect(read([large], 2_000_000)).toEqual({ frames: ['x'.repeat(1_000_000)], errors: [], held: 0 });
  });

  test('gives frames that stay as they are when others are read', () => {
    const frames: Buffer[] = [];
    const reader = new FrameReader(100);
    for (const text of ['one', 'two']) reader.arrived(frame(text).copy(reader.room), (bytes) => frames.push(bytes));
    expect(frames.map(String)).toEqual(['one', 'two']);
  });

  test.each([
    [101, frame('x'.repeat(101))],
    [-1, Buffer.from([0xff, 0xff, 0xff, 0xff, 1])],
  ])('refuses the size %i, and tells how the frame begins', (size, bytes) => {
    expect(read([bytes])).toMatchObject({ frames: [], errors: [{ size, start: bytes.subarray(0, 8) }] });
  });
});
