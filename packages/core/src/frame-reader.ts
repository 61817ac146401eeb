import type { RequestIntake } from './memory/request-intake.ts';
import type { Frame, FrameMemory, Hold, Reservation } from './ports.ts';

/** An invalid frame size, and the first bytes of that frame. */
export type FrameError = { readonly size: number; readonly start: Buffer };

/** Receives a complete frame. If it is in pooled memory, `hold` keeps that memory from being reused until released. */
export type FrameTaker = (bytes: Buffer, hold?: Hold, reservation?: Reservation) => void;

/** Subjects the frames of a client to the node's memory budget. */
export interface FrameAdmission {
  readonly intake: RequestIntake;
  /** `start` has the first bytes of the frame, including its size. */
  isProduce(start: Buffer): boolean;
}

const SIZE_BYTES = 4;
/**
 * The buffer of an incomplete frame is at most this multiple of the bytes received so far, so a client cannot reserve
 * much memory by announcing a large size. Including the connection's own overhead, the factor stays below four.
 */
const GROWTH_FACTOR = 3;
/**
 * The factor for pooled memory. It can be larger because the pool limits the incomplete frames of all connections
 * together.
 */
const POOLED_GROWTH_FACTOR = 64;
/** A frame that waits for memory needs little room, because only bytes that TLS has already decrypted can follow. */
const WAITING_ROOM_BYTES = 1024;
const WAITING_GROWTH_FACTOR = 1.5;

/** All connections read the start of a frame into this buffer. It is consumed before the next connection reads. */
const sharedBuffer = Buffer.allocUnsafeSlow(256 * 1024);
/**
 * Replaces `sharedBuffer` after a large frame. Another large frame usually follows, and a short first read leaves less
 * of it to be copied out of the shared buffer.
 */
const smallSharedBuffer = sharedBuffer.subarray(0, 32 * 1024);
/** The part of `sharedBuffer` that is used on a node with many connections. */
let narrowSharedBuffer = sharedBuffer;

/**
 * Splits a byte stream into frames, each an int32 size followed by that many bytes. A large frame is read from the
 * socket directly into its own buffer, so that its records need no copy. Small frames are copied.
 */
export class FrameReader {
  #maxBytes: number;
  #memory: FrameMemory | undefined;
  readonly #admission: FrameAdmission | undefined;
  #readBuffer = sharedBuffer;
  /** The buffer of an incomplete frame, including its size prefix. It may be shorter than the frame. */
  #partial: Buffer | undefined;
  /** Set if `#partial` is pooled memory. */
  #pooled: Frame | undefined;
  #length = 0;

  /** `maxBytes` limits one frame. Without `memory`, no frame is pooled. */
  constructor(maxBytes: number, memory?: FrameMemory, admission?: FrameAdmission) {
    this.#admission = admission;
    this.#maxBytes = maxBytes;
    this.#memory = memory;
  }

  /** Raises the limits, for example after the connection has authenticated. */
  widen(maxBytes: number, memory: FrameMemory): void {
    this.#maxBytes = maxBytes;
    this.#memory = memory;
  }

  /** The buffer for the next read. It may be shared, so `arrived` must be called before another connection reads. */
  get room(): Buffer {
    return this.#partial?.subarray(this.#length) ?? this.#sharedRoom;
  }

  get #sharedRoom(): Buffer {
    const bytesMax = this.#admission?.intake.readBytesMax ?? sharedBuffer.length;
    if (bytesMax >= this.#readBuffer.length) return this.#readBuffer;
    const bytes = Math.floor(bytesMax);
    if (narrowSharedBuffer.length !== bytes) narrowSharedBuffer = sharedBuffer.subarray(0, bytes);
    return narrowSharedBuffer;
  }

  /** The minimum number of bytes that the current frame still needs, or 0 between frames. */
  get lackingBytes(): number {
    return this.#partial === undefined ? 0 : this.#partial.length - this.#length;
  }

  /** The memory held for an incomplete frame. */
  get heldBytes(): number {
    return this.#partial?.length ?? 0;
  }

  /**
   * Consumes `bytes` bytes of `room`, and calls `take` for each complete frame. After an error, close the connection.
   */
  arrived(bytes: number, take: FrameTaker): FrameError | undefined {
    if (this.#partial === undefined) return this.#split(sharedBuffer, bytes, take);
    this.#length += bytes;
    this.#admission?.intake.received(this.#length);
    if (this.#length < this.#partial.length) return undefined;
    const [filled, pooled] = [this.#partial, this.#pooled];
    this.#partial = this.#pooled = undefined;
    const size = filled.readInt32BE(0);
    if (filled.length < SIZE_BYTES + size || !this.#isValidSize(size)) return this.#split(filled, filled.length, take);
    if (pooled !== undefined && size > sharedBuffer.length) this.#readBuffer = smallSharedBuffer;
    pooled?.finish();
    take(filled.subarray(SIZE_BYTES), pooled, this.#admission?.intake.complete());
    return undefined;
  }

  /**
   * Called when the connection ends. An incomplete frame is not recycled, because the socket may still read into it.
   */
  close(): void {
    this.#memory = undefined;
    this.#pooled?.finish();
    this.#admission?.intake.close();
  }

  #split(bytes: Buffer, length: number, take: FrameTaker): FrameError | undefined {
    this.#readBuffer = sharedBuffer;
    let at = 0;
    while (at + SIZE_BYTES <= length) {
      const size = bytes.readInt32BE(at);
      if (!this.#isValidSize(size)) return { size, start: Buffer.from(bytes.subarray(at, Math.min(at + 8, length))) };
      const end = at + SIZE_BYTES + size;
      if (end > length) break;
      this.#copy(bytes, at + SIZE_BYTES, end, take);
      at = end;
    }
    if (at < length) this.#startPartial(bytes.subarray(at, length), bytes === sharedBuffer);
    return undefined;
  }

  #copy(source: Buffer, start: number, end: number, take: FrameTaker): void {
    const pooled = this.#memory?.take(end - start);
    const frame = pooled?.bytes ?? Buffer.allocUnsafe(end - start);
    source.copy(frame, 0, start, end);
    pooled?.finish();
    take(frame, pooled);
  }

  #startPartial(start: Buffer, isFirstRead: boolean): void {
    const { length } = start;
    const whole = length < SIZE_BYTES ? SIZE_BYTES : SIZE_BYTES + start.readInt32BE(0);
    const admission = this.#admission?.intake.admit(whole, length, this.#admission.isProduce(start)) ?? 'small';
    let bytes = Math.min(Math.max(length * GROWTH_FACTOR, SIZE_BYTES), whole);
    // The last step stays large, because both of its buffers are in memory at once.
    if (bytes < whole) bytes = Math.min(bytes, Math.ceil(whole / GROWTH_FACTOR));
    if (admission === 'waiting' && !this.#admission!.intake.isReading)
      bytes = Math.min(bytes, isFirstRead ? length + WAITING_ROOM_BYTES : Math.ceil(length * WAITING_GROWTH_FACTOR));
    const mayPool = admission !== 'waiting' && length >= SIZE_BYTES && whole <= length * POOLED_GROWTH_FACTOR;
    this.#pooled = mayPool ? this.#memory?.take(whole) : undefined;
    this.#partial = this.#pooled?.bytes ?? Buffer.allocUnsafeSlow(bytes);
    this.#length = start.copy(this.#partial);
  }

  #isValidSize(size: number): boolean {
    return size >= 0 && size <= this.#maxBytes;
  }
}
