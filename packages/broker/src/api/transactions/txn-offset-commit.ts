import { checkGroupId, checkTransactionalId } from '@moldau/coordinator';
import { type ErrorCode, Errors, type ProducerId } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import { OFFSETS_TOPIC } from '../../coordination/groups/group-coordinator.ts';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { type AskedTopic, absentPartition, askedTopicId } from '../asked-topic.ts';
import { askGroup } from '../groups/group-calls.ts';
import { ledPartition } from '../led-partition.ts';

/** The first version whose clients let the partition join by itself (KIP-890), and the one that can say: abort, and go on. */
const JOINS_SINCE = 5;
const ABORTABLE_SINCE = 4;

/** Offsets of a group that count once the transaction is committed. */
export function txnOffsetCommit(broker: ApiBroker): ApiHandler<'txnOffsetCommit'> {
  return apiHandler('txnOffsetCommit', (request, context, reply) => {
    const { transactionalId, producerEpoch, groupId } = request;
    const refuse = (errorCode: ErrorCode) => reply(refused(request, () => errorCode));
    if (transactionalId === '') return refuse(Errors.INVALID_REQUEST);
    const exceeded = checkTransactionalId(transactionalId) ?? checkGroupId(groupId);
    if (exceeded !== undefined) return refuse(exceeded.errorCode);
    const index = broker.groups.shards.partitionOf(groupId);
    if (index === undefined) return refuse(Errors.COORDINATOR_NOT_AVAILABLE);
    const partition = ledPartition(broker, OFFSETS_TOPIC, index);
    if (typeof partition === 'number') return refuse(Errors.NOT_COORDINATOR);
    // What waits here for the shard could get into the next transaction.
    if (!broker.groups.isServing(groupId)) return refuse(Errors.COORDINATOR_LOAD_IN_PROGRESS);
    const version = context.apiVersion >= JOINS_SINCE ? 2 : 1;
    const entrant = { transactionalId, producerId: request.producerId as ProducerId, producerEpoch, version } as const;
    const commit = context.later((error: ErrorCode) => {
      if (error !== Errors.NONE) {
        const told = asProducerHearsIt(error, context.apiVersion);
        return reply(refused(request, (topic, partition) => absence(broker.image, topic, partition) || told));
      }
      askGroup(broker, 'txnOffsetCommit', request, context, (answer) =>
        typeof answer === 'number' ? refuse(answer) : reply(answer),
      );
    });
    broker.transactions.gate.enter(entrant, [partition], commit);
  });
}

function asProducerHearsIt(error: ErrorCode, apiVersion: number): ErrorCode {
  if (error === Errors.NOT_ENOUGH_REPLICAS) return Errors.COORDINATOR_LOAD_IN_PROGRESS;
  if (error === Errors.PRODUCER_FENCED) return Errors.INVALID_PRODUCER_EPOCH;
  return error === Errors.TRANSACTION_ABORTABLE && apiVersion < ABORTABLE_SINCE ? Errors.INVALID_TXN_STATE : error;
}

/** As in Kafka, a partition that does not exist is named before what is wrong with the producer. */
function absence(image: ApiBroker['image'], topic: AskedTopic, partition: number): ErrorCode {
  const isThere = image.partition(askedTopicId(image, topic), partition) !== undefined;
  return isThere ? Errors.NONE : absentPartition(image, topic, partition);
}

function refused(
  { topics }: RequestOf<'txnOffsetCommit'>,
  errorOf: (topic: AskedTopic, partition: number) => ErrorCode,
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
