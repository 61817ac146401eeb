import { byTopic } from '@moldau/core';
import { methods } from '@moldau/rpc';
import type { ClientMethods, ServedMethod } from '../../grpc/client-methods.ts';

const DEFAULT_TIMEOUT_MS = 30_000;

/** The methods of the Admin service that start, cancel and list partition reassignments (KIP-455). */
export function reassignmentMethods(clients: ClientMethods): ServedMethod[] {
  const { AlterPartitionReassignments, ListPartitionReassignments } = methods.Admin;
  return [
    clients.unary(AlterPartitionReassignments, (request, client, reply) => {
      const topics = byTopic(request.partitions).map(([name, wanted]) => ({
        name,
        partitions: wanted.map(({ partition: partitionIndex, replicas, cancel }) => ({
          partitionIndex,
          replicas: cancel ? null : replicas,
        })),
      }));
      const timeoutMs = request.timeoutMs || DEFAULT_TIMEOUT_MS;
      client.call('alterPartitionReassignments', { topics, timeoutMs, withoutPin: request.withoutPin }, (response) => {
        const partitions = response.responses.flatMap(({ name: topic, partitions }) =>
          partitions.map(({ partitionIndex: partition, errorCode: error, errorMessage }) => ({
            topic,
            partition,
            error,
            message: errorMessage ?? '',
          })),
        );
        reply({ error: response.errorCode, message: response.errorMessage ?? '', partitions });
      });
    }),
    clients.unary(ListPartitionReassignments, (request, client, reply) => {
      const timeoutMs = request.timeoutMs || DEFAULT_TIMEOUT_MS;
      client.call('listPartitionReassignments', { topics: null, timeoutMs }, (response) => {
        const partitions = response.topics.flatMap(({ name: topic, partitions }) =>
          partitions
            .filter(({ isBalancerMove }) => !isBalancerMove)
            .map(({ partitionIndex: partition, replicas, addingReplicas, removingReplicas }) => ({
              topic,
              partition,
              replicas,
              adding: addingReplicas,
              removing: removingReplicas,
            })),
        );
        reply({ error: response.errorCode, message: response.errorMessage ?? '', partitions });
      });
    }),
  ];
}
