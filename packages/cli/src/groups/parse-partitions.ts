import type { Cluster, TopicPartition } from '@moldau/client';
import { distinctBy, type NamedPartitions, partitionName, partitionsOf } from '@moldau/core';
import { findTopic } from '@moldau/operations';
import { checkPartition } from '../client/check-position.ts';
import { repeatable } from '../command.ts';
import { CommandFailure } from '../command-failure.ts';

export const topicOption = {
  ...repeatable,
  describe: 'All partitions of a topic, as TOPIC, or some of them, as TOPIC:0,1',
} as const;

/** Parses the values of `--topic`, such as `web` or `web:0,1`, the syntax of `kafka-consumer-groups.sh`. */
export function parseTopics(texts: readonly string[]): NamedPartitions[] {
  return texts.flatMap((text) => {
    const named = partitionsOf(text, 'topic');
    if (named === undefined) throw new CommandFailure('usage', `--topic ${text}: expected TOPIC or TOPIC:0,1`);
    return named;
  });
}

/** Rewrites a list such as `web:0,1,mail-2` as one name for each partition. Other words stay as they are. */
export function partitionNames(text: string): string[] {
  const isList = /^[\w.:,\s-]+$/.test(text);
  const named = (isList ? partitionsOf(text, 'topic') : undefined) ?? [{ topic: text, partitions: undefined }];
  return named.flatMap(
    ({ topic, partitions }) => partitions?.map((partition) => partitionName({ topic, partition })) ?? topic,
  );
}

/** Throws a CommandFailure if a topic or partition does not exist. */
export async function findPartitions(cluster: Cluster, topics: readonly NamedPartitions[]): Promise<TopicPartition[]> {
  const found = await Promise.all(
    topics.map(async ({ topic, partitions }) => {
      const known = await findTopic(cluster, topic);
      for (const partition of partitions ?? []) checkPartition(known, partition);
      const wanted = partitions ?? known.partitions.map(({ partition }) => partition);
      return wanted.toSorted((one, other) => one - other).map((partition) => ({ topic, partition }));
    }),
  );
  // Remove duplicates.
  return distinctBy(found.flat(), partitionName);
}
