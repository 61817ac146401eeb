// Node's synchronous functions construct a stream, a native context and an output buffer for each call. Only the
// private handle of a stream can decompress synchronously into given memory, so this file uses it, after a self-test.
import type { Gunzip } from 'node:zlib';
import { DECLINED, scratch } from './scratch-buffer.ts';

/** A stream of `node:zlib`, with the two private members that Node's synchronous functions use. */
export interface ZlibStream extends Gunzip {
  reset(): void;
  readonly _handle: {
    writeSync(flush: number, input: Buffer, at: number, bytes: number, output: Buffer, to: number, space: number): void;
  };
  /** After a write: the unused bytes of the output, and the unread bytes of the input. */
  readonly _writeState: Uint32Array;
}

export interface ZlibFormat {
  createStream(): Gunzip;
  /** The flush mode that ends the input. */
  readonly finish: number;
  /** Whether a context that has reached the end of one input needs a reset before the next. */
  readonly needsReset: boolean;
  /** SELF_TEST_TEXT in this format, as hexadecimal digits. */
  readonly selfTest: string;
}

const SELF_TEST_TEXT = 'Moldau';

/** One native decompression context, which is created on first use and replaced after each failure. */
export class ZlibContext {
  readonly #format: ZlibFormat;
  #stream: ZlibStream | undefined;
  #isSupported: boolean | undefined;

  constructor(format: ZlibFormat) {
    this.#format = format;
  }

  /**
   * Works like a ScratchDecoder, but can write to another `output` of more than `maxBytes`. It declines everything if
   * this version of Node fails the self-test.
   */
  decode(source: Buffer, start: number, end: number, maxBytes: number, output = scratch): number {
    this.#isSupported ??= this.#passesSelfTest();
    return this.#isSupported ? this.#write(source, start, end, maxBytes, output) : DECLINED;
  }

  #write(source: Buffer, start: number, end: number, maxBytes: number, output: Buffer): number {
    // A failure destroys the stream at once, and emits the error later.
    this.#stream ??= this.#format.createStream().on('error', () => {}) as ZlibStream;
    const stream = this.#stream;
    // The context has finished only if it leaves some space unused.
    const space = maxBytes + 1;
    stream._handle.writeSync(this.#format.finish, source, start, end - start, output, 0, space);
    const unused = stream._writeState[0]!;
    if (stream.destroyed || unused === 0 || stream._writeState[1] !== 0) {
      stream.destroy();
      this.#stream = undefined;
      return DECLINED;
    }
    if (this.#format.needsReset) stream.reset();
    return space - unused;
  }

  /** A context must work twice in a row, stop at the size limit, and report corrupt input. */
  #passesSelfTest(): boolean {
    const valid = Buffer.from(this.#format.selfTest, 'hex');
    const corrupt = Buffer.from(valid);
    corrupt[corrupt.length - 1]! ^= 1;
    const { length } = SELF_TEST_TEXT;
    const decode = (input: Buffer, maxBytes: number): string | undefined => {
      scratch.fill(0, 0, length);
      const size = this.#write(input, 0, input.length, maxBytes, scratch);
      return size === DECLINED ? undefined : scratch.toString('latin1', 0, size);
    };
    try {
      return (
        decode(valid, length) === SELF_TEST_TEXT &&
        decode(valid, length) === SELF_TEST_TEXT &&
        decode(corrupt, length) === undefined &&
        decode(valid, length - 1) === undefined
      );
    } catch {
      return false;
    }
  }
}
