import { Errors, type LeaderEpoch, NO_EPOCH } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import type { Partition } from '@moldau/replication';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { leaderPartition } from '../leader-partition.ts';

type PartitionRequest = RequestOf<'offsetForLeaderEpoch'>['topics'][number]['partitions'][number];
type Result = ResponseInputOf<'offsetForLeaderEpoch'>['topics'][number]['partitions'][number];
type EpochResult = Omit<Result, 'partition'>;

/** Returns the end offset of a leader epoch, with which a consumer detects log truncation (KIP-320). */
export function offsetForLeaderEpoch(broker: ApiBroker): ApiHandler<'offsetForLeaderEpoch'> {
  return apiHandler('offsetForLeaderEpoch', (request, _context, reply) => {
    const topics = request.topics.map(({ topic }) => ({ topic, partitions: [] as Result[] }));
    let pending = 1;
    const finish = () => {
      if (--pending === 0) reply({ throttleTimeMs: 0, topics });
    };
    for (const [topicIndex, { topic, partitions }] of request.topics.entries()) {
      for (const [index, requested] of partitions.entries()) {
        pending++;
        lookUp(broker, topic, requested, (result) => {
          topics[topicIndex]!.partitions[index] = { partition: requested.partition, ...result };
          finish();
        });
      }
    }
    finish();
  });
}

function lookUp(
  broker: ApiBroker,
  topic: string,
  requested: PartitionRequest,
  done: (result: EpochResult) => void,
): void {
  const partition = leaderPartition(broker, topic, requested.partition, requested.currentLeaderEpoch as LeaderEpoch);
  if (typeof partition === 'number') return done({ errorCode: partition });
  const leaderEpoch = requested.leaderEpoch as LeaderEpoch;
  if (leaderEpoch === NO_EPOCH) return done({ errorCode: Errors.NONE });
  if (isEndFinal(partition, leaderEpoch)) return done(endOfEpoch(partition, leaderEpoch));
  broker.replicas.confirmEnd(partition, (isLeader) =>
    done(isLeader ? endOfEpoch(partition, leaderEpoch) : { errorCode: Errors.NOT_LEADER_OR_FOLLOWER }),
  );
}

/**
 * Whether the epoch's end offset can be returned without a leadership check. That holds for this leader's own epoch, of
 * which no replica has more records. It also holds for an older epoch that is followed by a committed record, because
 * every later leader has that record too.
 */
function isEndFinal({ leaderEpoch: current, log, highWatermark }: Partition, epoch: LeaderEpoch): boolean {
  return epoch === current || (epoch < current && log.endOffsetForEpoch(epoch).endOffset < highWatermark);
}

function endOfEpoch(partition: Partition, leaderEpoch: LeaderEpoch): EpochResult {
  // The end of a future epoch is unknown.
  if (leaderEpoch > partition.leaderEpoch) return { errorCode: Errors.NONE };
  const end = (partition.remote ?? partition.log).endOffsetForEpoch(leaderEpoch);
  if (typeof end === 'number') return { errorCode: end };
  const { epoch, endOffset } = end;
  return { errorCode: Errors.NONE, leaderEpoch: epoch === NO_EPOCH ? leaderEpoch : epoch, endOffset };
}
