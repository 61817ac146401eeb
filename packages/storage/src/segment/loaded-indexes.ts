import type { LogSegment } from './log-segment.ts';

/** What of a segment may leave memory. */
interface SegmentPart {
  bytesOf(segment: LogSegment): number;
  unload(segment: LogSegment): void;
}

/** Where batches of an offset or time are. */
export const PLACES: SegmentPart = {
  bytesOf: (segment) => segment.indexBytes,
  unload: (segment) => segment.unloadIndexes(),
};
/** Apart, as readers need those of several segments at once. They are small, or nearly always. */
export const ABORTED: SegmentPart = {
  bytesOf: (segment) => segment.aborted?.bytes ?? 0,
  unload: (segment) => segment.unloadAborted(),
};

/**
 * Indexes of closed segments that are in memory. Their files have them too, so when there are too many the first to come
 * leave first. Those of growing segments stay and are not counted.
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

  /** The segment grows again, or is gone. */
  forget(segment: LogSegment): void {
    this.#bytes -= this.#segments.get(segment) ?? 0;
    this.#segments.delete(segment);
  }
}
