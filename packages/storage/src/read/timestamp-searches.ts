import type { Yield } from '@moldau/core';
import type { DecompressionMeter } from '@moldau/records';

/** The most searches that run at once. Each holds a block of its segment in memory. */
const RUNNING_MAX = 64;
/** All searches together decompress about this much in one event-loop iteration, or one larger batch. */
const SLICE_BYTES = 1024 * 1024;

/** Shares memory and the event loop among the searches by timestamp in all logs: one ListOffsets request can start thousands. */
export class TimestampSearches {
  readonly pause: Yield;
  readonly #meter: DecompressionMeter = { bytes: 0 };
  readonly #waiting = new Set<() => void>();
  #running = 0;
  #lastDecompression: Promise<unknown> = Promise.resolve();

  constructor(pause: Yield) {
    this.pause = pause;
  }

  /** Starts the search at once, or when earlier ones have ended. */
  async run<Found>(search: () => Promise<Found>): Promise<Found> {
    if (this.#running < RUNNING_MAX) this.#running++;
    else await new Promise<void>((start) => this.#waiting.add(start));
    try {
      return await search();
    } finally {
      const [next] = this.#waiting;
      if (next === undefined) this.#running--;
      else {
        this.#waiting.delete(next);
        next();
      }
    }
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
