import { NO_PRODUCER, type Offset } from '@moldau/core';
import { type GroupRecord, groupRecords } from '@moldau/kafka-protocol';
import { type ClusterImage, NEW_MIRROR_PARTITION, type TopicImage } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { effectiveOffset } from './effective-offset.ts';
import { type CommittedOffset, OffsetStore } from './offset-store.ts';
import { renewalsOf } from './renew-offsets.ts';

const key = { group: 'g', topic: 't', partition: 0 };
const CUT = { leaderEpoch: 5, offset: 100, time: 2000 };
const NOW = 9000;

function commit(fields: Partial<CommittedOffset>): GroupRecord<'OffsetCommit'> {
  return groupRecords.make('OffsetCommit', key, { offset: 150, metadata: '', commitTimestamp: 1000, ...fields });
}

function renew(stored: Partial<CommittedOffset>, offset: number, cuts: readonly (typeof CUT)[] = []) {
  const topic = { partitions: [{ mirror: { ...NEW_MIRROR_PARTITION, cuts } }] } as unknown as TopicImage;
  const store = new OffsetStore();
  store.put(key, commit(stored).value!, 0 as Offset, NO_PRODUCER);
  const request = commit({ offset, commitTimestamp: NOW, committedInEpoch: CUT.leaderEpoch });
  const [renewed] = renewalsOf([request], store, { topicNamed: () => topic } as unknown as ClusterImage);
  return { topic, value: renewed?.value as CommittedOffset | undefined };
}

test.each([
  { leaderEpoch: 3, hasExactEpoch: true, metadata: 'kept' },
  { isCopied: true, copiedInEpoch: 4, committedInEpoch: -1 },
])('a renewal keeps %o', (stored) => {
  expect(renew(stored, 150).value).toMatchObject({ ...stored, offset: 150, commitTimestamp: NOW });
});

test('a renewal skips another offset, and one with a retention of its own', () => {
  expect([renew({}, 149).value, renew({ expireTimestamp: 5000 }, 150).value]).toEqual([undefined, undefined]);
});

test.each([{}, { committedInEpoch: 4 }, { isCopied: true, copiedInEpoch: 4 }])(
  "an offset that a mirror's cut has lowered stays so after its renewal: %o",
  (stored) => {
    const { topic, value } = renew(stored, CUT.offset, [CUT]);
    expect(effectiveOffset(topic, 0, value!)).toBe(CUT.offset);
  },
);
