// A consumer's memory for records, `fetch.buffer.bytes`. A record passes through three stages, and each has its share:
//
//   | Stage   | Share | What counts                                    | When the share is used up                     |
//   |---------|-------|------------------------------------------------|-----------------------------------------------|
//   | fetched | 1/2   | Responses, and the fetches of a known backlog  | Partitions take turns to be fetched           |
//   | decoded | 1/4   | Decompressed batches, and the records' objects | Partitions take turns to decode a batch       |
//   | backlog | 1/8   | Polled records that wait in `run` or a library | The reader polls only to keep its slots busy  |
//
// The last eighth is for the memory that the backlog's records keep alive beyond their own (backlog-compactor.ts).
// A batch is never split, so each stage may exceed its share by one. The first two stages are only a cache: a partition
// that delivers nothing gives up the memory that another needs, and its batches are decoded or fetched again later.
import { RECORD_OBJECT_BYTES } from './record-memory.ts';

/** The memory of a decoded batch. */
export interface DecodedMemory {
  /** The batch as it was fetched. It is kept so that it can be decoded again. */
  readonly fetched: Buffer;
  /** What the keys and values of a compressed batch are views of. Undefined if the records have no bytes. */
  readonly decompressed: ArrayBufferLike | undefined;
  readonly count: number;
}

/** Counts each allocation once and in full, for as long as anything holds a part of it. */
class Allocations {
  bytes = 0;
  freedBytes = 0;
  readonly #holders = new Map<ArrayBufferLike, number>();

  has(memory: ArrayBufferLike): boolean {
    return this.#holders.has(memory);
  }

  hold(memory: ArrayBufferLike): void {
    const holders = this.#holders.get(memory) ?? 0;
    if (holders === 0) this.bytes += memory.byteLength;
    this.#holders.set(memory, holders + 1);
  }

  release(memory: ArrayBufferLike): void {
    const holders = this.#holders.get(memory)! - 1;
    if (holders > 0) return void this.#holders.set(memory, holders);
    this.#holders.delete(memory);
    this.bytes -= memory.byteLength;
    this.freedBytes += memory.byteLength;
  }
}

/** Returns the limit of each stage. `poll` limits the records that one poll returns. */
export function sharesOf(budget: number) {
  return { fetched: budget / 2, decoded: budget / 4, backlog: budget / 8, poll: budget / 8 } as const;
}

/** Accounts for the buffers of all partitions of a consumer. */
export class MemoryBudget {
  readonly limits: ReturnType<typeof sharesOf>;
  readonly fetched = new Allocations();
  readonly #decompressed = new Allocations();
  #decodedRecords = 0;
  /** The buffers that wait for their turn to decode a batch, the longest first. */
  readonly #waiting = new Set<object>();

  constructor(bytes: number) {
    this.limits = sharesOf(bytes);
  }

  /** The total size of the allocations that the buffers have ever given up. */
  get freedBytes(): number {
    return this.fetched.freedBytes + this.#decompressed.freedBytes;
  }

  /** `idle`: no buffer waits to decode a batch. `next`: the first of them may do so now. `blocked`: none may. */
  get decoding(): 'idle' | 'next' | 'blocked' {
    if (this.#waiting.size === 0) return 'idle';
    return this.#hasDecodingRoom ? 'next' : 'blocked';
  }

  get #hasDecodingRoom(): boolean {
    return this.#decompressed.bytes + this.#decodedRecords * RECORD_OBJECT_BYTES < this.limits.decoded;
  }

  /** Whether a partition's buffer uses this memory. */
  holds(memory: ArrayBufferLike): boolean {
    return this.fetched.has(memory) || this.#decompressed.has(memory);
  }

  /** Returns whether the buffer may decode a batch now. If not, it keeps its turn until it calls `stopWaiting`. */
  mayDecode(buffer: object): boolean {
    const isFirst = this.#waiting.size === 0 || this.#waiting.values().next().value === buffer;
    if (isFirst && this.#hasDecodingRoom) return true;
    this.#waiting.add(buffer);
    return false;
  }

  stopWaiting(buffer: object): void {
    if (this.#waiting.size > 0) this.#waiting.delete(buffer);
  }

  holdDecoded({ fetched, decompressed, count }: DecodedMemory): void {
    this.#decodedRecords += count;
    this.fetched.hold(fetched.buffer);
    if (decompressed !== undefined) this.#decompressed.hold(decompressed);
  }

  releaseDecoded({ fetched, decompressed, count }: DecodedMemory): void {
    this.#decodedRecords -= count;
    this.fetched.release(fetched.buffer);
    if (decompressed !== undefined) this.#decompressed.release(decompressed);
  }
}
