import { defineApi } from '../api.ts';
import { array, bool, int16, int32, int64, string, uuid } from '../schema.ts';

/**
 * Reads a group's committed offsets. Null `topics` requests all of them. Version 7 can require stable offsets
 * (KIP-447), 8 queries several groups at once (KIP-709), and 10 uses topic IDs.
 */
export const offsetFetch = defineApi({
  key: 9,
  name: 'OffsetFetch',
  versions: [1, 10],
  flexibleFrom: 6,
  request: {
    groupId: string({ to: 7 }),
    topics: array({ name: string(), partitionIndexes: array(int32()) }, { to: 7, nullableFrom: 2 }),
    groups: array(
      {
        groupId: string(),
        memberId: string({ from: 9, nullable: true, default: null, ignorable: true }),
        memberEpoch: int32({ from: 9, default: -1, ignorable: true }),
        topics: array(
          {
            name: string({ to: 9, ignorable: true }),
            topicId: uuid({ from: 10, ignorable: true }),
            partitionIndexes: array(int32()),
          },
          { nullable: true },
        ),
      },
      { from: 8 },
    ),
    requireStable: bool({ from: 7, default: false }),
  },
  response: {
    throttleTimeMs: int32({ from: 3, ignorable: true }),
    topics: array(
      {
        name: string(),
        partitions: array({
          partitionIndex: int32(),
          committedOffset: int64(),
          committedLeaderEpoch: int32({ from: 5, default: -1, ignorable: true }),
          metadata: string({ nullable: true }),
          errorCode: int16(),
        }),
      },
      { to: 7 },
    ),
    errorCode: int16({ from: 2, to: 7, default: 0, ignorable: true }),
    groups: array(
      {
        groupId: string(),
        topics: array({
          name: string({ to: 9, ignorable: true }),
          topicId: uuid({ from: 10, ignorable: true }),
          partitions: array({
            partitionIndex: int32(),
            committedOffset: int64(),
            committedLeaderEpoch: int32({ default: -1, ignorable: true }),
            metadata: string({ nullable: true }),
            errorCode: int16(),
          }),
        }),
        errorCode: int16({ default: 0 }),
      },
      { from: 8 },
    ),
  },
});
