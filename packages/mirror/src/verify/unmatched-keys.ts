import { hash } from 'node:crypto';
import { getOrCreate } from '@moldau/core';
import { type DecodedRecord, decodeControlRecord, isTransactional, producerIdOf } from '@moldau/records';

export type Side = 'here' | 'on the source';

interface Unmatched {
  readonly offset: number;
  readonly side: Side;
}

/** About 100 MB. */
const KEYS_MAX = 500_000;

/**
 * Checks that two compacted logs end with the same value for each key. Each side may have removed any record that a
 * later one replaces, so only the keys whose newest record so far is missing on one side are remembered.
 */
export class UnmatchedKeys {
  /** Set once there were too many keys to remember. */
  hasOverflowed = false;
  readonly #newest = new Map<string, Unmatched>();
  /** What each open transaction has added, because compaction also removes aborted records. */
  readonly #uncommitted = new Map<number, [key: string, entry: Unmatched][]>();

  get isEmpty(): boolean {
    return this.#newest.size === 0;
  }

  onBothSides(key: Buffer | null): void {
    if (key !== null && !this.isEmpty) this.#newest.delete(digest(key));
  }

  onOneSide(side: Side, batch: Buffer, { key, value, offset }: DecodedRecord): void {
    if (key === null || this.hasOverflowed) return;
    const id = digest(key);
    if (value === null) {
      // A value that only the other side has is not deleted by this tombstone.
      if (this.#newest.get(id)?.side === side) this.#newest.delete(id);
      return;
    }
    const entry = { offset, side };
    this.#newest.set(id, entry);
    if (isTransactional(batch)) {
      getOrCreate(this.#uncommitted, producerIdOf(batch), () => []).push([id, entry]);
    }
    if (this.#newest.size <= KEYS_MAX) return;
    this.hasOverflowed = true;
    this.#newest.clear();
    this.#uncommitted.clear();
  }

  onMarker(batch: Buffer): void {
    const added = this.#uncommitted.get(producerIdOf(batch));
    this.#uncommitted.delete(producerIdOf(batch));
    if (added === undefined || decodeControlRecord(batch)?.type !== 'abort') return;
    for (const [id, entry] of added) if (this.#newest.get(id) === entry) this.#newest.delete(id);
  }

  /** At the end of both logs: the first record that is the newest of its key on one side, and missing on the other. */
  first(): Unmatched | undefined {
    let first: Unmatched | undefined;
    for (const entry of this.#newest.values()) if (first === undefined || entry.offset < first.offset) first = entry;
    return first;
  }
}

function digest(key: Buffer): string {
  return hash('sha256', key, 'base64').slice(0, 22);
}
