import { defineApi } from '../api.ts';
import { array, bool, bytes, int16, int32, string } from '../schema.ts';

/**
 * Joins a classic group and waits for the other members. The group leader receives every member's metadata and computes
 * the assignment. From version 4, a new member first receives its ID and then joins again (KIP-394).
 */
export const joinGroup = defineApi({
  key: 11,
  name: 'JoinGroup',
  versions: [0, 9],
  flexibleFrom: 6,
  request: {
    groupId: string(),
    sessionTimeoutMs: int32(),
    rebalanceTimeoutMs: int32({ from: 1, default: -1, ignorable: true }),
    memberId: string(),
    groupInstanceId: string({ from: 5, nullable: true, default: null }),
    protocolType: string(),
    protocols: array({ name: string(), metadata: bytes() }),
    reason: string({ from: 8, nullable: true, default: null, ignorable: true }),
  },
  response: {
    throttleTimeMs: int32({ from: 2, ignorable: true }),
    errorCode: int16(),
    generationId: int32({ default: -1 }),
    protocolType: string({ from: 7, nullable: true, default: null, ignorable: true }),
    protocolName: string({ nullableFrom: 7 }),
    leader: string(),
    skipAssignment: bool({ from: 9, default: false }),
    memberId: string(),
    members: array({
      memberId: string(),
      groupInstanceId: string({ from: 5, nullable: true, default: null, ignorable: true }),
      metadata: bytes(),
    }),
  },
});
