import { describe, expect, test } from 'vitest';
import { ByteReader } from '../byte-reader.ts';
import { compress, withDecompressed } from '../compression.ts';

const MiB = 1024 * 1024;
const LIMIT = 8 * MiB;

describe.each(['gzip', 'zstd'] as const)('a %s batch that is too large for the scratch buffer', (codec) => {
  const [first, second] = [Buffer.alloc(LIMIT, 'first'), Buffer.alloc(5 * MiB, 'second')];
  const [compressedFirst, compressedSecond] = [compress(codec, first), compress(codec, second)];
  const equals = (output: ByteReader, expected: Buffer) => expected.equals(output.bytes(output.remaining));
  /** Checks the output, and returns the memory that held it. */
  const memoryFor = (compressed: Buffer, expected: Buffer) =>
    withDecompressed(codec, new ByteReader(compressed), LIMIT, (output) => {
      expect(equals(output, expected)).toBe(true);
      return output.buffer.buffer;
    });

  test('reuses the memory of the previous one', () => {
    expect(memoryFor(compressedFirst, first) === memoryFor(compressedSecond, second)).toBe(true);
  });

  test('does not overwrite one that is still being read', () => {
    withDecompressed(codec, new ByteReader(compressedFirst), LIMIT, (output) => {
      memoryFor(compressedSecond, second);
      expect(equals(output, first)).toBe(true);
    });
  });

  test('gets new memory after many small batches', () => {
    const memory = memoryFor(compressedFirst, first);
    const small = Buffer.from('small');
    const compressed = compress(codec, small);
    for (let i = 0; i < 1000; i++) memoryFor(compressed, small);
    expect(memoryFor(compressedFirst, first) === memory).toBe(false);
  });

  test('is rejected one byte above the limit', () => {
    const decode = () => withDecompressed(codec, new ByteReader(compressedFirst), LIMIT - 1, () => {});
    expect(decode).toThrow(`exceeds ${LIMIT - 1} bytes`);
  });
});
