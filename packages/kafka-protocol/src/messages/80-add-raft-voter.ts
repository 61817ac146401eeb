import { defineApi } from '../api.ts';
import { array, bool, int16, int32, string, uint16, uuid } from '../schema.ts';

/** Adds a voter to the metadata quorum (KIP-853). */
export const addRaftVoter = defineApi({
  key: 80,
  name: 'AddRaftVoter',
  versions: [0, 1],
  flexibleFrom: 0,
  request: {
    clusterId: string({ nullable: true }),
    timeoutMs: int32(),
    voterId: int32(),
    voterDirectoryId: uuid(),
    listeners: array({ name: string(), host: string(), port: uint16() }),
    ackWhenCommitted: bool({ from: 1, default: true }),
  },
  response: { throttleTimeMs: int32(), errorCode: int16(), errorMessage: string({ nullable: true, ignorable: true }) },
});
