import { byTopic, Errors } from '@moldau/core';
import { methods } from '@moldau/rpc';
import type { ClientMethods, ServedMethod } from '../../grpc/client-methods.ts';
import type { ApiBroker } from '../api-broker.ts';
import type { NewestBroker } from '../records/data-service.ts';
import { ConsumeStream } from './consume-stream.ts';
import { describeInflight, describeQueue } from './describe-queue.ts';
import { QueueMemberStream } from './queue-member-stream.ts';

/** The gRPC service `moldau.client.v1.Queues`, which serves share groups to the SDK. */
export function queuesService(
  broker: ApiBroker,
  clients: ClientMethods,
  newestBroker: () => NewestBroker,
): ServedMethod[] {
  const { Queues } = methods;
  return [
    clients.session(Queues.Member, (client, send) => new QueueMemberStream(broker, client, send)),
    clients.session(Queues.Consume, (client, send) => new ConsumeStream(broker, client, send, newestBroker)),
    clients.unary(Queues.Describe, ({ group }, client, reply) => describeQueue(broker, group, client, reply)),
    clients.unary(Queues.Inflight, (request, client, reply) =>
      reply(describeInflight(broker, request, client.requester)),
    ),
    clients.unary(Queues.Reset, ({ group: groupId, offsets, keepsStarts }, client, reply) => {
      const topics = byTopic(offsets).map(([topicName, its]) => ({
        topicName,
        partitions: its.map(({ partition, offset }) => ({ partitionIndex: partition, startOffset: offset })),
      }));
      const request = { groupId, topics, keepsStarts };
      client.callDirect('alterShareGroupOffsets', request, ({ errorCode, errorMessage, responses }) => {
        const results = responses.flatMap(({ topicName: topic, partitions }) =>
          partitions.map(({ partitionIndex: partition, errorCode: error }) => ({ topic, partition, error })),
        );
        reply({ error: errorCode, message: errorMessage ?? '', results: errorCode === Errors.NONE ? results : [] });
      });
    }),
    clients.unary(Queues.DeleteOffsets, ({ group: groupId, topics: names, discardsDeadLetters }, client, reply) => {
      const topics = names.map((topicName) => ({ topicName }));
      const request = { groupId, topics, discardsDeadLetters };
      client.callDirect('deleteShareGroupOffsets', request, ({ errorCode, errorMessage, responses }) => {
        const results = responses.map(({ topicName: topic, errorCode: error }) => ({ topic, partition: -1, error }));
        reply({ error: errorCode, message: errorMessage ?? '', results });
      });
    }),
  ];
}
