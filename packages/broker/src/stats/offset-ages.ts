import { IdMap } from '@moldau/coordinator';
import type { Clock } from '@moldau/core';

/** A high watermark, and when it was first seen. */
type Sighting = readonly [highWatermark: number, at: number];

/** The number of sightings that one partition keeps. */
const SIGHTINGS_MAX = 32;
/** The sightings of a partition are forgotten after it has had no observation for this long. */
const FORGET_AFTER_MS = 3_600_000;

/**
 * Estimates for how long offsets have existed, from the high watermarks of earlier observations. It reads no records, so
 * it works for a queue without workers, and does not depend on the producers' timestamps. It never overestimates.
 */
export class OffsetAges {
  readonly #clock: Pick<Clock, 'now'>;
  #current = new IdMap<readonly Sighting[]>();
  #previous = new IdMap<readonly Sighting[]>();
  #rotatedAt: number;

  constructor(clock: Pick<Clock, 'now'>) {
    this.#clock = clock;
    this.#rotatedAt = clock.now();
  }

  /** Notes a partition's high watermark, which is -1 if unknown, and returns the age of `offset` in milliseconds. */
  observe(key: string, offset: number, highWatermark: number): number {
    const now = this.#clock.now();
    if (now >= this.#rotatedAt + FORGET_AFTER_MS)
      [this.#previous, this.#current, this.#rotatedAt] = [this.#current, new IdMap(), now];
    const known = this.#current.get(key) ?? this.#previous.get(key) ?? [];
    // A sighting above the high watermark belongs to a log that was truncated or deleted.
    let sightings = known.filter(([seen]) => seen > offset && (highWatermark < 0 || seen <= highWatermark));
    if (sightings.length >= SIGHTINGS_MAX) sightings = thinned(sightings);
    if (highWatermark > (sightings.at(-1)?.[0] ?? offset)) sightings.push([highWatermark, now]);
    this.#current.set(key, sightings);
    return Math.round(now - (sightings[0]?.[1] ?? now));
  }
}

/** Drops the sighting whose neighbors are closest in time, so that the rest stay evenly spread. */
function thinned(sightings: readonly Sighting[]): Sighting[] {
  const gapAround = (index: number) => sightings[index + 1]![1] - sightings[index - 1]![1];
  let dropped = 1;
  for (let index = 2; index < sightings.length - 1; index++) if (gapAround(index) < gapAround(dropped)) dropped = index;
  return sightings.toSpliced(dropped, 1);
}
