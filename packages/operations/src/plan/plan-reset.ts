import type {
  Cluster,
  ListOffsetsOptions,
  NewGroupOffset,
  OffsetResult,
  StartingPoint,
  TopicPartition,
} from '@moldau/client';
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
  /** The high watermark. */
  readonly end: number;
  /** The last stable offset. */
  readonly stable: number;
}

/**
 * Computes the new offsets and clamps them to each log, because an offset out of range would trigger the consumer's
 * `auto.offset.reset`. `readCommitted` says that the readers are known to wait for transactions, so that the end is the
 * last stable offset for them. A consumer group does not reveal that, and gets the high watermark, as with Kafka's tool.
 */
export async function planReset(
  cluster: Cluster,
  partitions: readonly TopicPartition[],
  committed: ReadonlyMap<string, number>,
  target: ResetTarget,
  { readCommitted = false }: { readonly readCommitted?: boolean } = {},
): Promise<PlannedReset[]> {
  if (partitions.length === 0) return [];
  const find = async (at: Extract<ResetTarget, { kind: 'place' }>['at'], options: ListOffsetsOptions = {}) => {
    const queries = partitions.map(({ topic, partition }) => ({ topic, partition, at }));
    return (await cluster.admin.listOffsets(queries, options)).map(offsetOf);
  };
  const starts = await find('beginning');
  const found = target.kind === 'place' ? await find(target.at) : [];
  const ends = await find('end');
  // In this order, a record that arrives between the lookups is not mistaken for an open transaction.
  const stable = await find('end', { readCommitted: true });
  const each = new Map(
    target.kind === 'each' ? target.offsets.map((given) => [partitionName(given), given.offset]) : [],
  );
  return partitions.map(({ topic, partition }, index) => {
    const place = { topic, partition };
    const log = { start: starts[index]!, end: ends[index]!, stable: stable[index]! };
    const before = committed.get(partitionName(place)) ?? null;
    let wanted: number;
    if (target.kind === 'each') wanted = each.get(partitionName(place))!;
    else wanted = target.kind === 'place' ? found[index]! : wantedOffset(target, place, before);
    const isEnd = wanted < 0 || (target.kind === 'place' && target.at === 'end');
    const planned = isEnd && log.stable < log.end ? endWithTransaction(log, readCommitted) : within(log, wanted);
    return { ...place, before, ...planned };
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

function endWithTransaction({ end, stable }: Log, readCommitted: boolean): Pick<PlannedReset, 'offset' | 'note'> {
  return readCommitted
    ? { offset: stable, note: `a transaction is open here, and the log ends at ${end}` }
    : { offset: end, note: `this skips the first part of an open transaction, which begins at offset ${stable}` };
}

function within({ start, end }: Log, wanted: number): Pick<PlannedReset, 'offset' | 'note'> {
  if (wanted < 0) return { offset: end, note: end > start ? 'the end' : '' };
  if (wanted < start) return { offset: start, note: `the log begins here, after ${wanted}` };
  return wanted > end ? { offset: end, note: `the log ends here, before ${wanted}` } : { offset: wanted, note: '' };
}
