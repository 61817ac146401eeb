import { Errors, ZERO_UUID } from '@moldau/core';
import { expect, test } from 'vitest';
import { groupOffsets } from './groups.ts';

test('a committed offset beyond 2^53 becomes the nearest one that a gRPC message can hold', () => {
  const partitions = [2 ** 63, -(2 ** 63), 5].map((committedOffset, partitionIndex) => ({
    partitionIndex,
    committedOffset,
    committedLeaderEpoch: -1,
    metadata: '',
    errorCode: Errors.NONE,
  }));
  const topics = [{ name: 'web', topicId: ZERO_UUID, partitions }];
  const { offsets } = groupOffsets({ groupId: 'readers', errorCode: Errors.NONE, topics });
  expect(offsets.map(({ offset }) => offset)).toEqual([Number.MAX_SAFE_INTEGER, Number.MIN_SAFE_INTEGER, 5]);
});
