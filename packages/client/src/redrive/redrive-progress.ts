// The group `redrive.TOPIC` stores which letters are handled: all below its offset, and those that the offset's
// metadata lists. A reader that ignores the metadata sends these letters again, and loses none.
// docs/reference/data-directory.md describes the format.
import { redriveGroup, type Uuid } from '@moldau/core';
import type { Admin } from '../admin.ts';
import { appendRange, type OffsetRange, type OffsetRanges } from './offset-ranges.ts';

/** By partition, the offsets that need no redrive. */
export type Progress = Map<number, OffsetRanges>;

export interface LetterTopic {
  readonly topic: string;
  readonly topicId: Uuid;
}

export interface StoredProgress {
  readonly offset: number;
  readonly metadata: string;
}

/** The default of `offset.metadata.max.bytes`. */
export const METADATA_MAX = 4096;

export async function readProgress(admin: Admin, { topic, topicId }: LetterTopic): Promise<Progress> {
  const stored = (await admin.groupOffsets(redriveGroup(topic))).filter((entry) => entry.topic === topic);
  return new Map(stored.map((entry) => [entry.partition, decodeProgress(topicId, entry)]));
}

/** Returns the first offset that is not handled. */
export function offsetOf(handled: OffsetRanges): number {
  return handled[0]?.[0] === 0 ? handled[0][1] : 0;
}

/** Whether the offset alone does not describe the progress. */
export function needsMetadata(handled: OffsetRanges): boolean {
  return (handled.at(-1)?.[0] ?? 0) > 0;
}

/** The metadata lists the bounds of the ranges, each as its distance from the one before, or from the offset. */
export function encodeProgress(topicId: Uuid, handled: OffsetRanges): StoredProgress {
  const offset = offsetOf(handled);
  const bounds = handled.slice(offset > 0 ? 1 : 0).flat();
  const distances = bounds.map((bound, index) => bound - (bounds[index - 1] ?? offset));
  return { offset, metadata: prefixOf(topicId, offset) + distances.join() };
}

/** Ignores metadata that was written for another topic or with another offset, as after a copy of the group. */
export function decodeProgress(topicId: Uuid, { offset, metadata }: StoredProgress): OffsetRanges {
  const handled: OffsetRange[] = [];
  appendRange(handled, [0, offset]);
  const prefix = prefixOf(topicId, offset);
  const listed = metadata.startsWith(prefix) ? metadata.slice(prefix.length) : '';
  if (!/^\d+,\d+(,\d+,\d+)* *$/.test(listed)) return handled;
  let bound = offset;
  for (const [, gap, length] of listed.matchAll(/(\d+),(\d+)/g)) {
    const from = bound + Number(gap);
    bound = from + Number(length);
    appendRange(handled, [from, bound]);
  }
  return handled;
}

function prefixOf(topicId: Uuid, offset: number): string {
  return `redriven:1:${topicId}:${offset}:`;
}
