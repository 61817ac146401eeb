import type { Cluster, NewGroupOffset, OffsetResult, StartingPoint, TopicPartition } from '@moldau/client';
import { partitionName } from '@moldau/core';
import { HttpError } from '../http-error.ts';

/**
 * The target of an offset reset: a log position, the current offset, a fixed offset, a shift, or one offset per
 * partition.
 */
export type ResetTarget =
  | { readonly kind: 'place'; readonly at: Exclude<StartingPoint, { readonly offset: number }> }
  | { readonly kind: 'current' }
  | { readonly kind: 'offset'; readonly offset: number }
  | { readonly kind: 'shift'; readonly by: number }
  | { readonly kind: 'each'; readonly offsets: readonly NewGroupOffset[] };

export interface PlannedReset extends TopicPartition {
  /** The committed offset before the reset, or null if there is none. */
  readonly before: number | null;
  readonly offset: number;
  /** Explains why the offset differs from the requested one. Empty otherwise. */
  readonly note: string;
}

interface Log {
  readonly start: number;
  readonly end: number;
}

/**
 * Computes the new offsets and clamps them to each log, because an offset out of range would trigger the consumer's
 * `auto.offset.reset`.
 */
export async function planReset(
  cluster: Cluster,
  partitions: readonly TopicPartition[],
  committed: ReadonlyMap<string, number>,
  target: ResetTarget,
): Promise<PlannedReset[]> {
  if (partitions.length === 0) return [];
  const find = async (at: Extract<ResetTarget, { kind: 'place' }>['at']) =>
    (await cluster.admin.listOffsets(partitions.map(({ topic, partition }) => ({ topic, partition, at })))).map(
      offsetOf,
    );
  const starts = await find('beginning');
  const found = target.kind === 'place' ? await find(target.at) : [];
  const ends = await find('end');
  const each = new Map(
    target.kind === 'each' ? target.offsets.map((given) => [partitionName(given), given.offset]) : [],
  );
  return partitions.map(({ topic, partition }, index) => {
    const place = { topic, partition };
    const log = { start: starts[index]!, end: ends[index]! };
    const before = committed.get(partitionName(place)) ?? null;
    if (target.kind === 'each') return { ...place, before, ...within(log, each.get(partitionName(place))!) };
    const wanted = target.kind === 'place' ? found[index]! : wantedOffset(target, place, before);
    return { ...place, before, ...within(log, wanted) };
  });
}

function offsetOf({ error, offset }: OffsetResult): number {
  if (error !== undefined) throw error;
  return offset;
}

/** Returns the requested offset, or -1 for the log end. */
function wantedOffset(
  target: Exclude<ResetTarget, { kind: 'place' | 'each' }>,
  place: TopicPartition,
  before: number | null,
): number {
  switch (target.kind) {
    case 'current':
      return before ?? -1;
    case 'offset':
      return target.offset;
    case 'shift':
      if (before !== null) return Math.max(before + target.by, 0);
      throw new HttpError(
        409,
        'NO_OFFSET',
        `${partitionName(place)} has no committed offset to shift`,
        '',
        'set one with --to-earliest or --to-latest, or select other partitions with --topic',
      );
  }
}

function within({ start, end }: Log, wanted: number): { readonly offset: number; readonly note: string } {
  if (wanted < 0) return { offset: end, note: end > start ? 'the end' : '' };
  if (wanted < start) return { offset: start, note: `the log begins here, after ${wanted}` };
  return wanted > end ? { offset: end, note: `the log ends here, before ${wanted}` } : { offset: wanted, note: '' };
}
