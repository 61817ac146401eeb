import { defineApi } from '../api.ts';
import { array, bool, int16, int32, string } from '../schema.ts';

/** Lists the reassignments in progress. Null `topics` requests all topics. */
export const listPartitionReassignments = defineApi({
  key: 46,
  name: 'ListPartitionReassignments',
  versions: [0, 0],
  flexibleFrom: 0,
  request: {
    timeoutMs: int32({ default: 60000 }),
    topics: array({ name: string(), partitionIndexes: array(int32()) }, { nullable: true, default: null }),
  },
  response: {
    throttleTimeMs: int32(),
    errorCode: int16(),
    errorMessage: string({ nullable: true }),
    topics: array({
      name: string(),
      partitions: array({
        partitionIndex: int32(),
        replicas: array(int32()),
        addingReplicas: array(int32()),
        removingReplicas: array(int32()),
        /** Moldau's own: the balancer started this reassignment. */
        isBalancerMove: bool({ tag: 1000 }),
      }),
    }),
  },
});
