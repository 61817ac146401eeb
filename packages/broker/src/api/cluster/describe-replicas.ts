import { Errors } from '@moldau/core';
import type { CompactionState, Partition, RemoteLog } from '@moldau/replication';
import { messages, type Sendable } from '@moldau/rpc';
import { AclResource, Operation } from '@moldau/security';
import type { Requester } from '../../requests/requester.ts';
import type { ApiBroker } from '../api-broker.ts';
import { missingPartitionError, namedTopic } from '../requested-topic.ts';

type PartitionReplicas = messages.client.PartitionReplicas;

/** Reports the leader's view of each replica: its offsets, and when it was last caught up. */
export function describeReplicas(
  broker: ApiBroker,
  request: messages.client.DescribeReplicasRequest,
  requester: Requester,
): Sendable<messages.client.DescribeReplicasResponse> {
  const authorizer = broker.access.forRequest(requester, 'DescribeReplicas');
  return {
    partitions: request.partitions.map(({ topic, partition: index }) => {
      const base = messages.client.PartitionReplicas.create({ topic, partition: index });
      const denial = authorizer?.authorize(Operation.DESCRIBE, AclResource.TOPIC, topic);
      if (denial !== undefined) return { ...base, error: denial.errorCode };
      const id = broker.image.topicNamed(topic)?.id;
      const partition = id && broker.replicas.partition(id, index);
      if (partition?.role.kind === 'leader') return { ...base, ...describe(partition, broker.clock.now()) };
      const error = partition
        ? Errors.NOT_LEADER_OR_FOLLOWER
        : missingPartitionError(broker.image, namedTopic(topic), index);
      return { ...base, error };
    }),
  };
}

function describe(partition: Partition, now: number): Partial<PartitionReplicas> {
  const { log, role, highWatermark } = partition;
  if (role.kind !== 'leader') return {};
  return {
    logStartOffset: partition.logStartOffset,
    highWatermark,
    logEndOffset: log.endOffset,
    bytes: log.bytes,
    ...(log.compaction && { compaction: compactionOf(log.compaction) }),
    ...(partition.remote && { remote: remoteOf(partition.remote, log.startOffset) }),
    replicas: role.replicas.map((progress) => ({
      id: progress.id,
      logEndOffset: progress.logEndOffset,
      writtenOffset: progress.writtenOffset,
      flushedOffset: progress.flushedOffset,
      inSync: role.isr.isr.includes(progress.id),
      caughtUpMsAgo: progress.logEndOffset < 0 ? -1 : Math.round(now - progress.caughtUpAt),
    })),
  };
}

function compactionOf({ lastAt, ...state }: CompactionState): messages.client.Compaction {
  return { ...state, lastCompactedMs: lastAt };
}

function remoteOf({ pointer, lag }: RemoteLog, localStartOffset: number): messages.client.RemoteLog {
  const endOffset = pointer?.endOffset ?? localStartOffset;
  return { localStartOffset, endOffset, bytes: pointer?.bytes ?? 0, lagBytes: lag.bytes, lagMs: Math.round(lag.ms) };
}
