import {
  type DeadlineScheduler,
  type Hold,
  isRegion,
  type Part,
  type ResponseMemory,
  type WheelEntry,
} from '@moldau/core';

/** After this time a fetch responds without the batch for which it lacks the memory, long before its client times out. */
const MEMORY_WAIT_MS = 2000;

/** Keeps the response of one fetch within the broker's memory for responses. File regions need none of it. */
export class FetchAllowance {
  readonly #requestedBytes: number;
  readonly #memory: ResponseMemory | undefined;
  readonly #scheduler: DeadlineScheduler;
  /** The limit of the response that is being built, if it has more than the free bytes in memory. */
  #allowedBytes = Number.POSITIVE_INFINITY;
  #bufferBytes = 0;
  #isLimited = false;
  /** The size of a first batch that did not fit. */
  #lackingBytes = 0;
  #grantedBytes = 0;
  #reservation: Hold | undefined;
  #timeout: WheelEntry | undefined;
  #hasWaited = false;

  constructor(requestedBytes: number, memory: ResponseMemory | undefined, scheduler: DeadlineScheduler) {
    this.#requestedBytes = requestedBytes;
    this.#memory = memory;
    this.#scheduler = scheduler;
  }

  get isLacking(): boolean {
    return this.#lackingBytes > 0;
  }

  /** A fetch waits at most once, and also if other partitions have records, so that those cannot starve a large batch. */
  get mustWait(): boolean {
    return this.#lackingBytes > 0 && !this.#hasWaited;
  }

  /** Whether the fetch has waited in vain. Its client's next fetch may wait again. */
  get isExhausted(): boolean {
    return this.#lackingBytes > 0 && this.#hasWaited;
  }

  /** Starts a new attempt to build the response. */
  begin(): void {
    if (this.#memory !== undefined) this.#allowedBytes = Math.max(this.#memory.allowanceBytes, this.#grantedBytes);
    this.#bufferBytes = 0;
    this.#lackingBytes = 0;
    this.#isLimited = false;
  }

  /** The size limit of the whole response, for the next read. */
  limitFor({ takesRegions }: { readonly takesRegions?: boolean | undefined }): number {
    if (takesRegions && !this.#isLimited) return this.#requestedBytes;
    return Math.min(this.#requestedBytes, this.#allowedBytes);
  }

  /** Whether a response of `bytes` can take this read too. If not, `limitFor` is lower from now on. */
  admits(read: { readonly batches: readonly Part[]; readonly bytes: number }, bytes: number): boolean {
    if (this.#memory === undefined) return true;
    let bufferBytes = this.#bufferBytes;
    for (const part of read.batches) if (!isRegion(part)) bufferBytes += part.length;
    const needsMemory = bufferBytes > this.#memory.freeBytes;
    this.#isLimited ||= needsMemory;
    if (needsMemory && bytes + read.bytes > this.#allowedBytes) return false;
    this.#bufferBytes = bufferBytes;
    return true;
  }

  lacks(bytes: number): void {
    this.#lackingBytes ||= bytes;
  }

  /** Calls `resume` when the lacking bytes are granted, or after a time without them. */
  wait(resume: () => void): void {
    const bytes = this.#lackingBytes;
    this.#hasWaited = true;
    this.#reservation = this.#memory!.reserve(bytes, () => {
      this.#cancelTimeout();
      this.#grantedBytes = bytes;
      resume();
    });
    const expired = () => {
      this.#timeout = undefined;
      this.release();
      resume();
    };
    this.#timeout = this.#scheduler.after(MEMORY_WAIT_MS, { expired });
  }

  release(): void {
    this.#cancelTimeout();
    this.#reservation?.release();
    this.#reservation = undefined;
    this.#grantedBytes = 0;
  }

  #cancelTimeout(): void {
    if (this.#timeout !== undefined) this.#scheduler.cancel(this.#timeout);
    this.#timeout = undefined;
  }
}
