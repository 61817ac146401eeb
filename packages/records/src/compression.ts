import * as zlib from 'node:zlib';
import { MoldauError } from '@moldau/core';
import { compressLz4, decompressLz4 } from './lz4.ts';
import { compressSnappy, decompressSnappy } from './snappy.ts';
import { compressGzip, decompressGzip, decompressZstd } from './zlib-codecs.ts';

interface Codec {
  /** The codec ID in the attributes of a batch. */
  readonly code: number;
  compress(bytes: Buffer, maxBytes: number | undefined): Buffer;
  /** Throws, without allocating more, if the output would exceed `maxBytes`. */
  decompress(bytes: Buffer, maxBytes: number): Buffer;
}

const codecs = {
  none: { code: 0, compress: (bytes) => bytes, decompress: (bytes) => bytes },
  gzip: {
    code: 1,
    compress: compressGzip,
    decompress: decompressGzip,
  },
  snappy: { code: 2, compress: compressSnappy, decompress: decompressSnappy },
  lz4: { code: 3, compress: compressLz4, decompress: decompressLz4 },
  zstd: {
    code: 4,
    compress: (bytes) => zlib.zstdCompressSync(bytes),
    decompress: decompressZstd,
  },
} satisfies Record<string, Codec>;

export type Compression = keyof typeof codecs;

const names = Object.keys(codecs) as Compression[];

export function compressionOfCode(code: number): Compression | undefined {
  return names[code];
}

export function codeOfCompression(compression: Compression): number {
  return codecs[compression].code;
}

/** gzip, the only slow codec, throws MESSAGE_TOO_LARGE as soon as its output exceeds `maxBytes`. The others ignore it. */
export function compress(compression: Compression, bytes: Buffer, maxBytes?: number): Buffer {
  const codec: Codec = codecs[compression];
  return codec.compress(bytes, maxBytes);
}

/**
 * Returns at most `maxBytes`, which must be at least 1. Throws only a MoldauError: MESSAGE_TOO_LARGE if the output is
 * larger, CORRUPT_MESSAGE if the input is invalid, and UNSUPPORTED_COMPRESSION_TYPE if the codec is not installed.
 */
export function decompress(compression: Compression, bytes: Buffer, maxBytes: number): Buffer {
  try {
    const codec: Codec = codecs[compression];
    return codec.decompress(bytes, Math.max(maxBytes, 1));
  } catch (cause) {
    if (cause instanceof MoldauError) throw cause;
    if ((cause as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE') {
      throw new MoldauError('MESSAGE_TOO_LARGE', `decompressed ${compression} batch exceeds ${maxBytes} bytes`);
    }
    throw new MoldauError('CORRUPT_MESSAGE', `${compression} data cannot be decompressed`, { cause });
  }
}
