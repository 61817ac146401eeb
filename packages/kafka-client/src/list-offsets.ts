import { byTopic, Errors, type TopicPartition } from '@moldau/core';
import type { KafkaClient } from './kafka-client.ts';
import { brokerError, KafkaClientError } from './kafka-client-error.ts';
import { byLeader } from './partition-lists.ts';

/** The timestamp that stands for the log start offset. */
export const EARLIEST = -2;
/** The timestamp that stands for the high watermark, or with `read_committed` for the last stable offset. */
export const LATEST = -1;

/**
 * Refreshes the leaders and returns each partition's offset for a timestamp, in the given order. It is -1 if no record
 * is that recent.
 */
export function listOffsets(
  client: KafkaClient,
  partitions: readonly TopicPartition[],
  timestamp: number,
  isolation: 'read_uncommitted' | 'read_committed' = 'read_uncommitted',
): Promise<number[]> {
  return client.retried(() => queryLeaders(client, partitions, timestamp, isolation));
}

async function queryLeaders(
  client: KafkaClient,
  partitions: readonly TopicPartition[],
  timestamp: number,
  isolation: string,
): Promise<number[]> {
  if (partitions.length === 0) return [];
  const { topics } = await client.metadata(byTopic(partitions).map(([topic]) => topic));
  const offsets = new Map<string, number>();
  const queries = [...byLeader(client, partitions)].map(async ([address, led]) => {
    const { topic, partition } = led[0]!;
    if (address === undefined)
      throw brokerError(topics.get(topic)?.errorCode || Errors.LEADER_NOT_AVAILABLE, failure(topic, partition));
    const connection = await client.shared(address);
    const response = await connection.request(
      'listOffsets',
      {
        replicaId: -1,
        isolationLevel: isolation === 'read_committed' ? 1 : 0,
        topics: byTopic(led).map(([name, items]) => ({
          name,
          partitions: [...new Set(items.map((item) => item.partition))].map((partitionIndex) => ({
            partitionIndex,
            timestamp,
          })),
        })),
      },
      // Version 10 adds a timeout for tiered storage, which the broker's default covers.
      { minVersion: 2, maxVersion: 9 },
    );
    for (const { name, partitions: found } of response.topics)
      for (const { partitionIndex, errorCode, offset } of found) {
        if (errorCode !== Errors.NONE) throw brokerError(errorCode, failure(name, partitionIndex));
        offsets.set(`${name}-${partitionIndex}`, offset);
      }
  });
  await Promise.all(queries);
  return partitions.map(({ topic, partition }) => {
    const offset = offsets.get(`${topic}-${partition}`);
    if (offset !== undefined) return offset;
    throw new KafkaClientError('malformed', `${failure(topic, partition)}: the response omits the partition`);
  });
}

function failure(topic: string, partition: number): string {
  return `cannot list the offsets of ${topic}-${partition}`;
}
