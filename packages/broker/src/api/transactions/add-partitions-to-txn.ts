import type { TopicPartitions } from '@moldau/coordinator';
import { type ErrorCode, Errors, type ProducerId } from '@moldau/core';
import { isInternalTopic } from '@moldau/metadata';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { downgradeProducerFenced, submitToTransaction } from './transaction-calls.ts';

type Topics = readonly { readonly name: string; readonly partitions: readonly number[] }[];

/** Only Apache Kafka's brokers send version 4 and later. Moldau's brokers use a peer RPC instead. */
const MAX_VERSION = 3;
const FENCED_SINCE = 2;

/** Adds partitions to a transaction: either all of them or none. */
export function addPartitionsToTxn(broker: ApiBroker): ApiHandler<'addPartitionsToTxn'> {
  return apiHandler(
    'addPartitionsToTxn',
    (request, context, reply) => {
      const topics = request.v3AndBelowTopics;
      const respond = (errorOf: (topic: string, partition: number) => ErrorCode) =>
        reply({
          throttleTimeMs: 0,
          resultsByTopicV3AndBelow: topics.map(({ name, partitions }) => ({
            name,
            resultsByPartition: partitions.map((partitionIndex) => ({
              partitionIndex,
              partitionErrorCode: errorOf(name, partitionIndex),
            })),
          })),
        });
      const errorFor = (name: string, partition: number) => partitionError(broker, name, partition);
      if (topics.some(({ name, partitions }) => partitions.some((partition) => errorFor(name, partition) !== 0)))
        return respond((name, partition) => errorFor(name, partition) || Errors.OPERATION_NOT_ATTEMPTED);
      const call = {
        transactionalId: request.v3AndBelowTransactionalId,
        producerId: request.v3AndBelowProducerId as ProducerId,
        producerEpoch: request.v3AndBelowProducerEpoch,
        partitions: asTopicPartitions(topics),
        version: 1,
      } as const;
      submitToTransaction(broker, 'addPartitions', call, context, (result) => {
        const error = typeof result === 'number' ? result : result.errorCode;
        respond(() => downgradeProducerFenced(error, context.apiVersion, FENCED_SINCE));
      });
    },
    MAX_VERSION,
  );
}

export function partitionError({ image }: Pick<ApiBroker, 'image'>, name: string, partition: number): ErrorCode {
  if (isInternalTopic(name)) return Errors.INVALID_TOPIC_EXCEPTION;
  const exists = image.topicNamed(name)?.partitions[partition] !== undefined;
  return exists ? Errors.NONE : Errors.UNKNOWN_TOPIC_OR_PARTITION;
}

function asTopicPartitions(topics: Topics): TopicPartitions[] {
  return topics.map(({ name, partitions }) => ({ topic: name, partitionIds: partitions }));
}
