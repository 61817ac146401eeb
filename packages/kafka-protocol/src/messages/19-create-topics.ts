import { defineApi } from '../api.ts';
import { array, bool, int8, int16, int32, string, uuid } from '../schema.ts';

/**
 * Creates topics. A partition count or replication factor of -1 selects the broker's default (KIP-464). `assignments`
 * places replicas manually.
 */
export const createTopics = defineApi({
  key: 19,
  name: 'CreateTopics',
  versions: [2, 7],
  flexibleFrom: 5,
  request: {
    topics: array({
      name: string(),
      numPartitions: int32(),
      replicationFactor: int16(),
      assignments: array({ partitionIndex: int32(), brokerIds: array(int32()) }),
      configs: array({ name: string(), value: string({ nullable: true }) }),
    }),
    timeoutMs: int32({ default: 60000 }),
    validateOnly: bool({ default: false }),
  },
  response: {
    throttleTimeMs: int32({ ignorable: true }),
    topics: array({
      name: string(),
      topicId: uuid({ from: 7, ignorable: true }),
      errorCode: int16(),
      errorMessage: string({ nullable: true, ignorable: true }),
      topicConfigErrorCode: int16({ from: 5, ignorable: true, tag: 0 }),
      numPartitions: int32({ from: 5, default: -1, ignorable: true }),
      replicationFactor: int16({ from: 5, default: -1, ignorable: true }),
      configs: array(
        {
          name: string(),
          value: string({ nullable: true }),
          readOnly: bool(),
          configSource: int8({ default: -1, ignorable: true }),
          isSensitive: bool(),
        },
        { from: 5, nullable: true, ignorable: true },
      ),
    }),
  },
});
