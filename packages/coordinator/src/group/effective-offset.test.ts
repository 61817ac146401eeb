import { groupRecords } from '@moldau/kafka-protocol';
import { NEW_MIRROR_PARTITION, type TopicImage } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { effectiveOffset } from './effective-offset.ts';

const CUT = { leaderEpoch: 5, offset: 100, isReset: false, time: 2000 };

test.each([
  ['before the cut', { committedInEpoch: 4, commitTimestamp: 3000 }, CUT, 100],
  ['after the cut, by a clock that is behind', { committedInEpoch: 5, commitTimestamp: 1000 }, CUT, 150],
  ['after the cut, by a client that always sends epoch 0', { committedInEpoch: 5, leaderEpoch: 0 }, CUT, 150],
  ['before the adoption', { commitTimestamp: 1000 }, CUT, 100],
  ['after the cut, by an earlier version', { commitTimestamp: 3000 }, CUT, 150],
  ['at an unknown point, since an earlier version made the cut', { commitTimestamp: 1000 }, { ...CUT, time: 0 }, 150],
])('an offset of 150 that was committed %s', (_, fields, cut, expected) => {
  const mirror = { ...NEW_MIRROR_PARTITION, cuts: [cut], promotedOffset: 120 };
  const key = { group: 'g', topic: 't', partition: 0 };
  const { value } = groupRecords.make('OffsetCommit', key, {
    offset: 150,
    metadata: '',
    commitTimestamp: 0,
    ...fields,
  });
  expect(effectiveOffset({ partitions: [{ mirror }] } as unknown as TopicImage, 0, value!)).toBe(expected);
});
