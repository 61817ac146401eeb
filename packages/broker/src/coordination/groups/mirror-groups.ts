import { Errors } from '@moldau/core';
import { MirrorError, type MirrorGroups } from '@moldau/mirror';
import type { ApiBroker } from '../../api/api-broker.ts';
import { createInternalTopic } from '../../api/create-internal-topic.ts';
import { newRequester } from '../../requests/requester.ts';
import { OFFSETS_TOPIC } from './group-coordinator.ts';

const CALLER = { client: { clientId: 'mirror', host: '', connection: 0 }, version: 0 };

/** Lets the mirrors of a broker store group offsets. */
export function mirrorGroups(broker: ApiBroker): MirrorGroups {
  return {
    shardCount: () => broker.image.topicNamed(OFFSETS_TOPIC)?.partitions.length ?? 0,
    servedShards: () => broker.groups.shards.servingPartitions(),
    shardOf: (groupId) => broker.groups.shards.partitionOf(groupId),
    createOffsetsTopic: () =>
      new Promise((resolve, reject) => {
        const identity = { principal: `Node:${broker.nodeId}`, roles: [] };
        const requester = newRequester('grpc', 'PEER', { address: '', identity });
        createInternalTopic(broker, OFFSETS_TOPIC, { requester }, (cause) =>
          cause === undefined ? resolve() : reject(new MirrorError(Errors.COORDINATOR_NOT_AVAILABLE, cause)),
        );
      }),
    copyOffsets: (groupId, offsets, isProven) =>
      new Promise((resolve) =>
        broker.groups.submit('copyOffsets', { groupId, offsets, isProven }, CALLER, (reply) =>
          resolve(typeof reply === 'number' ? reply : reply.stored),
        ),
      ),
  };
}
