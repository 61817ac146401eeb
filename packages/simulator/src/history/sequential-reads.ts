import { firstIndex, getOrCreate } from '@moldau/core';
import type { FinalRead, HistoryCheck, Read } from './client-history.ts';

/** A consumer that does not seek sees every record once, in order (Jepsen's poll-skip and nonmonotonic-poll checks). */
export class SequentialReads implements HistoryCheck {
  readonly name = 'P18 a consumer neither skips nor repeats';
  compared = 0;
  /** The last offset read, by `consumer/partition`. */
  readonly #positions = new Map<string, number>();
  /** For each partition, the offset ranges that a consumer skipped. They must contain no record. */
  readonly #gaps = new Map<number, { readonly after: number; readonly before: number }[]>();

  read({ consumer, partition, offset }: Read): string | undefined {
    const key = `${consumer}/${partition}`;
    const last = this.#positions.get(key);
    this.#positions.set(key, offset);
    if (last === undefined) return undefined;
    this.compared++;
    if (offset <= last) return `consumer ${consumer} read offset ${offset} of partition ${partition} after ${last}`;
    if (offset > last + 1) {
      getOrCreate(this.#gaps, partition, () => []).push({ after: last, before: offset });
    }
    return undefined;
  }

  moved(consumer: number, partition: number): void {
    this.#positions.delete(`${consumer}/${partition}`);
  }

  finalRead({ partition, records }: FinalRead): string | undefined {
    const offsets = records.map((record) => record.offset);
    for (const { after, before } of this.#gaps.get(partition) ?? []) {
      const skipped = offsets[firstAbove(offsets, after)];
      if (skipped !== undefined && skipped < before)
        return `a consumer of partition ${partition} went from offset ${after} to ${before} over a record at ${skipped}`;
    }
    return undefined;
  }
}

/** Returns the index of the first number above `limit` in an ascending list. */
function firstAbove(ascending: readonly number[], limit: number): number {
  return firstIndex(0, ascending.length, (index) => ascending[index]! > limit);
}
