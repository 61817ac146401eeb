// Snappy as Kafka's clients write it: raw Snappy blocks in xerial framing. Some clients write a single raw block
// without framing, so the reader accepts both.
import { MoldauError } from '@moldau/core';
import { ByteReader } from './byte-reader.ts';
import { nativeModule } from './native-module.ts';
import { XERIAL_BLOCKS_MAX, XERIAL_MAGIC } from './scratch/snappy-decoder.ts';

interface RawSnappy {
  compressSync(bytes: Buffer): Buffer;
  uncompressSync(bytes: Buffer): Buffer;
}

export const snappyLibrary = nativeModule<RawSnappy>('snappy');

const VERSION = 1;
/** In concatenated streams, the magic number of the next stream appears in place of a block length. */
const NEXT_STREAM = XERIAL_MAGIC.readInt32BE(0);
const HEADER = Buffer.concat([XERIAL_MAGIC, Buffer.from([0, 0, 0, VERSION, 0, 0, 0, VERSION])]);
const BLOCK_BYTES = 32 * 1024;
/** The highest possible compression ratio: a three-byte element copies 64 bytes. */
const RATIO_MAX = 64 / 3;

export function compressSnappy(bytes: Buffer): Buffer {
  const parts: Buffer[] = [HEADER];
  for (let at = 0; at < bytes.length; at += BLOCK_BYTES) {
    const block = snappyLibrary().compressSync(bytes.subarray(at, at + BLOCK_BYTES));
    const length = Buffer.allocUnsafe(4);
    length.writeInt32BE(block.length);
    parts.push(length, block);
  }
  return Buffer.concat(parts);
}

export function decompressSnappy(bytes: Buffer, maxBytes: number): Buffer {
  if (!bytes.subarray(0, XERIAL_MAGIC.length).equals(XERIAL_MAGIC)) return decompressBlock(bytes, maxBytes);
  const reader = new ByteReader(bytes);
  reader.take(HEADER.length);
  const parts: Buffer[] = [];
  let total = 0;
  while (reader.remaining > 0) {
    const length = reader.int32();
    if (length === NEXT_STREAM) {
      reader.take(HEADER.length - 4);
      continue;
    }
    if (parts.length === XERIAL_BLOCKS_MAX) reader.fail(`the batch has more than ${XERIAL_BLOCKS_MAX} Snappy blocks`);
    const block = decompressBlock(reader.bytes(length), maxBytes - total);
    total += block.length;
    parts.push(block);
  }
  return parts.length === 1 ? parts[0]! : Buffer.concat(parts, total);
}

/** The library allocates the size that the block declares, so check that size first (compare CVE-2023-34455). */
function decompressBlock(block: Buffer, maxBytes: number): Buffer {
  const declared = new ByteReader(block).unsignedVarint();
  if (declared > maxBytes) {
    throw new MoldauError('MESSAGE_TOO_LARGE', `decompressed Snappy batch exceeds ${maxBytes} bytes`);
  }
  if (declared > block.length * RATIO_MAX) {
    throw new MoldauError(
      'CORRUPT_MESSAGE',
      `a ${block.length}-byte Snappy block declares ${declared} bytes, which is more than it can decompress to`,
    );
  }
  return snappyLibrary().uncompressSync(block);
}
