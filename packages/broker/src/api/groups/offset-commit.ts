import type { ErrorCode } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { submitToGroup } from './group-calls.ts';

/** Commits a group's offsets. Responds when they are on all in-sync replicas of `__consumer_offsets`. */
export function offsetCommit(broker: ApiBroker): ApiHandler<'offsetCommit'> {
  return apiHandler('offsetCommit', (request, context, reply) => {
    submitToGroup(broker, 'offsetCommit', request, context, (result) =>
      reply(typeof result === 'number' ? errorResponse(request, result) : result),
    );
  });
}

function errorResponse({ topics }: RequestOf<'offsetCommit'>, errorCode: ErrorCode): ResponseInputOf<'offsetCommit'> {
  return {
    topics: topics.map(({ name, topicId, partitions }) => ({
      name,
      topicId,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })),
    })),
  };
}
