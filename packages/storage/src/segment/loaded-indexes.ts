import type { LogSegment } from './log-segment.ts';

/** A kind of segment index that can be evicted from memory. */
interface SegmentPart {
  bytesOf(segment: LogSegment): number;
  unload(segment: LogSegment): void;
}

export const LOOKUP_INDEXES: SegmentPart = {
  bytesOf: (segment) => segment.indexBytes,
  unload: (segment) => segment.unloadIndexes(),
};
/** Transaction indexes have their own budget, because a read needs those of several segments. Most are small. */
export const TRANSACTION_INDEXES: SegmentPart = {
  bytesOf: (segment) => segment.aborted?.bytes ?? 0,
  unload: (segment) => segment.unloadTransactionIndex(),
};

/**
 * Limits the memory for the indexes of closed segments. Indexes are evicted in the order they were loaded, and can be
 * reloaded from their files. Those of active segments are never evicted and are not counted.
 */
export class LoadedIndexes {
  readonly #part: SegmentPart;
  readonly #bytesMax: number;
  #bytes = 0;
  readonly #segments = new Map<LogSegment, number>();

  constructor(part: SegmentPart, bytesMax: number) {
    this.#part = part;
    this.#bytesMax = bytesMax;
  }

  add(segment: LogSegment): void {
    this.forget(segment);
    const bytes = this.#part.bytesOf(segment);
    this.#segments.set(segment, bytes);
    this.#bytes += bytes;
    for (const oldest of this.#segments.keys()) {
      if (this.#bytes <= this.#bytesMax || oldest === segment) return;
      this.forget(oldest);
      this.#part.unload(oldest);
    }
  }

  /** Stops tracking a segment that is active again or has been deleted. */
  forget(segment: LogSegment): void {
    this.#bytes -= this.#segments.get(segment) ?? 0;
    this.#segments.delete(segment);
  }
}
