import {
  type ErrorCode,
  Errors,
  errorInfo,
  isSchemaRegistry,
  SCHEMAS_TOPIC,
  type TopicId,
  ZERO_UUID,
} from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import { isInternalTopic, OWNED_BY_REGISTRY } from '@moldau/metadata';
import type { Acks, LeaderAppend, ReplicaManager } from '@moldau/replication';
import { type ApiHandler, apiHandler, type RequestContext } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { missingPartitionError, resolveTopicId } from '../requested-topic.ts';
import { inspectBatches, type ProducedBatch } from './inspect-batches.ts';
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
const REGISTRY_TOPIC = { error: Errors.INVALID_TOPIC_EXCEPTION, reason: OWNED_BY_REGISTRY };

/** The first version whose errors include the current leader (KIP-951). */
const LEADER_HINT_SINCE = 10;

/** Appends the batches in request order, and responds when the requested `acks` level is reached. */
export function produce(broker: ApiBroker): ApiHandler<'produce'> {
  return apiHandler('produce', (request, context, reply) => {
    const { acks } = request;
    const topics = request.topicData.filter(({ partitionData }) => partitionData.length > 0);
    const respond = (response: ResponseInputOf<'produce'>) => {
      reply(response);
      context.frame?.release(); // Safe: the logs keep their own references to the request's pooled memory.
    };
    if (acks !== 0 && acks !== 1 && acks !== -1) return respond(invalidAcksResponse(topics));
    const produced = batchesOf(broker, topics, context, request.transactionalId !== null);
    const onAppended = context.guard((appends: readonly LeaderAppend[]) =>
      respond(responseOf(broker, context, topics, produced, appends)),
    );
    appendBatches(broker, request, produced, context, onAppended);
  });
}

/** Lists the batches of all topics, with the faults that the request alone shows. */
function batchesOf(
  { image }: ApiBroker,
  topics: readonly Topic[],
  { apiVersion, requester }: RequestContext,
  hasTransactionalId: boolean,
): Produced {
  const partitions: (Produced['partitions'][number] & ProducedBatch)[] = [];
  const faults: Produced['faults'] = [];
  for (const topic of topics) {
    const known = resolveTopicId(image, topic);
    const topicId = known === ZERO_UUID ? topic.topicId : known;
    const name = image.topics.get(topicId)?.name ?? '';
    const isForRegistry = name === SCHEMAS_TOPIC && !isSchemaRegistry(requester.identity);
    const reserved = isForRegistry ? REGISTRY_TOPIC : isInternalTopic(name) ? INTERNAL_TOPIC : undefined;
    for (const { index, records } of topic.partitionData) {
      const batches = records ?? NO_BYTES;
      partitions.push({ topicId, topicName: topic.name, partition: index, batches, inspection: undefined });
      faults.push(reserved ?? validateProducedRecords(batches, apiVersion, hasTransactionalId));
    }
  }
  return { partitions, faults };
}

/** Runs the remaining checks, then appends the batches that have no entry in `faults`, all in one synchronous step. */
function appendBatches(
  broker: ApiBroker,
  { acks, timeoutMs, transactionalId }: RequestOf<'produce'>,
  { partitions, faults }: Produced,
  context: RequestContext,
  done: (appends: readonly LeaderAppend[]) => void,
): void {
  const withoutFault = () =>
    faults.some(Boolean) ? partitions.filter((_, slot) => faults[slot] === undefined) : partitions;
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

/** Builds the response, and counts the traffic. `appends` has one result for each batch without a fault. */
function responseOf(
  broker: ApiBroker,
  context: RequestContext,
  topics: readonly Topic[],
  { partitions, faults }: Produced,
  appends: readonly LeaderAppend[],
): ResponseInputOf<'produce'> {
  const { traffic, replicas } = broker;
  const leaders = new LeaderHints(broker, context, LEADER_HINT_SINCE);
  const responses: ResponseInputOf<'produce'>['responses'][number][] = [];
  let slot = 0;
  let nextAppend = 0;
  for (const topic of topics) {
    const partitionResponses: PartitionResponse[] = [];
    for (const end = slot + topic.partitionData.length; slot < end; slot++) {
      const { topicId, partition: index, batches } = partitions[slot]!;
      const fault = faults[slot];
      if (fault !== undefined) {
        traffic.produceFailed(topicId, fault.error);
        partitionResponses.push(partitionError(index, fault.error, fault.reason));
        continue;
      }
      const append = appends[nextAppend++]!;
      if (append.error === Errors.NONE) {
        traffic.produced(topicId, batches.length, append.nextOffset - append.baseOffset);
        partitionResponses.push(appended(index, append, logStartOffset(replicas, topicId, index)));
      } else {
        traffic.produceFailed(topicId, append.error);
        const response = failed(broker, topic, index, append);
        partitionResponses.push({ ...response, ...leaders.hintFor(response.errorCode, topic, index) });
      }
    }
    responses.push({ name: topic.name, topicId: topic.topicId, partitionResponses });
  }
  const { nodeEndpoints } = leaders;
  return nodeEndpoints === undefined
    ? { responses, throttleTimeMs: 0 }
    : { responses, throttleTimeMs: 0, nodeEndpoints };
}

function invalidAcksResponse(topics: readonly Topic[]): ResponseInputOf<'produce'> {
  const responses = topics.map(({ name, topicId, partitionData }) => ({
    name,
    topicId,
    partitionResponses: partitionData.map(({ index }) => partitionError(index, Errors.INVALID_REQUIRED_ACKS)),
  }));
  return { responses, throttleTimeMs: 0 };
}

function appended(
  index: number,
  { baseOffset, logAppendTime }: LeaderAppend,
  logStartOffset: number,
): PartitionResponse {
  return { index, errorCode: Errors.NONE, baseOffset, logAppendTimeMs: logAppendTime, logStartOffset };
}

function logStartOffset(replicas: ReplicaManager, topicId: TopicId, index: number): number {
  return replicas.partition(topicId, index)?.logStartOffset ?? -1;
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
