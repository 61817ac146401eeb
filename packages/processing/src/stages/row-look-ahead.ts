import type { ConsumerRecord } from '@moldau/client';
import { RECORD_OBJECT_BYTES, sizeOf } from '@moldau/client/internal';
import { TimeHeap } from '@moldau/core';
import type { InputQueue } from '../task/input-queue.ts';

/** The memory of the waiting rows in which a table looks for earlier ones. */
export const LOOK_AHEAD_BYTES: number = 256 * 1024;

interface DelayedRow {
  readonly at: number;
  readonly record: ConsumerRecord;
}

/**
 * The batches of concurrent producers interleave, so a row may follow a later row of another key in its partition. By its
 * stream time it would come after its own events. This class finds such rows among the next ones of a table.
 *
 * It stores nothing. After a restore the same rows are found again, and applying them twice changes nothing.
 */
export class RowLookAhead {
  readonly #queue: InputQueue;
  readonly #timeOf: (record: ConsumerRecord) => number | undefined;
  readonly #streamTime: () => number;
  readonly #delayed = new TimeHeap<DelayedRow>();
  /** The offsets of the rows that `takeUpTo` has returned, until their turn comes. */
  readonly #early = new Set<number>();
  /** The waiting rows that it has seen: their number, their memory, and the highest time of the partition up to them. */
  #count = 0;
  #bytes = 0;
  #latest = Number.NEGATIVE_INFINITY;

  /** `timeOf` returns undefined for a row that must wait for its turn. */
  constructor(queue: InputQueue, streamTime: () => number, timeOf: (record: ConsumerRecord) => number | undefined) {
    this.#queue = queue;
    this.#streamTime = streamTime;
    this.#timeOf = timeOf;
  }

  /** Called before the queue's next row is taken. Returns whether `takeUpTo` has already returned it. */
  pass(record: ConsumerRecord): boolean {
    if (this.#count > 0) [this.#count, this.#bytes] = [this.#count - 1, this.#bytes - memoryOf(record)];
    return this.#early.delete(record.offset);
  }

  /** Returns the waiting rows up to this time, except those that follow a later row of their own key. */
  takeUpTo(time: number): ConsumerRecord[] {
    this.#latest = Math.max(this.#latest, this.#streamTime());
    const { records, taken, offset, lookAheadBytes } = this.#queue;
    for (; this.#bytes < lookAheadBytes && taken + this.#count < records.length; this.#count++) {
      const record = records[taken + this.#count]!;
      const at = this.#timeOf(record);
      this.#bytes += memoryOf(record);
      if (at !== undefined && at < this.#latest) this.#delayed.push({ at, record });
      else this.#latest = at ?? this.#latest;
    }
    const due: ConsumerRecord[] = [];
    for (; (this.#delayed.first?.at ?? Number.POSITIVE_INFINITY) <= time; this.#delayed.dropFirst())
      if (this.#delayed.first!.record.offset >= offset) due.push(this.#delayed.first!.record);
    const early: ConsumerRecord[] = [];
    for (const record of due.sort((a, b) => a.offset - b.offset)) {
      const blockedUntil = this.#blockedUntil(record);
      if (blockedUntil === undefined) {
        this.#early.add(record.offset);
        early.push(record);
      } else this.#delayed.push({ at: blockedUntil, record });
    }
    return early;
  }

  /** The time of a waiting row of the same key that precedes this one. */
  #blockedUntil({ key, offset }: ConsumerRecord): number | undefined {
    const { records, taken } = this.#queue;
    for (let index = taken; records[index]!.offset < offset; index++) {
      const row = records[index]!;
      const at = row.key?.equals(key!) && !this.#early.has(row.offset) ? this.#timeOf(row) : undefined;
      if (at !== undefined) return at;
    }
    return undefined;
  }
}

function memoryOf(record: ConsumerRecord): number {
  return RECORD_OBJECT_BYTES + sizeOf(record);
}
