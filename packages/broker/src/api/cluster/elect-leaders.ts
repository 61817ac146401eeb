import { Errors } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { forwardToController } from '../forward-to-controller.ts';

type Response = ResponseInputOf<'electLeaders'>;

/** Forwards the election request to the controller (KIP-460). */
export function electLeaders(broker: ApiBroker): ApiHandler<'electLeaders'> {
  return apiHandler('electLeaders', (request, { requester, apiVersion }, reply) => {
    const failed = (_: unknown, { errorCode }: { errorCode: number }): Response => {
      return { throttleTimeMs: 0, errorCode, replicaElectionResults: [] };
    };
    forwardToController(broker, 'electLeaders', request, { requester }, failed, (response) => {
      reply(apiVersion > 0 ? response : withPartitionErrors(request, response));
    });
  });
}

/** Version 0 has no top-level error code, so the error is repeated for each partition. */
function withPartitionErrors({ topicPartitions }: RequestOf<'electLeaders'>, response: Response): Response {
  const { errorCode = Errors.NONE, throttleTimeMs } = response;
  if (errorCode === Errors.NONE) return response;
  const replicaElectionResults = (topicPartitions ?? []).map(({ topic, partitions }) => ({
    topic,
    partitionResult: partitions.map((partitionId) => ({ partitionId, errorCode, errorMessage: null })),
  }));
  return { throttleTimeMs, replicaElectionResults };
}
