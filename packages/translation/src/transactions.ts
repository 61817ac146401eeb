import { byTopic, Errors, uuidFromBytes } from '@moldau/core';
import type { messages } from '@moldau/rpc';
import { offsetResults, UNKNOWN_COVERAGE } from './groups.ts';
import type { KafkaCalls, Reply } from './kafka-calls.ts';

const NO_MEMBER = { memberId: '', generationIdOrMemberEpoch: -1 };

export function commitTransactionOffsets(
  { group, memberId, memberEpoch, offsets, ...producer }: messages.client.CommitTransactionOffsetsRequest,
  kafka: KafkaCalls,
  reply: Reply<messages.client.GroupOffsetResults>,
): void {
  const topics = Array.from(
    Map.groupBy(offsets, ({ topic, topicId }) => `${uuidFromBytes(topicId)}${topic}`).values(),
    (some) => ({
      name: some[0]!.topic,
      topicId: uuidFromBytes(some[0]!.topicId),
      partitions: some.map(({ partition, offset, leaderEpochPlusOne }) => ({
        partitionIndex: partition,
        committedOffset: offset,
        committedLeaderEpoch: Math.max(leaderEpochPlusOne - 1, -1),
        committedMetadata: '',
      })),
    }),
  );
  const member = memberId === '' ? NO_MEMBER : { memberId, generationIdOrMemberEpoch: memberEpoch };
  kafka.call('txnOffsetCommit', { ...producer, ...member, groupId: group, topics }, (response) => {
    reply({ error: Errors.NONE, partitions: response.topics.flatMap(offsetResults) });
  });
}

export function endTransaction(
  { commit: committed, ...producer }: messages.client.EndTransactionRequest,
  kafka: KafkaCalls,
  reply: Reply<messages.client.EndTransactionResponse>,
): void {
  kafka.call('endTxn', { ...producer, committed }, ({ errorCode: error, producerId, producerEpoch }) =>
    reply({ error, producerId, producerEpoch }),
  );
}

export function listTransactions(
  { states, producerIds, longerThanMs }: messages.client.ListTransactionsRequest,
  kafka: KafkaCalls,
  reply: Reply<messages.client.ListTransactionsResponse>,
): void {
  const durationFilter = longerThanMs > 0 ? longerThanMs : -1;
  const requested = { stateFilters: states, producerIdFilters: producerIds, durationFilter };
  kafka.call('listTransactions', requested, ({ errorCode, transactionStates }) => {
    const transactions = transactionStates.map(({ transactionState: state, ...rest }) => ({ ...rest, state }));
    reply({ error: errorCode, transactions, ...UNKNOWN_COVERAGE });
  });
}

export function describeTransactions(
  { transactionalIds }: messages.client.DescribeTransactionsRequest,
  kafka: KafkaCalls,
  reply: Reply<messages.client.DescribeTransactionsResponse>,
): void {
  kafka.call('describeTransactions', { transactionalIds }, ({ transactionStates }) => {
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
}

export function openTransactions(
  { partitions: requested }: messages.client.OpenTransactionsRequest,
  kafka: KafkaCalls,
  reply: Reply<messages.client.OpenTransactionsResponse>,
): void {
  const topics = byTopic(requested).map(([name, some]) => ({
    name,
    partitionIndexes: some.map(({ partition }) => partition),
  }));
  kafka.call('describeProducers', { topics }, (response) => {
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
}

export function abortHanging(
  { topic, partition, ...producer }: messages.client.AbortHangingRequest,
  kafka: KafkaCalls,
  reply: Reply<messages.client.AbortHangingResponse>,
): void {
  const topics = [{ name: topic, partitionIndexes: [partition] }];
  kafka.call('writeTxnMarkers', { markers: [{ ...producer, transactionResult: false, topics }] }, (response) => {
    const error = response.markers[0]!.topics[0]!.partitions[0]!.errorCode;
    reply({ partitions: [{ topic, partition, error }] });
  });
}
