import type { Offset, ProducerId, Timestamp } from '@moldau/core';
import { groupRecords } from '@moldau/kafka-protocol';
import { encodeBatch, encodeControlBatch } from '@moldau/records';
import { expect, test } from 'vitest';
import { AUDITOR_GROUP, PROCESSOR_GROUP } from '../../client/pipeline/pipeline-names.ts';
import { AbandonedCommits, OffsetsNeverFall } from './offsets-never-fall.ts';

const timestamp = 0 as Timestamp;
const producer = { producerId: 7 as ProducerId, producerEpoch: 0 };

type Entry = { readonly offset: number; readonly group?: string; readonly pending?: true } | 'commit' | 'abort';

function batchOf(entry: Entry, baseOffset: Offset): Buffer {
  if (typeof entry === 'string')
    return encodeControlBatch({ ...producer, baseOffset, type: entry, coordinatorEpoch: 0, timestamp });
  const { offset, group = 'checked', pending } = entry;
  const key = { group, topic: 'input', partition: 0 };
  const record = groupRecords.make('OffsetCommit', key, { offset, metadata: '', commitTimestamp: 0 });
  const records = [{ timestamp, ...groupRecords.encode(record) }];
  return encodeBatch({ baseOffset, records, ...(pending && { ...producer, baseSequence: 0, transactional: true }) });
}

function firstProblem(...entries: readonly Entry[]): string | undefined {
  const check = new OffsetsNeverFall((group) => group === 'checked');
  return entries.map((entry, index) => check.add(batchOf(entry, index as Offset))).find(Boolean);
}

test('an offset may rise or stay, but not fall', () => {
  expect(firstProblem({ offset: 3 }, { offset: 3 }, { offset: 5 })).toBeUndefined();
  expect(firstProblem({ offset: 5 }, { offset: 3 })).toBe('the offset of group checked in input-0 falls from 5 to 3');
  expect(firstProblem({ offset: 5, group: 'other' }, { offset: 3, group: 'other' })).toBeUndefined();
});

test('only an abandoned commit of the group without transactions may lower an offset', () => {
  const fall = (group: string, offset: number) => {
    const abandoned = new AbandonedCommits();
    const partitions = [{ partitionIndex: 0, committedOffset: 3, committedMetadata: '' }];
    abandoned.add({ groupId: group, memberId: 'member', topics: [{ partitions }] });
    const check = new OffsetsNeverFall(() => true, abandoned);
    check.add(batchOf({ offset: 5, group }, 0 as Offset));
    return check.add(batchOf({ offset, group }, 1 as Offset));
  };
  expect(fall(AUDITOR_GROUP, 3)).toBeUndefined();
  expect(fall(AUDITOR_GROUP, 4)).toContain('from 5 to 4');
  expect(fall(PROCESSOR_GROUP, 3)).toContain('from 5 to 3');
});

test('the offset of a transaction takes effect with its commit marker', () => {
  expect(firstProblem({ offset: 5 }, { offset: 3, pending: true }, 'commit')).toContain('from 5 to 3');
  expect(firstProblem({ offset: 5, pending: true }, 'commit', { offset: 3 })).toContain('from 5 to 3');
  expect(firstProblem({ offset: 5, pending: true }, 'abort', 'commit', { offset: 3 })).toBeUndefined();
});

test('a transaction does not replace an offset that was written after its own', () => {
  expect(firstProblem({ offset: 3, pending: true }, { offset: 5 }, 'commit')).toBeUndefined();
});
