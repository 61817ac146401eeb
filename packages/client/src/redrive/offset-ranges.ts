import { firstIndex } from '@moldau/core';

/** The offsets from `from` up to, but not including, `to`. */
export type OffsetRange = readonly [from: number, to: number];

/** A set of offsets, as ascending ranges that are not empty and do not touch. */
export type OffsetRanges = readonly OffsetRange[];

/** Adds a range that begins at or after the beginning of the last one. */
export function appendRange(ranges: OffsetRange[], [from, to]: OffsetRange): void {
  if (from >= to) return;
  const last = ranges.at(-1);
  if (last === undefined || last[1] < from) ranges.push([from, to]);
  else ranges[ranges.length - 1] = [last[0], Math.max(last[1], to)];
}

export function unionOf(...sets: readonly OffsetRanges[]): OffsetRanges {
  const union: OffsetRange[] = [];
  for (const range of sets.flat().sort(([one], [other]) => one - other)) appendRange(union, range);
  return union;
}

export function rangesBelow(ranges: OffsetRanges, end: number): OffsetRanges {
  return ranges.filter(([from]) => from < end).map(([from, to]) => [from, Math.min(to, end)]);
}

export function hasOffset(ranges: OffsetRanges, offset: number): boolean {
  const range = ranges[firstIndex(0, ranges.length, (index) => ranges[index]![1] > offset)];
  return range !== undefined && range[0] <= offset;
}
