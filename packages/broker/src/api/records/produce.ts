import { type ErrorCode, Errors, errorInfo, type TopicId, ZERO_UUID } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import { isInternalTopic } from '@moldau/metadata';
import type { Acks, LeaderAppend, ReplicaManager } from '@moldau/replication';
import { type ApiHandler, apiHandler, type RequestContext } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { missingPartitionError, resolveTopicId } from '../requested-topic.ts';
import { inspectBatches } from './inspect-batches.ts';
import { LeaderHints } from './leader-hints.ts';
import { type Produced, transactionVersionOf, verifyTransaction } from './produce-in-transaction.ts';
import { validateProducedRecords } from './validate-produced-records.ts';

type Topic = RequestOf<'produce'>['topicData'][number];
type PartitionResponse = ResponseInputOf<'produce'>['responses'][number]['partitionResponses'][number];

const NO_BYTES = Buffer.alloc(0);

/** With these errors the response includes the log start offset, because deleted records may be the cause (KIP-360). */
const errorsWithLogStart: ReadonlySet<ErrorCode> = new Set([
  Errors.INVALID_RECORD,
  Errors.INVALID_TIMESTAMP,
  Errors.OUT_OF_ORDER_SEQUENCE_NUMBER,
  Errors.INVALID_PRODUCER_EPOCH,
  Errors.UNKNOWN_PRODUCER_ID,
]);

const INTERNAL_TOPIC = {
  error: Errors.INVALID_TOPIC_EXCEPTION,
  reason: 'clients cannot produce to an internal topic',
};

/** The first version whose errors include the current leader (KIP-951). */
const LEADER_HINT_SINCE = 10;

/** Appends the batches in request order, and responds when the requested `acks` level is reached. */
export function produce(broker: ApiBroker): ApiHandler<'produce'> {
  return apiHandler('produce', (request, context, reply) => {
    const { acks, transactionalId } = request;
    const topicData = request.topicData.filter(({ partitionData }) => partitionData.length > 0);
    const leaders = new LeaderHints(broker, context, LEADER_HINT_SINCE);
    const respond = (onAppended: (topic: Topic, index: number, slot: number) => PartitionResponse) => {
      let slot = 0;
      const responses = topicData.map((topic) => ({
        name: topic.name,
        topicId: topic.topicId,
        partitionResponses: topic.partitionData.map(({ index }) => onAppended(topic, index, slot++)),
      }));
      reply({ responses, throttleTimeMs: 0, ...leaders.nodes });
      context.frame?.release(); // Safe: the logs keep their own references to the request's pooled memory.
    };
    if (acks !== 0 && acks !== 1 && acks !== -1) {
      return respond((_topic, index) => partitionError(index, Errors.INVALID_REQUIRED_ACKS));
    }
    const partitions = topicData.flatMap((topic) => {
      const known = resolveTopicId(broker.image, topic);
      return topic.partitionData.map(({ index, records }) => ({
        topicId: known === ZERO_UUID ? topic.topicId : known,
        topicName: topic.name,
        partition: index,
        batches: records ?? NO_BYTES,
      }));
    });
    const faults = partitions.map(({ topicId, batches }) =>
      isInternalTopic(broker.image.topics.get(topicId)?.name ?? '')
        ? INTERNAL_TOPIC
        : validateProducedRecords(batches, context.apiVersion, transactionalId !== null),
    );
    const onAppended = context.guard((appends: readonly LeaderAppend[]) => {
      let next = 0;
      respond((topic, index, slot) => {
        const fault = faults[slot];
        if (fault !== undefined) broker.traffic.produceFailed(partitions[slot]!.topicId, fault.error);
        if (fault !== undefined) return partitionError(index, fault.error, fault.reason);
        const append = appends[next++]!;
        recordTraffic(broker, partitions[slot]!, append);
        if (append.error === Errors.NONE) return appended(broker, topic, index, append);
        const response = failed(broker, topic, index, append);
        return { ...response, ...leaders.hintFor(response.errorCode, topic, index) };
      });
    });
    appendBatches(broker, request, { partitions, faults }, context, onAppended);
  });
}

/** Runs the remaining checks, then appends the batches that have no entry in `faults`, all in one synchronous step. */
function appendBatches(
  broker: ApiBroker,
  { acks, timeoutMs, transactionalId }: RequestOf<'produce'>,
  { partitions, faults }: Produced,
  context: RequestContext,
  done: (appends: readonly LeaderAppend[]) => void,
): void {
  const withoutFault = () => partitions.filter((_, slot) => faults[slot] === undefined);
  const append = () => {
    const transactionVersion = transactionVersionOf(context.apiVersion);
    const rejectionsAreFinal = context.requester.protocol === 'grpc';
    const request = {
      acks: acks as Acks,
      timeoutMs,
      transactionVersion,
      rejectionsAreFinal,
      partitions: withoutFault(),
    };
    broker.replicas.append(request, broker.clock.wall(), done);
  };
  inspectBatches(broker, withoutFault(), context, () => {
    if (transactionalId === null) append();
    else verifyTransaction(broker, transactionalId, { partitions, faults }, context, append);
  });
}

function recordTraffic(
  { traffic }: ApiBroker,
  { topicId, batches }: { topicId: TopicId; batches: Buffer },
  append: LeaderAppend,
): void {
  if (append.error === Errors.NONE) traffic.produced(topicId, batches.length, append.nextOffset - append.baseOffset);
  else traffic.produceFailed(topicId, append.error);
}

function appended(
  { image, replicas }: ApiBroker,
  topic: Topic,
  index: number,
  append: LeaderAppend,
): PartitionResponse {
  return {
    index,
    errorCode: Errors.NONE,
    baseOffset: append.baseOffset,
    logAppendTimeMs: append.logAppendTime,
    logStartOffset: logStartOffset(replicas, resolveTopicId(image, topic), index),
  };
}

function logStartOffset(replicas: ReplicaManager, topicId: TopicId, index: number): number {
  return replicas.partition(topicId, index)?.log.startOffset ?? -1;
}

function failed({ image, replicas }: ApiBroker, topic: Topic, index: number, append: LeaderAppend): PartitionResponse {
  const { error, message, recordErrors = [] } = append;
  const errorCode = error === Errors.UNKNOWN_TOPIC_OR_PARTITION ? missingPartitionError(image, topic, index) : error;
  return {
    ...partitionError(index, errorCode, message),
    ...(errorsWithLogStart.has(errorCode) && {
      logStartOffset: logStartOffset(replicas, resolveTopicId(image, topic), index),
    }),
    recordErrors: recordErrors.map(({ batchIndex, message: why }) => ({ batchIndex, batchIndexErrorMessage: why })),
  };
}

function partitionError(
  index: number,
  errorCode: ErrorCode,
  message = errorInfo(errorCode).meaning,
): PartitionResponse {
  return { index, errorCode, baseOffset: -1, errorMessage: message };
}
