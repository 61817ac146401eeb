import { errorInfo, maxOf, uuidFromBytes, uuidToBytes } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import { type ClusterImage, hasOperations } from '@moldau/metadata';
import { type messages, methods } from '@moldau/rpc';
import { initProducerId, partitionAck, partitionRecords, throttleOf } from '@moldau/translation';
import type { ClientMethods, ServedMethod } from '../../grpc/client-methods.ts';

type ProduceRequest = messages.client.ProduceRequest;
type FetchRequest = messages.client.FetchRequest;
export type NewestBroker = messages.client.NewestBroker | undefined;

/** What the responses of the service report, so that a client learns of brokers that have joined since it connected. */
export function newestBrokerOf(image: ClusterImage): NewestBroker {
  if (!hasOperations(image)) return undefined;
  return {
    epoch: maxOf(
      Array.from(image.brokers.values(), ({ epoch }) => epoch),
      0,
    ),
  };
}

/** The gRPC service `moldau.client.v1.Data`, which streams records through the Produce and Fetch handlers. */
export function dataService(clients: ClientMethods, newestBroker: () => NewestBroker): ServedMethod[] {
  const { Data } = methods;
  return [
    clients.stream(Data.Produce, (request, client, reply, frame, reservation) => {
      const { acks, correlation } = request; // The records must not stay referenced until the response.
      const respond = (response: ResponseInputOf<'produce'>) => {
        if (acks !== 0) reply(fromProduce(correlation, response, newestBroker()));
        else if (hasRetriableError(response)) client.abort();
        else reply();
      };
      client.setClientId(request.client);
      const bytes = request.partitions.reduce((sum, { records }) => sum + records.length, 0);
      client.callDirect('produce', toProduce(request), respond, { frame, bytes, reservation });
    }),
    clients.stream(Data.Fetch, (request, client, reply) => {
      client.setClientId(request.client);
      client.callDirect('fetch', toFetch(request), (response) => reply(fromFetch(request, response, newestBroker())));
    }),
    clients.unary(Data.InitProducerId, initProducerId),
  ];
}

function toProduce(request: ProduceRequest): RequestOf<'produce'> {
  return {
    transactionalId: request.transactionalId || null,
    acks: request.acks,
    timeoutMs: request.timeoutMs,
    topicData: request.partitions.map(({ topicId, partition, records }) => ({
      name: '',
      topicId: uuidFromBytes(topicId),
      partitionData: [{ index: partition, records }],
    })),
  };
}

/**
 * Whether an acks=0 request must abort its stream, which is the only way to make the producer refresh its metadata.
 * Records with non-retriable errors are dropped silently, so that one invalid record does not block the rest.
 */
function hasRetriableError({ responses }: ResponseInputOf<'produce'>): boolean {
  return responses.some((topic) => topic.partitionResponses.some(({ errorCode }) => errorInfo(errorCode).retriable));
}

function fromProduce(
  correlation: number,
  { responses, throttleTimeMs }: ResponseInputOf<'produce'>,
  newestBroker: NewestBroker,
) {
  const partitions = responses.flatMap(({ partitionResponses }) => partitionResponses.map(partitionAck));
  return { correlation, partitions, throttle: throttleOf(throttleTimeMs), newestBroker };
}

function toFetch(request: FetchRequest): RequestOf<'fetch'> {
  return {
    clusterId: null,
    replicaId: -1,
    replicaState: { replicaId: -1, replicaEpoch: -1 },
    maxWaitMs: request.maxWaitMs,
    minBytes: request.minBytes,
    maxBytes: request.maxBytes,
    isolationLevel: request.readCommitted ? 1 : 0,
    sessionId: 0,
    sessionEpoch: -1,
    topics: request.partitions.map((partition) => ({
      topic: '',
      topicId: uuidFromBytes(partition.topicId),
      partitions: [
        {
          partition: partition.partition,
          currentLeaderEpoch: partition.leaderEpoch,
          fetchOffset: partition.fetchOffset,
          lastFetchedEpoch: partition.lastFetchedEpoch,
          logStartOffset: -1,
          partitionMaxBytes: partition.maxBytes,
          replicaDirectoryId: uuidFromBytes(Buffer.alloc(16)),
          highWatermark: -1,
        },
      ],
    })),
    forgottenTopicsData: [],
    rackId: request.rack,
    wantsCompaction: true,
  };
}

function fromFetch(
  request: FetchRequest,
  { responses, throttleTimeMs }: ResponseInputOf<'fetch'>,
  newestBroker: NewestBroker,
) {
  const partitions = responses.flatMap(({ topicId, partitions: results }) =>
    results.map((result) => partitionRecords(uuidToBytes(topicId!), result, result.records ?? Buffer.alloc(0))),
  );
  return { correlation: request.correlation, partitions, throttle: throttleOf(throttleTimeMs), newestBroker };
}
