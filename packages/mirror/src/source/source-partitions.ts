import { Errors, type TopicPartition, ZERO_UUID } from '@moldau/core';
import { brokerError, type ClusterMetadata, type KafkaClient, KafkaClientError } from '@moldau/kafka-client';
import type { MirrorTopic } from '@moldau/metadata';

/** The last version of Fetch that names topics. The callers compare the topic id themselves. */
const FETCH_BY_NAME_MAX = 12;

/** Why a topic on the source is not the one that the mirror copies, or undefined if it is. */
export function sourceTopicProblem({ topics }: ClusterMetadata, topic: MirrorTopic): string | undefined {
  const { sourceName, sourceTopicId } = topic;
  const found = topics.get(sourceName);
  if (found === undefined || found.errorCode === Errors.UNKNOWN_TOPIC_OR_PARTITION)
    return `the source has no topic '${sourceName}'`;
  if (found.errorCode !== Errors.NONE)
    return brokerError(found.errorCode, `the source cannot describe topic '${sourceName}'`).message;
  const isSame = sourceTopicId === found.topicId || [sourceTopicId, found.topicId].includes(ZERO_UUID);
  return isSame ? undefined : `topic '${sourceName}' was deleted and created again on the source`;
}

/**
 * Fetches one partition without waiting, from the leader of the client's last metadata. The result has at least one batch
 * if there is any, and may end in a partial one. A source that throttles may omit the partition, and so its error too.
 */
export async function fetchOnce(
  client: KafkaClient,
  { topic, partition }: TopicPartition,
  fetchOffset: number,
  maxBytes: number,
): Promise<{ readonly records: Buffer; readonly isThrottled: boolean; readonly isOmitted: boolean }> {
  const what = `cannot read ${topic}-${partition}`;
  const leader = client.leaderOf(topic, partition);
  if (leader === undefined) throw brokerError(Errors.LEADER_NOT_AVAILABLE, what);
  const topics = [{ topic, partitions: [{ partition, fetchOffset, partitionMaxBytes: maxBytes }] }];
  const request = { maxWaitMs: 0, minBytes: 0, maxBytes, topics, forgottenTopicsData: [], wantsCompaction: true };
  const connection = await client.shared(leader.address);
  const response = await connection.request('fetch', request, { maxVersion: FETCH_BY_NAME_MAX });
  const found = response.responses[0]?.partitions[0];
  const isThrottled = response.throttleTimeMs > 0;
  const errorCode = response.errorCode || (found?.errorCode ?? Errors.NONE);
  if (errorCode !== Errors.NONE) throw brokerError(errorCode, what);
  if (found === undefined && !isThrottled) throw new KafkaClientError('malformed', `${what}: the response omits it`);
  const records = (found?.records as Buffer | null | undefined) ?? Buffer.alloc(0);
  return { records, isThrottled, isOmitted: found === undefined };
}
