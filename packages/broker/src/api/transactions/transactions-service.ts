import { byTopic, Errors, uuidFromBytes } from '@moldau/core';
import { methods } from '@moldau/rpc';
import type { ClientMethods, ServedMethod } from '../../grpc/client-methods.ts';
import type { ApiBroker } from '../api-broker.ts';

const NO_MEMBER = { memberId: '', generationIdOrMemberEpoch: -1 };

/** The gRPC service `moldau.client.v1.Transactions`. Each method translates to a Kafka API. */
export function transactionsService(broker: ApiBroker, clients: ClientMethods): ServedMethod[] {
  const { Transactions } = methods;
  return [
    clients.unary(
      Transactions.CommitOffsets,
      ({ group, memberId, memberEpoch, offsets, ...producer }, client, reply) => {
        const topics = Array.from(
          Map.groupBy(offsets, ({ topic, topicId }) => `${uuidFromBytes(topicId)}${topic}`).values(),
          (some) => ({
            name: some[0]!.topic,
            topicId: uuidFromBytes(some[0]!.topicId),
            partitions: some.map(({ partition, offset, leaderEpochPlusOne }) => {
              const committedLeaderEpoch = Math.max(leaderEpochPlusOne - 1, -1);
              return {
                partitionIndex: partition,
                committedOffset: offset,
                committedLeaderEpoch,
                committedMetadata: '',
              };
            }),
          }),
        );
        const member = memberId === '' ? NO_MEMBER : { memberId, generationIdOrMemberEpoch: memberEpoch };
        client.call('txnOffsetCommit', { ...producer, ...member, groupId: group, topics }, (response) => {
          const partitions = response.topics.flatMap(({ name: topic, partitions }) =>
            partitions.map(({ partitionIndex: partition, errorCode: error }) => ({ topic, partition, error })),
          );
          reply({ error: Errors.NONE, partitions });
        });
      },
    ),
    clients.unary(Transactions.End, ({ commit: committed, ...producer }, client, reply) => {
      client.call('endTxn', { ...producer, committed }, ({ errorCode: error, producerId, producerEpoch }) =>
        reply({ error, producerId, producerEpoch }),
      );
    }),
    ...queries(broker, clients),
    ...partitionMethods(clients),
  ];
}

function queries(broker: ApiBroker, clients: ClientMethods): ServedMethod[] {
  const { Transactions } = methods;
  return [
    clients.unary(Transactions.List, ({ states, producerIds, longerThanMs }, client, reply) => {
      const durationFilter = longerThanMs > 0 ? longerThanMs : -1;
      const requested = { stateFilters: states, producerIdFilters: producerIds, durationFilter };
      const coverage = broker.transactions.coordinator.shards.watchCoverage();
      client.call('listTransactions', requested, ({ errorCode, transactionStates }) => {
        const transactions = transactionStates.map(({ transactionState: state, ...rest }) => ({ ...rest, state }));
        reply({ error: errorCode, transactions, ...coverage() });
      });
    }),
    clients.unary(Transactions.Describe, ({ transactionalIds }, client, reply) => {
      client.call('describeTransactions', { transactionalIds }, ({ transactionStates }) => {
        const transactions = transactionStates.map((described) => ({
          transactionalId: described.transactionalId,
          error: described.errorCode,
          state: described.transactionState,
          producerId: described.producerId,
          producerEpoch: described.producerEpoch,
          timeoutMs: described.transactionTimeoutMs,
          startedAt: described.transactionStartTimeMs,
          partitions: described.topics,
        }));
        reply({ transactions });
      });
    }),
  ];
}

function partitionMethods(clients: ClientMethods): ServedMethod[] {
  const { Transactions } = methods;
  return [
    clients.unary(Transactions.Open, ({ partitions: requested }, client, reply) => {
      const topics = byTopic(requested).map(([name, some]) => ({
        name,
        partitionIndexes: some.map(({ partition }) => partition),
      }));
      client.call('describeProducers', { topics }, (response) => {
        const responses = new Map(
          response.topics.flatMap(({ name, partitions }) =>
            partitions.map((partition) => [`${name}-${partition.partitionIndex}`, partition] as const),
          ),
        );
        const partitions = requested.map(({ topic, partition }) => {
          const { errorCode: error, activeProducers } = responses.get(`${topic}-${partition}`)!;
          const open = activeProducers.filter(({ currentTxnStartOffset }) => currentTxnStartOffset >= 0);
          const transactions = open.map(({ currentTxnStartOffset: startOffset, ...producer }) => ({
            ...producer,
            startOffset,
          }));
          return { topic, partition, error, transactions };
        });
        reply({ partitions });
      });
    }),
    clients.unary(Transactions.AbortHanging, ({ topic, partition, ...producer }, client, reply) => {
      const topics = [{ name: topic, partitionIndexes: [partition] }];
      client.call('writeTxnMarkers', { markers: [{ ...producer, transactionResult: false, topics }] }, (response) => {
        const error = response.markers[0]!.topics[0]!.partitions[0]!.errorCode;
        reply({ partitions: [{ topic, partition, error }] });
      });
    }),
  ];
}
