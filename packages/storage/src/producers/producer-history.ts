import type { Instant, Offset, Timestamp } from '@moldau/core';
import type { ProducerStateEntry } from './producer-state-entry.ts';

/** The numbers that one entry takes. `at` is the first. */
const FIELDS = 9;

/**
 * One producer's entries in one partition, oldest first. There is always at least one. They are stored as plain
 * numbers, because an object for each batch would live long enough to burden the garbage collector.
 */
export class ProducerHistory {
  /** When `ProducerState.expire` first saw the latest entry. */
  idleSince: Instant | undefined = undefined;
  readonly #numbers: number[] = [];
  /** The entries lie between these two indexes of `#numbers`. */
  #start = 0;
  #end = 0;

  constructor(entries: readonly ProducerStateEntry[]) {
    for (const entry of entries) this.push(entry);
  }

  get last(): ProducerStateEntry {
    return this.#read(this.#end - FIELDS);
  }

  /** The last `count` entries below `endOffset`, oldest first. */
  below(endOffset: number, count = Number.POSITIVE_INFINITY): ProducerStateEntry[] {
    const end = this.#endBelow(endOffset);
    const entries: ProducerStateEntry[] = [];
    for (let index = Math.max(this.#start, end - count * FIELDS); index < end; index += FIELDS)
      entries.push(this.#read(index));
    return entries;
  }

  findLast(matches: (entry: ProducerStateEntry) => boolean): ProducerStateEntry | undefined {
    for (let index = this.#end - FIELDS; index >= this.#start; index -= FIELDS) {
      const entry = this.#read(index);
      if (matches(entry)) return entry;
    }
    return undefined;
  }

  push(entry: ProducerStateEntry): void {
    const numbers = this.#numbers;
    const index = this.#end;
    numbers[index] = entry.at;
    numbers[index + 1] = entry.epoch;
    numbers[index + 2] = entry.firstSequence;
    numbers[index + 3] = entry.lastSequence;
    numbers[index + 4] = entry.lastOffset;
    numbers[index + 5] = entry.offsetDelta;
    numbers[index + 6] = entry.timestamp;
    numbers[index + 7] = entry.coordinatorEpoch;
    numbers[index + 8] = entry.transactionStart;
    this.#end = index + FIELDS;
    this.idleSince = undefined;
  }

  /** Drops the oldest entries, but keeps `kept` entries below `offset`. */
  trim(offset: Offset, kept: number): void {
    const numbers = this.#numbers;
    let start = this.#start;
    while (start + kept * FIELDS < this.#end && numbers[start + kept * FIELDS]! < offset) start += FIELDS;
    this.#start = start;
    const used = this.#end - start;
    if (start < used) return;
    for (let index = 0; index < used; index++) numbers[index] = numbers[start + index]!;
    this.#start = 0;
    this.#end = used;
    if (numbers.length > 4 * used) numbers.length = used;
  }

  /** Drops the entries from `endOffset` on. If none remains, it returns false and the history must be discarded. */
  truncateTo(endOffset: Offset): boolean {
    const end = this.#endBelow(endOffset);
    if (end < this.#end) this.idleSince = undefined;
    this.#end = end;
    return end > this.#start;
  }

  #endBelow(offset: number): number {
    let end = this.#end;
    while (end > this.#start && this.#numbers[end - FIELDS]! >= offset) end -= FIELDS;
    return end;
  }

  #read(index: number): ProducerStateEntry {
    const numbers = this.#numbers;
    return {
      at: numbers[index] as Offset,
      epoch: numbers[index + 1]!,
      firstSequence: numbers[index + 2]!,
      lastSequence: numbers[index + 3]!,
      lastOffset: numbers[index + 4] as Offset,
      offsetDelta: numbers[index + 5]!,
      timestamp: numbers[index + 6] as Timestamp,
      coordinatorEpoch: numbers[index + 7]!,
      transactionStart: numbers[index + 8] as Offset,
    };
  }
}
