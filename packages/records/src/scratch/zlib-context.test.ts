import { describe, expect, test } from 'vitest';
import { compress } from '../compression.ts';
import { DECLINED } from './scratch-buffer.ts';
import { ZlibContext, type ZlibFormat } from './zlib-context.ts';
import { GZIP, ZSTD } from './zlib-decoders.ts';

describe.each([
  ['gzip', GZIP],
  ['zstd', ZSTD],
] as const)('%s', (codec, format) => {
  const compressed = compress(codec, Buffer.from('plain'));
  const decodeWith = (context: ZlibContext) => context.decode(compressed, 0, compressed.length, 100);

  test('creates no stream after the first batch', () => {
    let streams = 0;
    const createStream = () => {
      streams++;
      return format.createStream();
    };
    const context = new ZlibContext({ ...format, createStream });
    decodeWith(context);
    streams = 0;
    expect([decodeWith(context), decodeWith(context), streams]).toEqual([5, 5, 0]);
  });

  test.each([
    ['has no state array', { _writeState: undefined }],
    ['does not update its state array', { _writeState: new Uint32Array(2) }],
    ['has a handle that cannot write synchronously', { _handle: {} }],
    ['has a handle that writes nothing', { _handle: { writeSync() {}, close() {} } }],
  ])('declines all input if a stream of Node %s', (_change, members) => {
    const changed: ZlibFormat = { ...format, createStream: () => Object.assign(format.createStream(), members) };
    expect(decodeWith(new ZlibContext(changed))).toBe(DECLINED);
  });
});
