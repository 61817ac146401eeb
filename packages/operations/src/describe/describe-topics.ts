import type { Cluster, ReplicasDescription, TopicDescription, TopicPartition } from '@moldau/client';
import { partitionName } from '@moldau/core';
import type { DescribedTopic, DescribedTopics, TopicOffsets } from '../shapes/index.ts';

export type TopicWithStates = DescribedTopic & { readonly states: readonly ReplicasDescription[] };

/** Combines topic metadata with the offsets and replica states that only the partition leaders know. Kafka reports no replica states. */
export async function describeTopics(
  cluster: Cluster,
  topics: readonly TopicDescription[],
): Promise<TopicWithStates[]> {
  const led = topics.flatMap(({ name, partitions }) =>
    partitions.filter(({ leader }) => leader >= 0).map(({ partition }) => ({ topic: name, partition })),
  );
  const isKafka = cluster.protocol === 'kafka';
  const [states, starts, ends, configs] = await Promise.all([
    isKafka ? [] : cluster.admin.describeReplicas(led),
    isKafka ? offsetsAt(cluster, led, 'beginning') : undefined,
    isKafka ? offsetsAt(cluster, led, 'end') : undefined,
    cluster.admin.describeConfigs(topics.map(({ name }) => ({ type: 'topic', name }))),
  ]);
  const stateOf = new Map(states.map((state) => [partitionName(state), state]));
  return topics.map(({ name, id, partitions }, index) => {
    const inOrder = [...partitions].sort((one, other) => one.partition - other.partition);
    return {
      name,
      id,
      partitionCount: partitions.length,
      replicationFactor: (inOrder[0]?.replicas.length ?? 0) - (inOrder[0]?.adding.length ?? 0),
      configs: Object.fromEntries(
        (configs[index]?.entries ?? [])
          .filter(({ source }) => source === 'topic')
          .map((entry) => [entry.name, entry.value]),
      ),
      partitions: inOrder.map((partition) => {
        const key = `${name}-${partition.partition}`;
        const state = stateOf.get(key);
        const known = state !== undefined && state.error === undefined;
        return {
          ...partition,
          logStartOffset: known ? state.logStartOffset : (starts?.get(key) ?? -1),
          highWatermark: known ? state.highWatermark : (ends?.get(key) ?? -1),
          ...(known && state.compaction && { compaction: state.compaction }),
          ...(known && state.remote && { remote: { ...state.remote, localBytes: state.bytes } }),
        };
      }),
      states: inOrder.flatMap(({ partition }) => stateOf.get(`${name}-${partition}`) ?? []),
    };
  });
}

/** Returns the offsets by partition name, without the partitions whose lookup fails. */
async function offsetsAt({ admin }: Cluster, partitions: readonly TopicPartition[], at: 'beginning' | 'end') {
  const found = await admin.listOffsets(partitions.map((partition) => ({ ...partition, at })));
  return new Map(found.filter(({ error }) => error === undefined).map((each) => [partitionName(each), each.offset]));
}

export function describedTopics(topics: readonly TopicWithStates[]): DescribedTopics {
  return { topics: topics.map(({ states: _, ...topic }) => topic) };
}

/** Lists an offset for each partition. Throws a MoldauError if any partition returns an error. */
export async function topicOffsets(
  cluster: Cluster,
  { name, partitions }: TopicDescription,
  at: 'beginning' | 'end' | { readonly timestamp: number },
): Promise<TopicOffsets> {
  const found = await cluster.admin.listOffsets(partitions.map(({ partition }) => ({ topic: name, partition, at })));
  const offsets = found.map(({ partition, offset, error }) => {
    if (error !== undefined) throw error;
    return { topic: name, partition, offset };
  });
  return { offsets: offsets.sort((one, other) => one.partition - other.partition) };
}
