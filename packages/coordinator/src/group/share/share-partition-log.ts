import type { TopicId } from '@moldau/core';
import { type GroupRecord, groupRecords } from '@moldau/kafka-protocol';
import { OffsetRanges } from './offset-ranges.ts';
import {
  FINISHED_RANGE,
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
/** How many ranges an update repeats in order to keep its slot, besides the acquired ones. */
const REPEATED_RANGES_MAX = 4;

/**
 * The records of one share-partition in `__consumer_offsets`: a snapshot and the updates after it. Compaction keeps the
 * last record of each key, so an update may replace another one only after the next snapshot, or if it includes that one.
 * Records that succeed leave almost nothing to include. So they keep one slot, and cause no snapshot of a large state.
 */
export class SharePartitionLog {
  readonly key: { readonly groupId: string; readonly topicId: TopicId; readonly partition: number };
  /** Undefined without a snapshot. */
  header: ShareHeader | undefined;
  readonly #ranges = new OffsetRanges(isSameState);
  #nextSlot = 0;
  /** The offsets that the last update has changed. */
  readonly #lastChanged = new OffsetRanges<true>();
  /** The slots that have a record in the log, and so need a tombstone. */
  readonly #usedSlots = new Set<number>();

  constructor(key: SharePartitionLog['key']) {
    this.key = key;
  }

  get isGone(): boolean {
    return this.header === undefined && this.#usedSlots.size === 0;
  }

  get archivingRecords(): number {
    const archiving = this.#ranges.all.filter(({ value }) => isArchiving(value));
    return archiving.reduce((sum, { firstOffset, lastOffset }) => sum + lastOffset - firstOffset + 1, 0);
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
    this.#lastChanged.clear();
    markChanged(this.#lastChanged, this.header, value);
    this.header = { ...this.header, ...withoutRanges(value) };
    this.#nextSlot = key.slot + 1;
    apply(this.#ranges, value);
  }

  /** The record that stores a change of an existing state. */
  recordOf(change: ShareProgress): GroupRecord {
    const isSmall = this.#ranges.all.length <= Math.max(SMALL_STATE_RANGES, change.ranges.length);
    const combined = isSmall || this.#nextSlot === 0 ? undefined : this.#withLastSlot(change);
    if (combined !== undefined)
      return groupRecords.make('ShareUpdate', { ...this.key, slot: this.#nextSlot - 1 }, combined);
    if (!isSmall && this.#nextSlot < SLOTS)
      return groupRecords.make('ShareUpdate', { ...this.key, slot: this.#nextSlot }, change);
    const ranges = new OffsetRanges(isSameState);
    for (const { firstOffset, lastOffset, value } of this.#ranges.all) ranges.set(firstOffset, lastOffset, value);
    apply(ranges, change);
    return groupRecords.make('ShareSnapshot', this.key, { ...this.header!, ...change, ranges: listed(ranges) });
  }

  /** Returns one update for the changes of the last slot and this one, unless that would be too large. */
  #withLastSlot(change: ShareProgress): ShareProgress | undefined {
    const changed = new OffsetRanges<true>();
    for (const { firstOffset, lastOffset } of this.#lastChanged.all) changed.set(firstOffset, lastOffset, true);
    markChanged(changed, this.header!, change);
    const unfinished = new OffsetRanges(isSameState);
    for (const part of changed.all)
      for (const { firstOffset, lastOffset, value } of this.#ranges.within(part.firstOffset, part.lastOffset))
        unfinished.set(firstOffset, lastOffset, value);
    apply(unfinished, change);
    const finished = changed.all.map(({ firstOffset, lastOffset }) => ({ ...FINISHED_RANGE, firstOffset, lastOffset }));
    const ranges = [...finished, ...listed(unfinished)];
    // An acquired range and the gap beside it soon disappear. Any other range would be repeated in every later update.
    const lasting = ranges.length - 2 * ranges.filter(({ state }) => state === RecordState.ACQUIRED).length;
    const isCheaper = ranges.length - change.ranges.length <= this.#ranges.all.length / SLOTS + REPEATED_RANGES_MAX;
    return lasting <= REPEATED_RANGES_MAX && isCheaper ? { ...change, ranges } : undefined;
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

function markChanged(changed: OffsetRanges<true>, before: ShareHeader, { ranges, endOffset }: ShareProgress): void {
  for (const { firstOffset, lastOffset } of ranges) changed.set(firstOffset, lastOffset, true);
  changed.set(endOffset, before.endOffset - 1, true); // A lower end offset drops the ranges beyond it.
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
