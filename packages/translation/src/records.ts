import type { RequestInputOf, ResponseInputOf } from '@moldau/kafka-protocol';
import { type Bytes, messages } from '@moldau/rpc';
import type { KafkaCalls, Reply } from './kafka-calls.ts';

type ProducedPartition = ResponseInputOf<'produce'>['responses'][number]['partitionResponses'][number];
type FetchedPartition = ResponseInputOf<'fetch'>['responses'][number]['partitions'][number];

/** Converts a throttle time to the gRPC `Throttle` message, or to undefined if the client is not throttled. */
export function throttleOf(waitMs = 0): messages.client.Throttle | undefined {
  return waitMs > 0 ? { waitMs } : undefined;
}

export function initProducerId(
  request: messages.client.InitProducerIdRequest,
  kafka: KafkaCalls,
  reply: Reply<messages.client.InitProducerIdResponse>,
): void {
  const kafkaRequest: RequestInputOf<'initProducerId'> = {
    ...request,
    transactionalId: request.transactionalId || null,
  };
  kafka.call('initProducerId', kafkaRequest, ({ errorCode, producerId, producerEpoch }) =>
    reply({ error: errorCode, message: '', producerId, producerEpoch }),
  );
}

export function partitionAck(partition: ProducedPartition): messages.client.PartitionAck {
  return messages.client.PartitionAck.create({
    error: partition.errorCode,
    message: partition.errorMessage ?? '',
    baseOffset: partition.baseOffset,
    logAppendTime: partition.logAppendTimeMs ?? -1,
    logStartOffset: partition.logStartOffset ?? -1,
    leader: partition.currentLeader?.leaderId ?? -1,
    leaderEpoch: partition.currentLeader?.leaderEpoch ?? -1,
    recordErrors: (partition.recordErrors ?? []).map(({ batchIndex }) => batchIndex),
  });
}

function compactionOf({ compaction }: FetchedPartition): messages.client.LogCompaction | undefined {
  return (compaction?.removedTo ?? -1) < 0 ? undefined : (compaction as messages.client.LogCompaction);
}

/** `records` are the partition's, which a broker may pass as file regions. */
export function partitionRecords<Records extends Bytes>(
  topicId: Buffer,
  partition: FetchedPartition,
  records: Records,
): Omit<messages.client.PartitionRecords, 'records'> & { readonly records: Records } {
  return {
    topicId,
    partition: partition.partitionIndex,
    error: partition.errorCode,
    highWatermark: partition.highWatermark,
    lastStableOffset: partition.lastStableOffset ?? -1,
    logStartOffset: partition.logStartOffset ?? -1,
    divergingEpoch: partition.divergingEpoch?.epoch ?? -1,
    divergingEndOffset: partition.divergingEpoch?.endOffset ?? -1,
    leader: partition.currentLeader?.leaderId ?? -1,
    leaderEpoch: partition.currentLeader?.leaderEpoch ?? -1,
    preferredReadReplica: partition.preferredReadReplica ?? -1,
    aborted: (partition.abortedTransactions ?? []) as messages.client.AbortedTransaction[],
    compaction: compactionOf(partition),
    records,
  };
}
