import { defineApi } from '../api.ts';
import { array, bool, int16, int32, string } from '../schema.ts';

/** Starts partition reassignments. Null `replicas` cancels a reassignment (KIP-455). */
export const alterPartitionReassignments = defineApi({
  key: 45,
  name: 'AlterPartitionReassignments',
  versions: [0, 1],
  flexibleFrom: 0,
  request: {
    timeoutMs: int32({ default: 60000 }),
    allowReplicationFactorChange: bool({ from: 1, default: true }),
    topics: array({
      name: string(),
      partitions: array({ partitionIndex: int32(), replicas: array(int32(), { nullable: true, default: null }) }),
    }),
    /** Moldau's own: the balancer may move these partitions later. */
    withoutPin: bool({ tag: 1000 }),
  },
  response: {
    throttleTimeMs: int32(),
    allowReplicationFactorChange: bool({ from: 1, default: true, ignorable: true }),
    errorCode: int16(),
    errorMessage: string({ nullable: true }),
    responses: array({
      name: string(),
      partitions: array({ partitionIndex: int32(), errorCode: int16(), errorMessage: string({ nullable: true }) }),
    }),
  },
});
