import { Errors, type Offset, type Timestamp, ZERO_UUID } from '@moldau/core';
import { KafkaClient } from '@moldau/kafka-client';
import { type Script, ScriptedBrokers } from '@moldau/kafka-client/testing';
import { encodeBatch, encodeControlBatch, nextOffset } from '@moldau/records';
import type { Position } from '../checkpoints.ts';
import { PartitionCopy, type PartitionPlan } from '../partition-copy.ts';

/** A batch whose records have these keys, by offset. */
export function recordsAt(keys: Readonly<Record<number, string>>): Buffer {
  const records = Object.entries(keys).map(([offset, key]) => ({
    offset: Number(offset) as Offset,
    timestamp: 0 as Timestamp,
    key: Buffer.from(key),
    value: Buffer.from(key),
  }));
  return encodeBatch({ records, baseOffset: records[0]!.offset, leaderEpoch: 7 as never });
}

export function markerAt(offset: number): Buffer {
  return encodeControlBatch({
    type: 'commit',
    coordinatorEpoch: 0,
    timestamp: 0 as Timestamp,
    baseOffset: offset as Offset,
  });
}

/** Brokers on which partition N of the topic `orders` has the batches `logs[N]`. */
export function scriptedLogs(logs: readonly (readonly Buffer[])[], script: Script = {}) {
  const brokers = new ScriptedBrokers({
    fetch: ({ topics }) => ({
      responses: topics.map(({ topic, partitions }) => ({
        topic,
        partitions: partitions.map(({ partition, fetchOffset }) => {
          const end = nextOffset(logs[partition]!.at(-1)!);
          const records = Buffer.concat(logs[partition]!.filter((batch) => nextOffset(batch) > fetchOffset));
          const offsets = { highWatermark: end, lastStableOffset: end, logStartOffset: 0 };
          return { partitionIndex: partition, errorCode: Errors.NONE, abortedTransactions: null, records, ...offsets };
        }),
      })),
      throttleTimeMs: 0,
    }),
    ...script,
  });
  return { brokers, client: new KafkaClient(brokers.ports, { bootstrapServers: ['broker1:9092'] }) };
}

/** The resumed copy of `orders-0` to `orders-1`, with a checkpoint at the start of both. */
export function resumedCopy(position: Partial<Position>, plan: Partial<PartitionPlan> = {}): PartitionCopy {
  return new PartitionCopy({
    source: { topic: 'orders', partition: 0 },
    target: { topic: 'orders', partition: 1 },
    isSourceCompacted: false,
    maxBatchBytes: 1_000_000,
    isStored: true,
    history: new Map([[0, 0]]),
    sourceEnd: Number.MAX_SAFE_INTEGER,
    deleteRetentionMs: 86_400_000,
    plannedAt: 0,
    position: {
      sourceTopicId: ZERO_UUID,
      targetTopicId: ZERO_UUID,
      sourceOffset: 0,
      sourceEpoch: -1,
      targetOffset: 0,
      producerId: 1,
      hasRecords: true,
      isShared: false,
      promotionOffset: 0,
      syncedAt: 0,
      ...position,
    },
    ...plan,
  });
}
