// The group `redrive.TOPIC` stores which letters are handled: all below its offset, and those that the offset's
// metadata lists. A reader that ignores the metadata sends these letters again, and loses none.
import type { Admin } from '../admin.ts';
import { appendRange, type OffsetRange, type OffsetRanges } from './offset-ranges.ts';

/** By partition, the offsets that need no redrive. */
export type Progress = Map<number, OffsetRanges>;

/** The default of `offset.metadata.max.bytes`. */
export const METADATA_MAX = 4096;
const PREFIX = 'redriven:';

export function redriveGroup(topic: string): string {
  return `redrive.${topic}`;
}

export async function readProgress(admin: Admin, topic: string): Promise<Progress> {
  const stored = (await admin.groupOffsets(redriveGroup(topic))).filter((entry) => entry.topic === topic);
  return new Map(stored.map((entry) => [entry.partition, decodeProgress(entry)]));
}

/** The metadata lists the bounds of the ranges, each as its distance from the one before: `redriven:5,1,3,2` is 5, 9 and 10. */
export function encodeProgress(handled: OffsetRanges): { readonly offset: number; readonly metadata: string } {
  const offset = handled[0]?.[0] === 0 ? handled[0][1] : 0;
  const bounds = handled.slice(offset > 0 ? 1 : 0).flat();
  const distances = bounds.map((bound, index) => bound - (bounds[index - 1] ?? 0));
  return { offset, metadata: bounds.length === 0 ? '' : PREFIX + distances.join() };
}

export function decodeProgress({ offset, metadata }: ReturnType<typeof encodeProgress>): OffsetRanges {
  const handled: OffsetRange[] = [];
  appendRange(handled, [0, offset]);
  let bound = 0;
  for (const [, gap, length] of metadata.startsWith(PREFIX) ? metadata.matchAll(/(\d+),(\d+)/g) : []) {
    const from = bound + Number(gap);
    bound = from + Number(length);
    appendRange(handled, [from, bound]);
  }
  return handled;
}
