import type { TopicId } from '@moldau/core';
import { type GroupRecord, groupRecords } from '@moldau/kafka-protocol';
import { OffsetRanges } from './offset-ranges.ts';
import {
  isArchiving,
  RecordState,
  type ShareProgress,
  type StoredRange,
  type StoredShareState,
} from './share-state.ts';

type Snapshot = NonNullable<GroupRecord<'ShareSnapshot'>['value']>;
export type ShareHeader = Omit<Snapshot, 'ranges'>;

/** The number of updates between two snapshots. */
const SLOTS = 64;
/** A state with no more ranges than this is always written whole. */
const SMALL_STATE_RANGES = 8;

/**
 * The records of one share-partition in `__consumer_offsets`: a snapshot and the updates after it. Compaction keeps the
 * last record of each key, so a slot is used again only after the next snapshot.
 */
export class SharePartitionLog {
  readonly key: { readonly groupId: string; readonly topicId: TopicId; readonly partition: number };
  /** Undefined without a snapshot. */
  header: ShareHeader | undefined;
  readonly #ranges = new OffsetRanges(isSameState);
  #nextSlot = 0;
  /** The slots that have a record in the log, and so need a tombstone. */
  readonly #usedSlots = new Set<number>();

  constructor(key: SharePartitionLog['key']) {
    this.key = key;
  }

  get isGone(): boolean {
    return this.header === undefined && this.#usedSlots.size === 0;
  }

  get hasArchiving(): boolean {
    return this.#ranges.all.some(({ value }) => isArchiving(value));
  }

  get state(): StoredShareState | undefined {
    if (this.header === undefined) return undefined;
    const { topicId, partition } = this.key;
    const ranges = listed(this.#ranges);
    return { ...this.header, topicId, partition, startOffset: ranges[0]?.firstOffset ?? this.header.endOffset, ranges };
  }

  replay({ type, key, value }: GroupRecord<'ShareSnapshot' | 'ShareUpdate'>): void {
    if (type === 'ShareSnapshot') {
      this.#ranges.clear();
      this.#nextSlot = 0;
      this.header = value === null ? undefined : withoutRanges(value);
      if (value !== null) apply(this.#ranges, value);
      return;
    }
    if (value === null) this.#usedSlots.delete(key.slot);
    else this.#usedSlots.add(key.slot);
    // Compaction may have removed the snapshot that this update belongs to. A later snapshot then replaces both.
    if (value === null || this.header === undefined) return;
    this.header = { ...this.header, ...withoutRanges(value) };
    this.#nextSlot = key.slot + 1;
    apply(this.#ranges, value);
  }

  /** The record that stores a change of an existing state. */
  recordOf(change: ShareProgress): GroupRecord {
    const isSmall = this.#ranges.all.length <= Math.max(SMALL_STATE_RANGES, change.ranges.length);
    if (!isSmall && this.#nextSlot < SLOTS)
      return groupRecords.make('ShareUpdate', { ...this.key, slot: this.#nextSlot }, change);
    const ranges = new OffsetRanges(isSameState);
    for (const { firstOffset, lastOffset, value } of this.#ranges.all) ranges.set(firstOffset, lastOffset, value);
    apply(ranges, change);
    return groupRecords.make('ShareSnapshot', this.key, { ...this.header!, ...change, ranges: listed(ranges) });
  }

  /** The snapshot goes first, because it would be wrong without its updates. */
  tombstones(): GroupRecord[] {
    const updates = Array.from(this.#usedSlots, (slot) => groupRecords.make('ShareUpdate', { ...this.key, slot }));
    return this.header === undefined ? updates : [groupRecords.make('ShareSnapshot', this.key), ...updates];
  }
}

function apply(ranges: OffsetRanges<StoredRange>, change: ShareProgress): void {
  for (const range of change.ranges)
    ranges.set(range.firstOffset, range.lastOffset, range.state === RecordState.FINISHED ? undefined : range);
  ranges.set(change.endOffset, Number.POSITIVE_INFINITY, undefined);
}

function listed(ranges: OffsetRanges<StoredRange>): StoredRange[] {
  return ranges.all.map(({ firstOffset, lastOffset, value }) => ({ ...value, firstOffset, lastOffset }));
}

function withoutRanges<Value extends ShareProgress>({ ranges: _, ...rest }: Value): Omit<Value, 'ranges'> {
  return rest;
}

function isSameState(a: StoredRange, b: StoredRange): boolean {
  return (
    a.state === b.state &&
    a.deliveryCount === b.deliveryCount &&
    a.lostDeliveries === b.lostDeliveries &&
    a.dueTime === b.dueTime &&
    a.delayMs === b.delayMs
  );
}
