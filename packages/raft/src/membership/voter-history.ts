import { invariant, type Offset } from '@moldau/core';
import type { VoterSet } from './voter-set.ts';

/** A VotersRecord in the log. */
export interface VoterRecord {
  readonly offset: Offset;
  readonly voters: VoterSet;
}

/**
 * The voter sets in a metadata log, by offset. A set applies from its append, whether or not it is committed, and
 * truncation undoes it (R16). The log updates its history in the same call that changes its records.
 */
export class VoterHistory {
  #records: VoterRecord[] = [];

  /** The newest record. Undefined while the quorum is static. */
  get latest(): VoterRecord | undefined {
    return this.#records.at(-1);
  }

  /** The set that the newest record replaced, if the log still knows it. */
  get previous(): VoterSet | undefined {
    return this.#records.at(-2)?.voters;
  }

  /** The set after all records below `endOffset`. A snapshot that ends there contains this set. */
  at(endOffset: Offset): VoterSet | undefined {
    return this.#records.findLast(({ offset }) => offset < endOffset)?.voters;
  }

  add(offset: Offset, voters: VoterSet): void {
    const { latest } = this;
    invariant(
      latest === undefined || latest.offset < offset,
      `a VotersRecord at offset ${offset} cannot follow the one at offset ${latest?.offset}`,
    );
    this.#records.push({ offset, voters });
  }

  /** Drops the sets from `endOffset` on. */
  truncateTo(endOffset: Offset): void {
    this.#records = this.#records.filter(({ offset }) => offset < endOffset);
  }

  /** Starts again from a snapshot that ends at `endOffset` and contains `voters`. */
  resetTo(endOffset: Offset, voters: VoterSet | undefined): void {
    this.#records = voters === undefined ? [] : [{ offset: (endOffset - 1) as Offset, voters }];
  }
}
