import { defineApi } from '../api.ts';
import { array, int16, int32, string, uuid } from '../schema.ts';

/** Deletes topics by name, or from version 6 by name or ID (KIP-516). */
export const deleteTopics = defineApi({
  key: 20,
  name: 'DeleteTopics',
  versions: [1, 6],
  flexibleFrom: 4,
  request: {
    topics: array({ name: string({ nullable: true, default: null }), topicId: uuid() }, { from: 6 }),
    topicNames: array(string(), { to: 5, ignorable: true }),
    timeoutMs: int32(),
  },
  response: {
    throttleTimeMs: int32({ ignorable: true }),
    responses: array({
      name: string({ nullableFrom: 6 }),
      topicId: uuid({ from: 6, ignorable: true }),
      errorCode: int16(),
      errorMessage: string({ from: 5, nullable: true, default: null, ignorable: true }),
    }),
  },
});
