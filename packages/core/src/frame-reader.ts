import type { Frame, FrameMemory, Hold } from './ports.ts';

/** A size that no frame may have, and the first bytes from there on. */
export type FrameError = { readonly size: number; readonly start: Buffer };

/** `hold` comes with a frame that lies in memory of the pool. */
export type FrameTaker = (bytes: Buffer, hold?: Hold) => void;

const SIZE_BYTES = 4;
/**
 * An announced frame gets so many times the memory of what has arrived of it, so that lies cost their teller. With what its
 * connection weighs it stays below four.
 */
const TRUST = 3;
/** The same for memory of the pool, which has a limit for the unfinished frames of all connections together. */
const TRUST_IN_POOL = 64;

/** Where all connections read what begins a frame: it is looked at before anybody else reads. */
const threshold = Buffer.allocUnsafeSlow(256 * 1024);
/** A large frame is mostly followed by another, and what is read of it here has to be copied. */
const narrowThreshold = threshold.subarray(0, 32 * 1024);

/**
 * Cuts a byte stream into frames (int32 size, then that many bytes). Large frames are read from the socket right into
 * memory of their own, so that their records can stay there; small ones are copied into some.
 */
export class FrameReader {
  #maxBytes: number;
  #memory: FrameMemory | undefined;
  #threshold = threshold;
  /** A frame that is not whole yet, with its size in front, or as much of it as there is memory for. */
  #partial: Buffer | undefined;
  /** Where that lies in the pool. */
  #pooled: Frame | undefined;
  #length = 0;

  /** `maxBytes`: of one frame. Without `memory` all frames are left to the collector. */
  constructor(maxBytes: number, memory?: FrameMemory) {
    this.#maxBytes = maxBytes;
    this.#memory = memory;
  }

  /** For a connection that has earned more trust. */
  widen(maxBytes: number, memory: FrameMemory): void {
    this.#maxBytes = maxBytes;
    this.#memory = memory;
  }

  /** Where the next bytes of the stream belong; until `arrived` is called, nobody else may have the turn. */
  get room(): Buffer {
    return this.#partial?.subarray(this.#length) ?? this.#threshold;
  }

  /** So many bytes at least have to come before a frame is whole; 0 between frames. */
  get lackingBytes(): number {
    return this.#partial === undefined ? 0 : this.#partial.length - this.#length;
  }

  /** Memory held for a frame that is not whole yet. */
  get heldBytes(): number {
    return this.#partial?.length ?? 0;
  }

  /** So many bytes are in `room`. Calls `take` for each frame now whole. After an error the connection must be closed. */
  arrived(bytes: number, take: FrameTaker): FrameError | undefined {
    if (this.#partial === undefined) return this.#cut(threshold.subarray(0, bytes), take);
    this.#length += bytes;
    if (this.#length < this.#partial.length) return undefined;
    const [filled, pooled] = [this.#partial, this.#pooled];
    this.#partial = this.#pooled = undefined;
    const size = filled.readInt32BE(0);
    if (filled.length < SIZE_BYTES + size || !this.#isPossible(size)) return this.#cut(filled, take);
    if (pooled !== undefined && size > threshold.length) this.#threshold = narrowThreshold;
    pooled?.finish();
    take(filled.subarray(SIZE_BYTES), pooled);
    return undefined;
  }

  /** The connection ends. An unfinished frame does not go back to the pool: the socket may still read into it. */
  close(): void {
    this.#memory = undefined;
    this.#pooled?.finish();
  }

  #cut(bytes: Buffer, take: FrameTaker): FrameError | undefined {
    this.#threshold = threshold;
    let at = 0;
    while (at + SIZE_BYTES <= bytes.length) {
      const size = bytes.readInt32BE(at);
      if (!this.#isPossible(size)) return { size, start: Buffer.from(bytes.subarray(at, at + 8)) };
      const end = at + SIZE_BYTES + size;
      if (end > bytes.length) break;
      this.#copy(bytes.subarray(at + SIZE_BYTES, end), take);
      at = end;
    }
    if (at < bytes.length) this.#keep(bytes.subarray(at));
    return undefined;
  }

  #copy(whole: Buffer, take: FrameTaker): void {
    const pooled = this.#memory?.take(whole.length);
    if (pooled === undefined) return take(Buffer.from(whole));
    whole.copy(pooled.bytes);
    pooled.finish();
    take(pooled.bytes, pooled);
  }

  #keep(start: Buffer): void {
    const whole = start.length < SIZE_BYTES ? SIZE_BYTES : SIZE_BYTES + start.readInt32BE(0);
    const isTrusted = start.length >= SIZE_BYTES && whole <= start.length * TRUST_IN_POOL;
    this.#pooled = isTrusted ? this.#memory?.take(whole) : undefined;
    this.#partial =
      this.#pooled?.bytes ?? Buffer.allocUnsafeSlow(Math.min(whole, Math.max(start.length * TRUST, SIZE_BYTES)));
    this.#length = start.copy(this.#partial);
  }

  #isPossible(size: number): boolean {
    return size >= 0 && size <= this.#maxBytes;
  }
}
