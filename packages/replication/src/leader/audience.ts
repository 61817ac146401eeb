import type { Offset } from '@moldau/core';

/** More consumers than these are a crowd. */
const FEW_READERS = 5;
/** So many answers, beyond those of a few readers, show a crowd. As many again are remembered. */
const EVIDENCE = 32;

/**
 * Tells whether a crowd of consumers follows one partition. Each of them gets the same newest records, so most answers end where
 * the one before did.
 */
export class Audience {
  #end = -1 as Offset;
  #surplus = 0;

  get isCrowd(): boolean {
    return this.#surplus > EVIDENCE;
  }

  /** A consumer got records, and has all that there are up to `end`. */
  reached(end: Offset): void {
    const change = end === this.#end ? 1 : 1 - FEW_READERS;
    this.#surplus = Math.min(Math.max(this.#surplus + change, 0), 2 * EVIDENCE);
    this.#end = end;
  }
}
