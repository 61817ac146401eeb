import { suspectThreshold } from '@moldau/coordinator';
import { Errors } from '@moldau/core';
import { mayDescribe, shareGroupSettings } from '@moldau/metadata';
import { messages, type Sendable } from '@moldau/rpc';
import { AclResource, Operation } from '@moldau/security';
import type { SharePartitionStatus } from '@moldau/share';
import type { GrpcClient } from '../../grpc/grpc-client.ts';
import type { Requester } from '../../requests/requester.ts';
import { storedProgress } from '../../stats/queue-stats.ts';
import type { ApiBroker } from '../api-broker.ts';
import { leaderPartition } from '../leader-partition.ts';

const { DescribeQueueResponse, InflightPartition } = messages.client;

/** A response lists at most this many locks, over all its partitions. */
const LOCKS_MAX = 100_000;

export function queueSettings(
  { image, configuration }: Pick<ApiBroker, 'image' | 'configuration'>,
  group: string,
): messages.client.QueueSettings {
  const settings = shareGroupSettings(image, configuration, group);
  const { lockDurationMs: lockMs, allowsRenewal: mayRenew, deadLetterTopic, backoffMs, backoffMaxMs } = settings;
  const backoff = { backoffMs, backoffMaxMs, backoffJitter: String(settings.backoffJitter ?? '') };
  return { lockMs, mayRenew, deliveryCountLimit: settings.deliveryLimit, deadLetterTopic, ...backoff };
}

/** Reports the stored progress of a group, in the topics that the client may describe. */
export function describeQueue(
  broker: ApiBroker,
  group: string,
  client: GrpcClient,
  reply: (response: Sendable<messages.client.DescribeQueueResponse>) => void,
): void {
  // This request authorizes the client, and shows that this broker still coordinates the group.
  client.call('shareGroupDescribe', { groupIds: [group], includeAuthorizedOperations: false }, ({ groups }) => {
    const { errorCode: error, errorMessage } = groups[0]!;
    if (error !== Errors.NONE) return reply(DescribeQueueResponse.create({ error, message: errorMessage ?? '' }));
    const authorizer = broker.access.forRequest(client.requester, 'ShareGroupDescribe');
    const settings = queueSettings(broker, group);
    const threshold = suspectThreshold(settings.deliveryCountLimit);
    const partitions = broker.groups
      .surveys()
      .flatMap((survey) => storedProgress(survey, broker.image, group, broker.clock.wall(), threshold))
      .filter(({ topic }) => authorizer === undefined || mayDescribe({ authorizer }, topic));
    reply({ error, message: '', settings, partitions });
  });
}

/** Reports what the leader knows about a group in its partitions. It needs DESCRIBE on the group and the topics. */
export function describeInflight(
  broker: ApiBroker,
  { group, partitions, locksMax }: messages.client.InflightRequest,
  requester: Requester,
): Sendable<messages.client.InflightResponse> {
  const { image, configuration, shares, clock } = broker;
  const authorizer = broker.access.forRequest(requester, 'Inflight');
  const groupDenial = authorizer?.authorize(Operation.DESCRIBE, AclResource.GROUP, group);
  const statuses = new Map(Array.from(shares.statuses(group), (each) => [`${each.topicName}-${each.partition}`, each]));
  const { isReadCommitted } = shareGroupSettings(image, configuration, group);
  let locksLeft = LOCKS_MAX;
  return {
    partitions: partitions.map(({ topic, partition }) => {
      const denial = groupDenial ?? authorizer?.authorize(Operation.DESCRIBE, AclResource.TOPIC, topic);
      const led = denial?.errorCode ?? leaderPartition(broker, topic, partition);
      if (typeof led === 'number') return InflightPartition.create({ topic, partition, error: led });
      const { error, offset: readableOffset } = led.latestOffset(isReadCommitted);
      const offsets = { logStartOffset: led.logStartOffset, highWatermark: led.highWatermark, readableOffset };
      const status = statuses.get(`${topic}-${partition}`);
      const locks = status === undefined ? [] : locksOf(status, Math.min(locksMax, locksLeft), clock.now());
      locksLeft -= locks.length;
      return InflightPartition.create({
        topic,
        partition,
        error,
        ...offsets,
        ...(status && liveFields(status)),
        locks,
      });
    }),
  };
}

function liveFields(status: SharePartitionStatus): Partial<messages.client.InflightPartition> {
  const {
    topicName: topic,
    partition,
    stateId,
    startOffset,
    endOffset,
    records,
    suspects,
    stall = '',
    deadLetterError = '',
  } = status;
  return {
    progress: { topic, partition, stateId, startOffset, endOffset, suspects, ...records },
    stall,
    deadLetterFault: deadLetterError,
  };
}

function locksOf(status: SharePartitionStatus, max: number, now: number): messages.client.RecordLock[] {
  const locks: messages.client.RecordLock[] = [];
  const ranges = max <= 0 ? [] : status.held().sort((one, other) => one.acquiredAt - other.acquiredAt);
  for (const { firstOffset, lastOffset, memberId, deliveryCount, acquiredAt } of ranges)
    for (let offset = firstOffset; offset <= lastOffset && locks.length < max; offset++)
      locks.push({ offset, memberId, deliveryCount, heldMs: Math.round(now - acquiredAt) });
  return locks;
}
