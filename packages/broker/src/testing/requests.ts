import type { Timestamp, TopicId } from '@moldau/core';
import type { RequestInputOf } from '@moldau/kafka-protocol';
import { encodeBatch } from '@moldau/records';

interface PartitionOptions {
  readonly partition?: number;
  /** The topic name, for API versions without topic ids. */
  readonly name?: string;
}

/** Encodes one batch with a record for each value. */
export function batchOf(values: readonly string[], timestamp = 0): Buffer {
  return encodeBatch({
    records: values.map((value) => ({ timestamp: timestamp as Timestamp, value: Buffer.from(value) })),
  });
}

export function produceRequest(
  topicId: TopicId,
  values: readonly string[],
  {
    partition = 0,
    name = '',
    acks = -1,
    timeoutMs = 1000,
  }: PartitionOptions & { acks?: number; timeoutMs?: number } = {},
): RequestInputOf<'produce'> {
  const partitionData = [{ index: partition, records: batchOf(values) }];
  return { acks, timeoutMs, topicData: [{ topicId, name, partitionData }] };
}

export function fetchRequest(
  topicId: TopicId,
  fetchOffset: number,
  { partition = 0, name = '', maxWaitMs = 0 }: PartitionOptions & { maxWaitMs?: number } = {},
): RequestInputOf<'fetch'> {
  const partitions = [{ partition, fetchOffset, partitionMaxBytes: 1_000_000 }];
  return { maxWaitMs, minBytes: 1, topics: [{ topicId, topic: name, partitions }], forgottenTopicsData: [] };
}
