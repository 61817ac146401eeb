import * as zlib from 'node:zlib';
import { MoldauError } from '@moldau/core';
import { ByteReader } from './byte-reader.ts';
import { compressLz4, decompressLz4, lz4Library } from './lz4.ts';
import { countSmallBatch, LARGE_OUTPUT_BYTES_MAX, largeBuffer } from './scratch/large-buffer.ts';
import { decodeLz4 } from './scratch/lz4-decoder.ts';
import { DECLINED, OUTPUT_BYTES_MAX, type ScratchDecoder, scratch } from './scratch/scratch-buffer.ts';
import { decodeSnappy } from './scratch/snappy-decoder.ts';
import { decodeGzip, decodeZstd } from './scratch/zlib-decoders.ts';
import { compressSnappy, decompressSnappy, snappyLibrary } from './snappy.ts';
import { compressGzip, decompressGzip, decompressZstd } from './zlib-codecs.ts';

interface Codec {
  /** The codec ID in the attributes of a batch. */
  readonly code: number;
  compress(bytes: Buffer, maxBytes: number | undefined): Buffer;
  /** Decompresses with the codec's library. Throws, without allocating more, if the output would exceed `maxBytes`. */
  decompress(bytes: Buffer, maxBytes: number): Buffer;
  readonly decode: ScratchDecoder;
  /** Like `decode`, but into `output`. Only the codecs with a very high compression ratio have it. */
  readonly decodeInto?: (source: Buffer, start: number, end: number, maxBytes: number, output: Buffer) => number;
  /** Throws if the library is not installed. */
  readonly loadLibrary?: () => unknown;
}

export type Compression = 'none' | 'gzip' | 'snappy' | 'lz4' | 'zstd';

const codecs: Readonly<Record<Compression, Codec>> = {
  none: { code: 0, compress: (bytes) => bytes, decompress: (bytes) => bytes, decode: () => DECLINED },
  gzip: { code: 1, compress: compressGzip, decompress: decompressGzip, decode: decodeGzip, decodeInto: decodeGzip },
  snappy: {
    code: 2,
    compress: compressSnappy,
    decompress: decompressSnappy,
    decode: decodeSnappy,
    loadLibrary: snappyLibrary,
  },
  lz4: { code: 3, compress: compressLz4, decompress: decompressLz4, decode: decodeLz4, loadLibrary: lz4Library },
  zstd: {
    code: 4,
    compress: (bytes) => zlib.zstdCompressSync(bytes),
    decompress: decompressZstd,
    decode: decodeZstd,
    decodeInto: decodeZstd,
  },
};

const names = Object.keys(codecs) as Compression[];

export function compressionOfCode(code: number): Compression | undefined {
  return names[code];
}

export function codeOfCompression(compression: Compression): number {
  return codecs[compression].code;
}

/** gzip, the only slow codec, throws MESSAGE_TOO_LARGE as soon as its output exceeds `maxBytes`. The others ignore it. */
export function compress(compression: Compression, bytes: Buffer, maxBytes?: number): Buffer {
  const codec = codecs[compression];
  return codec.compress(bytes, maxBytes);
}

/**
 * Returns at most `maxBytes`, which must be at least 1. Throws only a MoldauError: MESSAGE_TOO_LARGE if the output is
 * larger, CORRUPT_MESSAGE if the input is invalid, and UNSUPPORTED_COMPRESSION_TYPE if the codec is not installed.
 */
export function decompress(compression: Compression, bytes: Buffer, maxBytes: number): Buffer {
  const size = decompressIntoScratch(compression, bytes, 0, bytes.length, maxBytes);
  if (size === DECLINED) return decompressWithLibrary(compression, bytes, maxBytes);
  const output = Buffer.allocUnsafe(size);
  scratch.copy(output, 0, 0, size);
  return output;
}

/** Whether a caller of `withDecompressed` is reading the scratch buffer or the large buffer. */
let isScratchInUse = false;

/**
 * Like `decompress`, but usually allocates no buffer. The bytes of the reader are valid only until `read` returns, and
 * those outside its range belong to other batches.
 */
export function withDecompressed<Result>(
  compression: Compression,
  input: ByteReader,
  maxBytes: number,
  read: (output: ByteReader) => Result,
): Result {
  const { buffer, position, end } = input;
  const size = decompressIntoScratch(compression, buffer, position, end, maxBytes);
  if (size !== DECLINED) countSmallBatch();
  const output = size === DECLINED ? decompressLarge(compression, input, maxBytes) : new ByteReader(scratch, 0, size);
  if (output === undefined)
    return read(new ByteReader(decompressWithLibrary(compression, buffer.subarray(position, end), maxBytes)));
  isScratchInUse = true;
  try {
    return read(output);
  } finally {
    isScratchInUse = false;
  }
}

/** Decompresses into the large buffer. Returns undefined if the codec's library must do it. */
function decompressLarge(compression: Compression, input: ByteReader, maxBytes: number): ByteReader | undefined {
  const { decodeInto } = codecs[compression];
  if (decodeInto === undefined || isScratchInUse || maxBytes <= OUTPUT_BYTES_MAX) return undefined;
  const limit = Math.min(maxBytes, LARGE_OUTPUT_BYTES_MAX);
  const output = largeBuffer(limit);
  const size = decodeInto(input.buffer, input.position, input.end, limit, output);
  return size === DECLINED ? undefined : new ByteReader(output, 0, size);
}

/** Runs the codec's ScratchDecoder. */
export function decompressIntoScratch(
  compression: Compression,
  source: Buffer,
  start: number,
  end: number,
  maxBytes: number,
): number {
  if (isScratchInUse || end <= start) return DECLINED;
  const codec = codecs[compression];
  // A missing library must fail the first batch, and not only a rare large one.
  codec.loadLibrary?.();
  return codec.decode(source, start, end, Math.min(Math.max(maxBytes, 1), OUTPUT_BYTES_MAX));
}

/** Like `decompress`, but never uses the scratch buffer. */
export function decompressWithLibrary(compression: Compression, bytes: Buffer, maxBytes: number): Buffer {
  try {
    const codec = codecs[compression];
    return codec.decompress(bytes, Math.max(maxBytes, 1));
  } catch (cause) {
    if (cause instanceof MoldauError) throw cause;
    if ((cause as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE') {
      throw new MoldauError('MESSAGE_TOO_LARGE', `decompressed ${compression} batch exceeds ${maxBytes} bytes`);
    }
    throw new MoldauError('CORRUPT_MESSAGE', `${compression} data cannot be decompressed`, { cause });
  }
}
