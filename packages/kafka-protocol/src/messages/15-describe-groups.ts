import { defineApi } from '../api.ts';
import { array, bool, bytes, int16, int32, string } from '../schema.ts';

/** Describes the state and members of classic groups. */
export const describeGroups = defineApi({
  key: 15,
  name: 'DescribeGroups',
  versions: [0, 6],
  flexibleFrom: 5,
  request: {
    groups: array(string()),
    includeAuthorizedOperations: bool({ from: 3 }),
  },
  response: {
    throttleTimeMs: int32({ from: 1, ignorable: true }),
    groups: array({
      errorCode: int16(),
      errorMessage: string({ from: 6, nullable: true, default: null }),
      groupId: string(),
      groupState: string(),
      protocolType: string(),
      protocolData: string(),
      members: array({
        memberId: string(),
        groupInstanceId: string({ from: 4, nullable: true, default: null, ignorable: true }),
        clientId: string(),
        clientHost: string(),
        memberMetadata: bytes(),
        memberAssignment: bytes(),
      }),
      authorizedOperations: int32({ from: 3, default: -2147483648 }),
    }),
  },
});
