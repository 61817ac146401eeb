import { type KafkaClient, LATEST, listOffsets } from '@moldau/kafka-client';
import type { LocalTopic } from '../mirror-host.ts';
import { sourceTopicProblem } from '../source/source-partitions.ts';

/**
 * Returns the source's high watermarks by topic id and partition, or why a topic has none. It is -1 for a partition
 * without a leader, and for one that `isWanted` rejects.
 */
export async function readSourceEnds(
  client: KafkaClient,
  topics: readonly LocalTopic[],
  isWanted: (topic: LocalTopic, partition: number) => boolean = () => true,
): Promise<Map<string, number[] | string>> {
  const metadata = await client.metadata(topics.map(({ sourceName }) => sourceName));
  const result = new Map<string, number[] | string>();
  const queries = topics.flatMap((topic) => {
    const problem = sourceTopicProblem(metadata, topic);
    const ends = problem === undefined ? metadata.topics.get(topic.sourceName)!.partitions.map(() => -1) : [];
    result.set(topic.topicId, problem ?? ends);
    return ends
      .map((_end, partition) => ({ topic: topic.sourceName, partition, ends }))
      .filter(({ partition }) => isWanted(topic, partition) && client.leaderOf(topic.sourceName, partition));
  });
  const offsets = await listOffsets(client, queries, LATEST);
  for (const [index, { ends, partition }] of queries.entries()) ends[partition] = offsets[index]!;
  return result;
}
