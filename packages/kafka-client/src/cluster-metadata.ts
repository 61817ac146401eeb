import type { Uuid } from '@moldau/core';
import type { ResponseOf } from '@moldau/kafka-protocol';

export interface PartitionMetadata {
  readonly partition: number;
  /** -1 if the partition has no leader. */
  readonly leaderId: number;
  /** -1 if the broker does not report epochs. */
  readonly leaderEpoch: number;
  readonly errorCode: number;
  readonly replicas: readonly number[];
}

export interface TopicMetadata {
  readonly name: string;
  /** ZERO_UUID if the cluster has no topic ids. */
  readonly topicId: Uuid;
  readonly errorCode: number;
  readonly isInternal: boolean;
  /** Sorted by partition number. */
  readonly partitions: readonly PartitionMetadata[];
}

export interface ClusterMetadata {
  /** Empty if the cluster reports none. */
  readonly clusterId: string;
  /** The broker that takes requests such as CreateTopics, or -1. */
  readonly controllerId: number;
  /** The advertised address of each live broker, by node id. */
  readonly brokers: ReadonlyMap<number, string>;
  readonly topics: ReadonlyMap<string, TopicMetadata>;
}

export interface Leader {
  readonly id: number;
  readonly address: string;
  readonly leaderEpoch: number;
}

export function clusterMetadata(response: ResponseOf<'metadata'>): ClusterMetadata {
  const topics = new Map<string, TopicMetadata>();
  for (const { name, topicId, errorCode, isInternal, partitions } of response.topics) {
    if (name === null) continue;
    const described = partitions.map(({ partitionIndex, leaderId, leaderEpoch, errorCode, replicaNodes }) => ({
      partition: partitionIndex,
      leaderId,
      leaderEpoch,
      errorCode,
      replicas: replicaNodes,
    }));
    described.sort((a, b) => a.partition - b.partition);
    topics.set(name, { name, topicId, errorCode, isInternal, partitions: described });
  }
  return {
    clusterId: response.clusterId ?? '',
    controllerId: response.controllerId,
    brokers: new Map(response.brokers.map((broker) => [broker.nodeId, addressOf(broker)])),
    topics,
  };
}

export function addressOf({ host, port }: { readonly host: string; readonly port: number }): string {
  return host.includes(':') && !host.startsWith('[') ? `[${host}]:${port}` : `${host}:${port}`;
}
