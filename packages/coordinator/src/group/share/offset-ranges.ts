import { firstIndex } from '@moldau/core';

export interface OffsetRange<Value> {
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly value: Value;
}

/** Maps offsets to values. Adjacent offsets with the same value share one range, so memory grows with the ranges only. */
export class OffsetRanges<Value> {
  readonly #isSame: (a: Value, b: Value) => boolean;
  /** Sorted and without overlap. */
  readonly #ranges: OffsetRange<Value>[] = [];

  constructor(isSame: (a: Value, b: Value) => boolean = Object.is) {
    this.#isSame = isSame;
  }

  /** All ranges in offset order. The array changes with the next `set`. */
  get all(): readonly OffsetRange<Value>[] {
    return this.#ranges;
  }

  /** The first offset at or after `offset` that has a value. */
  next(offset: number): number | undefined {
    const range = this.#ranges[this.#indexAt(offset)];
    return range && Math.max(range.firstOffset, offset);
  }

  /** Yields the ranges from `offset` on, the first one cut to fit. They must not change meanwhile. */
  *from(offset: number): Generator<OffsetRange<Value>, undefined> {
    for (let i = this.#indexAt(offset); i < this.#ranges.length; i++) {
      const range = this.#ranges[i]!;
      yield range.firstOffset < offset ? { ...range, firstOffset: offset } : range;
    }
  }

  /** The ranges between two offsets, cut to fit. */
  within(firstOffset: number, lastOffset: number): OffsetRange<Value>[] {
    const found: OffsetRange<Value>[] = [];
    if (lastOffset < firstOffset) return found;
    for (let i = this.#indexAt(firstOffset); i < this.#ranges.length; i++) {
      const range = this.#ranges[i]!;
      if (range.firstOffset > lastOffset) break;
      found.push({
        firstOffset: Math.max(range.firstOffset, firstOffset),
        lastOffset: Math.min(range.lastOffset, lastOffset),
        value: range.value,
      });
    }
    return found;
  }

  /** Gives the offsets a value, or with undefined removes them. */
  set(firstOffset: number, lastOffset: number, value: Value | undefined): void {
    if (lastOffset < firstOffset) return;
    const ranges = this.#ranges;
    // A snapshot is built and replayed in offset order, with a range for each delayed record.
    const last = ranges.at(-1);
    if (value !== undefined && last !== undefined && last.lastOffset < firstOffset) {
      const joinsLast = last.lastOffset === firstOffset - 1 && this.#isSame(last.value, value);
      if (joinsLast) ranges[ranges.length - 1] = { firstOffset: last.firstOffset, lastOffset, value };
      else ranges.push({ firstOffset, lastOffset, value });
      return;
    }
    // The ranges that overlap or touch the offsets are replaced by at most three.
    const start = this.#indexAt(firstOffset - 1);
    let end = start;
    while (end < ranges.length && ranges[end]!.firstOffset <= lastOffset + 1) end++;
    const before = end > start && ranges[start]!.firstOffset < firstOffset ? ranges[start] : undefined;
    const after = end > start && ranges[end - 1]!.lastOffset > lastOffset ? ranges[end - 1] : undefined;
    const joinsBefore = value !== undefined && before !== undefined && this.#isSame(before.value, value);
    const joinsAfter = value !== undefined && after !== undefined && this.#isSame(after.value, value);
    const parts: OffsetRange<Value>[] = [];
    if (before && !joinsBefore) parts.push({ ...before, lastOffset: firstOffset - 1 });
    if (value !== undefined)
      parts.push({
        firstOffset: joinsBefore ? before.firstOffset : firstOffset,
        lastOffset: joinsAfter ? after.lastOffset : lastOffset,
        value,
      });
    if (after && !joinsAfter) parts.push({ ...after, firstOffset: lastOffset + 1 });
    ranges.splice(start, end - start, ...parts); // bounded: at most three
  }

  clear(): void {
    this.#ranges.length = 0;
  }

  /** The index of the first range that ends at or after `offset`. */
  #indexAt(offset: number): number {
    return firstIndex(0, this.#ranges.length, (index) => this.#ranges[index]!.lastOffset >= offset);
  }
}
