import { defineApi } from '../api.ts';
import { array, bytes, int16, int32, string } from '../schema.ts';

/** The leader of a classic group sends the assignment, and every member waits for its part. */
export const syncGroup = defineApi({
  key: 14,
  name: 'SyncGroup',
  versions: [0, 5],
  flexibleFrom: 4,
  request: {
    groupId: string(),
    generationId: int32(),
    memberId: string(),
    groupInstanceId: string({ from: 3, nullable: true, default: null }),
    protocolType: string({ from: 5, nullable: true, default: null, ignorable: true }),
    protocolName: string({ from: 5, nullable: true, default: null, ignorable: true }),
    assignments: array({ memberId: string(), assignment: bytes() }),
  },
  response: {
    throttleTimeMs: int32({ from: 1, ignorable: true }),
    errorCode: int16(),
    protocolType: string({ from: 5, nullable: true, default: null, ignorable: true }),
    protocolName: string({ from: 5, nullable: true, default: null, ignorable: true }),
    assignment: bytes(),
  },
});
