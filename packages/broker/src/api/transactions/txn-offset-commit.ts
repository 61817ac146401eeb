import { checkGroupId, checkTransactionalId } from '@moldau/coordinator';
import { type ErrorCode, Errors, type ProducerId } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import { OFFSETS_TOPIC } from '../../coordination/groups/group-coordinator.ts';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { submitToGroup } from '../groups/group-calls.ts';
import { leaderPartition } from '../leader-partition.ts';
import { missingPartitionError, type RequestedTopic, resolveTopicId } from '../requested-topic.ts';

/** The first version that adds the group's `__consumer_offsets` partition to the transaction implicitly (KIP-890). */
const TRANSACTION_V2_SINCE = 5;
/** The first version that may return TRANSACTION_ABORTABLE. */
const ABORTABLE_SINCE = 4;

/** Stores a group's offsets in a transaction. They take effect when it commits. */
export function txnOffsetCommit(broker: ApiBroker): ApiHandler<'txnOffsetCommit'> {
  return apiHandler('txnOffsetCommit', (request, context, reply) => {
    const { transactionalId, producerEpoch, groupId } = request;
    const reject = (errorCode: ErrorCode) => reply(errorResponse(request, () => errorCode));
    if (transactionalId === '') return reject(Errors.INVALID_REQUEST);
    const exceeded = checkTransactionalId(transactionalId) ?? checkGroupId(groupId);
    if (exceeded !== undefined) return reject(exceeded.errorCode);
    const index = broker.groups.shards.partitionOf(groupId);
    if (index === undefined) return reject(Errors.COORDINATOR_NOT_AVAILABLE);
    const partition = leaderPartition(broker, OFFSETS_TOPIC, index);
    if (typeof partition === 'number') return reject(Errors.NOT_COORDINATOR);
    // Reject instead of waiting for the group coordinator to load. The transaction could end during that wait, and the
    // offsets would then become part of the producer's next one.
    if (!broker.groups.isServing(groupId)) return reject(Errors.COORDINATOR_LOAD_IN_PROGRESS);
    const version = context.apiVersion >= TRANSACTION_V2_SINCE ? 2 : 1;
    const producer = { transactionalId, producerId: request.producerId as ProducerId, producerEpoch, version } as const;
    const commit = context.guard((error: ErrorCode) => {
      if (error !== Errors.NONE) {
        const clientError = toClientError(error, context.apiVersion);
        return reply(
          errorResponse(request, (topic, partition) => partitionError(broker.image, topic, partition) || clientError),
        );
      }
      submitToGroup(broker, 'txnOffsetCommit', request, context, (result) =>
        typeof result === 'number' ? reject(result) : reply(result),
      );
    });
    broker.transactions.verifier.verify(producer, [partition], commit);
  });
}

function toClientError(error: ErrorCode, apiVersion: number): ErrorCode {
  if (error === Errors.NOT_ENOUGH_REPLICAS) return Errors.COORDINATOR_LOAD_IN_PROGRESS;
  if (error === Errors.PRODUCER_FENCED) return Errors.INVALID_PRODUCER_EPOCH;
  return error === Errors.TRANSACTION_ABORTABLE && apiVersion < ABORTABLE_SINCE ? Errors.INVALID_TXN_STATE : error;
}

/** As in Kafka, the error for a missing partition takes precedence over an error about the producer. */
function partitionError(image: ApiBroker['image'], topic: RequestedTopic, partition: number): ErrorCode {
  const exists = image.partition(resolveTopicId(image, topic), partition) !== undefined;
  return exists ? Errors.NONE : missingPartitionError(image, topic, partition);
}

function errorResponse(
  { topics }: RequestOf<'txnOffsetCommit'>,
  errorOf: (topic: RequestedTopic, partition: number) => ErrorCode,
): ResponseInputOf<'txnOffsetCommit'> {
  return {
    throttleTimeMs: 0,
    topics: topics.map((topic) => ({
      name: topic.name,
      topicId: topic.topicId,
      partitions: topic.partitions.map(({ partitionIndex }) => ({
        partitionIndex,
        errorCode: errorOf(topic, partitionIndex),
      })),
    })),
  };
}
