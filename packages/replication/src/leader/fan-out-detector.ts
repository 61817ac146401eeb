import type { Offset } from '@moldau/core';

/** A partition with more consumers than this has high fan-out. */
const FEW_CONSUMERS = 5;
/** The score above which fan-out counts as high. The score is capped at twice this value. */
const THRESHOLD = 32;

/**
 * Detects that many consumers read the end of one partition. They all receive the same newest records, so most fetch
 * responses end at the same offset as the previous one.
 */
export class FanOutDetector {
  #end = -1 as Offset;
  #score = 0;

  get isHigh(): boolean {
    return this.#score > THRESHOLD;
  }

  /** Called when a consumer has received all available records, up to `end`. */
  reached(end: Offset): void {
    const change = end === this.#end ? 1 : 1 - FEW_CONSUMERS;
    this.#score = Math.min(Math.max(this.#score + change, 0), 2 * THRESHOLD);
    this.#end = end;
  }
}
