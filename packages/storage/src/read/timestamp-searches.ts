import { countBoundReached, type Metrics, Slots, type Yield } from '@moldau/core';
import type { DecompressionMeter } from '@moldau/records';

/** The most searches that run at once. Each holds a block of its segment in memory. */
const RUNNING_MAX = 64;
/** About the memory of one search. Fewer run at once if they would take more than the batch cache. */
const SEARCH_BYTES = 512 * 1024;
/** All searches together decompress about this much in one event-loop iteration, or one larger batch. */
const SLICE_BYTES = 1024 * 1024;

/** Shares memory and the event loop among the searches by timestamp in all logs: one ListOffsets request can start thousands. */
export class TimestampSearches {
  readonly pause: Yield;
  readonly #meter: DecompressionMeter = { bytes: 0 };
  readonly #slots: Slots;
  #lastDecompression: Promise<unknown> = Promise.resolve();

  constructor({ pause, metrics }: { readonly pause: Yield; readonly metrics: Metrics }, cacheBytes: number) {
    this.pause = pause;
    const count = Math.min(Math.max(Math.floor(cacheBytes / SEARCH_BYTES), 2), RUNNING_MAX);
    this.#slots = new Slots(count, () => countBoundReached(metrics, 'timestamp-searches'));
  }

  /** Starts the search at once, or when earlier ones have ended. */
  run<Found>(search: () => Promise<Found>): Promise<Found> {
    return this.#slots.run(search);
  }

  /** Queues `work`, which decompresses one batch. The queue yields to the event loop after every `SLICE_BYTES`. */
  decompress<Result>(work: (meter: DecompressionMeter) => Result): Promise<Result> {
    const result = this.#lastDecompression.then(async () => {
      if (this.#meter.bytes >= SLICE_BYTES) {
        await this.pause();
        this.#meter.bytes = 0;
      }
      return work(this.#meter);
    });
    this.#lastDecompression = result.catch(() => undefined);
    return result;
  }
}
