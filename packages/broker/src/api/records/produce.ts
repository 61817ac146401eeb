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

interface ProducedBatches extends Produced {
  readonly partitions: (Produced['partitions'][number] & ProducedBatch & { batches: Buffer; readonly bytes: number })[];
}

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

const DISK_BEHIND = {
  error: Errors.REQUEST_TIMED_OUT,
  reason: "the broker's disk is slower than its producers, and had no room for the batch in time",
};

/** The first version whose errors include the current leader (KIP-951). */
const LEADER_HINT_SINCE = 10;

/** Appends the batches in request order, and responds when the requested `acks` level is reached. */
export function produce(broker: ApiBroker): ApiHandler<'produce'> {
  return apiHandler('produce', (request, context, reply) => {
    const { acks } = request;
    const topics = request.topicData.filter(({ partitionData }) => partitionData.length > 0);
    const respond = (response: ResponseInputOf<'produce'>) => {
      reply(response);
      context.frame?.release(); // The request may have ended before its append.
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
): ProducedBatches {
  const partitions: ProducedBatches['partitions'] = [];
  const faults: Produced['faults'] = [];
  for (const topic of topics) {
    const known = resolveTopicId(image, topic);
    const topicId = known === ZERO_UUID ? topic.topicId : known;
    const name = image.topics.get(topicId)?.name ?? '';
    const isForRegistry = name === SCHEMAS_TOPIC && !isSchemaRegistry(requester.identity);
    const reserved = isForRegistry ? REGISTRY_TOPIC : isInternalTopic(name) ? INTERNAL_TOPIC : undefined;
    for (const { index, records } of topic.partitionData) {
      const batches = records ?? NO_BYTES;
      partitions.push({
        topicId,
        topicName: topic.name,
        partition: index,
        batches,
        bytes: batches.length,
        inspection: undefined,
      });
      faults.push(reserved ?? validateProducedRecords(batches, apiVersion, hasTransactionalId));
    }
  }
  return { partitions, faults };
}

/**
 * Runs the remaining checks and waits for room on the disk. Then appends the batches that have no entry in `faults`, all
 * in one synchronous step.
 */
function appendBatches(
  broker: ApiBroker,
  { acks, timeoutMs, transactionalId, topicData }: RequestOf<'produce'>,
  { partitions, faults }: ProducedBatches,
  context: RequestContext,
  done: (appends: readonly LeaderAppend[]) => void,
): void {
  const { admission, rejectedBatches } = broker.replicas;
  const withoutFault = () =>
    faults.some(Boolean) ? partitions.filter((_, slot) => faults[slot] === undefined) : partitions;
  const consumed = () => releaseBatches(topicData, partitions, context);
  const append = (remainingMs: number) => {
    // These never reach their log, which would let the next batch of a producer that it does not know overtake them (I2).
    for (const [slot, fault] of faults.entries())
      if (fault !== undefined) rejectedBatches.add(partitions[slot]!.batches, partitions[slot]!);
    const request = {
      acks: acks as Acks,
      timeoutMs: remainingMs,
      transactionVersion: transactionVersionOf(context.apiVersion),
      rejectionsAreFinal: context.requester.protocol === 'grpc',
      partitions: withoutFault(),
      consumed,
    };
    broker.replicas.append(request, broker.clock.wall(), done);
  };
  const admitted = (remainingMs: number | undefined) => {
    if (remainingMs === undefined) {
      for (const slot of faults.keys()) faults[slot] ??= DISK_BEHIND;
      consumed();
      return done([]);
    }
    if (transactionalId === null) return append(remainingMs);
    const release = admission.reserve(withoutFault());
    const verified = () => {
      release();
      append(remainingMs);
    };
    verifyTransaction(broker, transactionalId, { partitions, faults }, context, verified);
  };
  inspectBatches(broker, withoutFault(), context, () => {
    const { connection } = context;
    if (admission.tryAdmit(connection, withoutFault())) return admitted(timeoutMs);
    for (const partition of partitions) dropRecompressed(partition);
    const claim = { connection, partitions: withoutFault(), timeoutMs, outlivesConnection: acks === 0 };
    // Such a producer disconnects once it has sent everything. The end is then read only after its last records.
    if (acks === 0) context.pauseUntilConsumed?.();
    context.whenAbandoned(admission.wait(claim, context.guard(admitted)));
  });
}

/** The budget counts a waiting batch at the size in which it arrived. So the append must recompress it again. */
function dropRecompressed(partition: ProducedBatches['partitions'][number]): void {
  const { inspection, batches } = partition;
  const stored = inspection !== undefined && 'stored' in inspection ? inspection.stored : undefined;
  if (Buffer.isBuffer(stored) && stored !== batches) partition.inspection = undefined;
}

/** Frees the request's memory while it waits for followers. The logs keep their own references to what they need. */
function releaseBatches(
  topics: readonly Topic[],
  partitions: ProducedBatches['partitions'],
  context: RequestContext,
): void {
  for (const partition of partitions) {
    partition.batches = NO_BYTES;
    partition.inspection = undefined;
  }
  for (const { partitionData } of topics)
    for (const partition of partitionData as readonly { records: Buffer | null }[]) partition.records = null;
  context.frame?.release();
  context.consumed?.();
}

/** Builds the response, and counts the traffic. `appends` has one result for each batch without a fault. */
function responseOf(
  broker: ApiBroker,
  context: RequestContext,
  topics: readonly Topic[],
  { partitions, faults }: ProducedBatches,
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
      const { topicId, partition: index, bytes } = partitions[slot]!;
      const fault = faults[slot];
      if (fault !== undefined) {
        traffic.produceFailed(topicId, fault.error);
        partitionResponses.push(partitionError(index, fault.error, fault.reason));
        continue;
      }
      const append = appends[nextAppend++]!;
      if (append.error === Errors.NONE) {
        traffic.produced(topicId, bytes, append.nextOffset - append.baseOffset);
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
