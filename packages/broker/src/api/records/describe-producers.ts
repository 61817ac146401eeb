import { type ErrorCode, Errors, errorInfo } from '@moldau/core';
import { topicNameError } from '@moldau/metadata';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { RepeatLimit } from '../repeat-limit.ts';
import { missingPartitionError, namedTopic } from '../requested-topic.ts';

/** Describes the producer state of the local replicas (KIP-664). */
export function describeProducers(broker: ApiBroker): ApiHandler<'describeProducers'> {
  return apiHandler('describeProducers', ({ topics }, _context, reply) => {
    const limit = new RepeatLimit();
    const described = topics.map(({ name, partitionIndexes }) => {
      const ofTopic = limit.within(name);
      const partitions = partitionIndexes.map((index) =>
        ofTopic.isExceededBy(index) ? partitionError(index, Errors.INVALID_REQUEST) : describe(broker, name, index),
      );
      return { name, partitions };
    });
    reply({ throttleTimeMs: 0, topics: described });
  });
}

function describe({ image, replicas }: ApiBroker, name: string, partitionIndex: number) {
  const topic = image.topicNamed(name);
  const log = topic && replicas.partition(topic.id, partitionIndex)?.log;
  if (log === undefined) {
    const errorCode =
      topicNameError(name) === undefined
        ? missingPartitionError(image, namedTopic(name), partitionIndex)
        : Errors.INVALID_TOPIC_EXCEPTION;
    return partitionError(partitionIndex, errorCode);
  }
  const activeProducers = Array.from(log.producers.lastBatches(log.endOffset), ([producerId, last]) => ({
    producerId,
    producerEpoch: last.epoch,
    lastSequence: last.lastSequence,
    lastTimestamp: last.timestamp,
    coordinatorEpoch: last.coordinatorEpoch,
    currentTxnStartOffset: last.transactionStart,
  }));
  return { partitionIndex, errorCode: Errors.NONE, activeProducers };
}

function partitionError(partitionIndex: number, errorCode: ErrorCode) {
  return { partitionIndex, errorCode, errorMessage: errorInfo(errorCode).meaning, activeProducers: [] };
}
