// gzip and zstd as Node has them. Both grow their output as they go, and stop soon after the bound.
import * as zlib from 'node:zlib';
import { MoldauError } from '@moldau/core';

/** Most records unfold to less than so many times their packed size. A decoder that needs more joins the parts it has. */
const USUAL_RATIO = 4;
const CHUNK_BYTES_MIN = 1024;
const SMALL_CHUNKS_MAX = 128;
const LARGE_CHUNK_BYTES = 128 * 1024;
/** A writer makes one frame of a batch, or a few. Thousands of empty ones would only keep a reader busy. */
const FRAMES_MAX = 1000;

export function compressGzip(bytes: Buffer, maxBytes: number | undefined): Buffer {
  try {
    return zlib.gzipSync(bytes, maxBytes === undefined ? {} : { maxOutputLength: Math.max(maxBytes, 1) });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_BUFFER_TOO_LARGE') throw error;
    throw new MoldauError('MESSAGE_TOO_LARGE', `compressed with gzip, the batch exceeds ${maxBytes} bytes`);
  }
}

export function decompressGzip(bytes: Buffer, maxBytes: number): Buffer {
  return inFittingChunks(outputOptions(bytes, maxBytes), (options) =>
    trimmed(zlib.gunzipSync(bytes, options), options.chunkSize),
  );
}

/** Node's decoder ends with the first frame and says nothing of the others. */
export function decompressZstd(bytes: Buffer, maxBytes: number): Buffer {
  const parts: Buffer[] = [];
  let room = maxBytes;
  for (let at = 0; at < bytes.length || parts.length === 0; ) {
    if (parts.length === FRAMES_MAX) throw new MoldauError('CORRUPT_MESSAGE', `more than ${FRAMES_MAX} zstd frames`);
    const rest = bytes.subarray(at);
    const { buffer, engine } = inFittingChunks(outputOptions(rest, room, parts.length), (options) => {
      const decoded = zlib.zstdDecompressSync(rest, { ...options, info: true }) as unknown as Decoded;
      return { buffer: trimmed(decoded.buffer, options.chunkSize), engine: decoded.engine };
    });
    parts.push(buffer);
    at += engine.bytesWritten;
    room -= buffer.length;
    if (room < 0) throw new MoldauError('MESSAGE_TOO_LARGE', `zstd data unfolds to more than ${maxBytes} bytes`);
  }
  return parts.length === 1 ? parts[0]! : Buffer.concat(parts);
}

/** What Node answers with `info`, though its types do not say so. */
interface Decoded {
  readonly buffer: Buffer;
  /** `bytesWritten`: to the decoder. */
  readonly engine: { readonly bytesWritten: number };
}

interface OutputOptions {
  readonly maxOutputLength: number;
  readonly chunkSize: number;
}

/** Data that compresses extremely well would fill thousands of tiny chunks, so it starts over with larger ones. */
function inFittingChunks<Output>(options: OutputOptions, decode: (options: OutputOptions) => Output): Output {
  const { chunkSize, maxOutputLength } = options;
  const firstLimit = chunkSize * SMALL_CHUNKS_MAX;
  if (chunkSize >= LARGE_CHUNK_BYTES || firstLimit >= maxOutputLength) return decode(options);
  try {
    return decode({ chunkSize, maxOutputLength: firstLimit });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_BUFFER_TOO_LARGE') throw error;
    return decode({ chunkSize: LARGE_CHUNK_BYTES, maxOutputLength });
  }
}

/** Where one frame has ended, the next one probably ends soon, too. */
function outputOptions(bytes: Buffer, maxBytes: number, frame = 0): OutputOptions {
  const maxOutputLength = Math.max(maxBytes, 1);
  const chunkSize = Math.max(Math.floor((bytes.length * USUAL_RATIO) / 2 ** frame), CHUNK_BYTES_MIN);
  return { maxOutputLength, chunkSize: Math.min(chunkSize, maxOutputLength + CHUNK_BYTES_MIN) };
}

/** Whoever keeps a record should not keep the room that was ready for more. */
function trimmed(output: Buffer, chunkBytes: number): Buffer {
  return output.length * 2 < chunkBytes ? Buffer.from(output) : output;
}
