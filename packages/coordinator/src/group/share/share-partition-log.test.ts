import type { TopicId, Uuid } from '@moldau/core';
import { type GroupRecord, groupRecords } from '@moldau/kafka-protocol';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { SharePartitionLog } from './share-partition-log.ts';
import { RecordState, type StoredRange } from './share-state.ts';

type Record = GroupRecord<'ShareSnapshot' | 'ShareUpdate'>;

const key = { groupId: 'g', topicId: 'AAAAAAAAAAAAAAAAAAAACA' as TopicId, partition: 0 };
const END = 200;
const single = (offset: number, state: number, deliveryCount = 1): StoredRange => ({
  ...{ firstOffset: offset, lastOffset: offset, state, deliveryCount },
  ...{ lostDeliveries: 0, dueTime: 0, delayMs: 0 },
});

/** A state with 100 ranges, so that its changes are written as updates. */
function snapshot(): Record {
  const ranges = Array.from({ length: END / 2 }, (_, i) => single(2 * i, RecordState.AVAILABLE));
  const header = { stateId: key.topicId as Uuid, leaderEpoch: 0, writerEpoch: 1, sequence: 0 };
  return groupRecords.make('ShareSnapshot', key, { ...header, endOffset: END, endEpoch: 0, ranges });
}

class Written {
  readonly live = new SharePartitionLog(key);
  records: Record[] = [];

  append(records: readonly GroupRecord[]): void {
    for (const record of records as Record[]) this.live.replay(record);
    this.records.push(...(records as Record[]));
  }

  change(range: StoredRange): void {
    const sequence = this.live.header!.sequence + 1;
    this.append([this.live.recordOf({ sequence, endOffset: END, endEpoch: 0, ranges: [range] })]);
  }

  /** Keeps the last record of each key among the first `count`. */
  compact(count: number, dropsTombstones: boolean): void {
    const keyOf = (record: Record) => groupRecords.encode(record).key.toString('hex');
    const last = new Map(this.records.slice(0, count).map((record) => [keyOf(record), record]));
    const isKept = (record: Record) => last.get(keyOf(record)) === record && !(dropsTombstones && !record.value);
    this.records = this.records.filter((record, at) => at >= count || isKept(record));
  }

  load(): SharePartitionLog {
    const loaded = new SharePartitionLog(key);
    for (const { key, value } of this.records.map((record) => groupRecords.encode(record)))
      loaded.replay(groupRecords.decode(key, value) as Record);
    return loaded;
  }
}

const change = fc.tuple(fc.nat(END - 1), fc.constantFrom(...Object.values(RecordState)), fc.nat(5));
const step = fc.oneof(
  { weight: 6, arbitrary: fc.array(change, { minLength: 10, maxLength: 60 }) },
  { weight: 3, arbitrary: fc.record({ share: fc.nat(100), dropsTombstones: fc.boolean() }) },
  { weight: 1, arbitrary: fc.record({ tombstones: fc.integer({ min: 1, max: 70 }) }) },
);

test('a log that is compacted anywhere, or whose deletion is interrupted, loads the state in memory', () => {
  fc.assert(
    fc.property(fc.array(step, { minLength: 4, maxLength: 10 }), (steps) => {
      const written = new Written();
      for (const each of steps) {
        if (Array.isArray(each)) {
          if (written.live.header === undefined) written.append([snapshot()]);
          for (const [offset, state, count] of each) written.change(single(offset, state, count));
        } else if ('tombstones' in each) written.append(written.live.tombstones().slice(0, each.tombstones));
        else written.compact(Math.floor((written.records.length * each.share) / 100), each.dropsTombstones);
        expect(written.load().state).toEqual(written.live.state);
      }
      written.append(written.load().tombstones());
      written.compact(written.records.length, true);
      expect(written.records).toEqual([]);
    }),
    { numRuns: 25 },
  );
});

test('a large state is written whole only once in 65 changes', () => {
  const written = new Written();
  written.append([snapshot()]);
  for (let i = 0; i < 130; i++) written.change(single(0, RecordState.AVAILABLE, i));
  expect(written.records.filter(({ type }) => type === 'ShareSnapshot')).toHaveLength(3);
});
