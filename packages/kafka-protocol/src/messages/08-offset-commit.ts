import { defineApi } from '../api.ts';
import { array, int16, int32, int64, string, uuid } from '../schema.ts';

/** Commits a group's offsets. Version 7 adds static members (KIP-345), 9 member epochs (KIP-848), and 10 topic IDs. */
export const offsetCommit = defineApi({
  key: 8,
  name: 'OffsetCommit',
  versions: [2, 10],
  flexibleFrom: 8,
  request: {
    groupId: string(),
    generationIdOrMemberEpoch: int32({ default: -1, ignorable: true }),
    memberId: string({ ignorable: true }),
    groupInstanceId: string({ from: 7, nullable: true, default: null }),
    retentionTimeMs: int64({ to: 4, default: -1, ignorable: true }),
    topics: array({
      name: string({ to: 9, ignorable: true }),
      topicId: uuid({ from: 10, ignorable: true }),
      partitions: array({
        partitionIndex: int32(),
        committedOffset: int64(),
        committedLeaderEpoch: int32({ from: 6, default: -1, ignorable: true }),
        committedMetadata: string({ nullable: true }),
      }),
    }),
  },
  response: {
    throttleTimeMs: int32({ from: 3, ignorable: true }),
    topics: array({
      name: string({ to: 9, ignorable: true }),
      topicId: uuid({ from: 10, ignorable: true }),
      partitions: array({ partitionIndex: int32(), errorCode: int16() }),
    }),
  },
});
