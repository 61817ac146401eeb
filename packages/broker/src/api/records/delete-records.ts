import { type DeadlineScheduler, type ErrorCode, Errors, getOrCreate, type Offset } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import type { Partition } from '@moldau/replication';
import { DelayedDeletion, topicConfiguration } from '@moldau/replication';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { leaderPartition } from '../leader-partition.ts';

type PartitionResult = ResponseInputOf<'deleteRecords'>['topics'][number]['partitions'][number];
type Done = (errorCode: ErrorCode, lowWatermark?: Offset) => void;

/** A request with this offset deletes all records below the high watermark. */
const ALL = -1;

/** Advances the log start offset of partitions, and responds when all in-sync replicas have followed (KIP-107). */
export function deleteRecords(broker: ApiBroker): ApiHandler<'deleteRecords'> {
  return apiHandler('deleteRecords', (request, _context, reply) => {
    const results: { readonly name: string; readonly partitions: PartitionResult[] }[] = [];
    let pending = 1;
    const finish = () => {
      if (--pending === 0) reply({ throttleTimeMs: 0, topics: results });
    };
    for (const [name, offsets] of offsetsByTopic(request)) {
      const isCompactOnly = broker.image.topicNamed(name) !== undefined && !mayDelete(broker, name);
      const partitions: PartitionResult[] = [];
      results.push({ name, partitions });
      for (const [partitionIndex, offset] of offsets) {
        const index = partitions.push({ partitionIndex, lowWatermark: -1, errorCode: Errors.NONE }) - 1;
        const done: Done = (errorCode, lowWatermark = -1 as Offset) => {
          partitions[index] = { partitionIndex, lowWatermark, errorCode };
          finish();
        };
        pending++;
        const partition = leaderPartition(broker, name, partitionIndex);
        if (typeof partition === 'number') done(partition);
        else if (isCompactOnly) done(Errors.POLICY_VIOLATION);
        else {
          broker.replicas.confirmEnd(partition, (isLeader) => {
            if (isLeader)
              deleteBelow(partition, offset, { scheduler: broker.scheduler, timeoutMs: request.timeoutMs }, done);
            else done(Errors.NOT_LEADER_OR_FOLLOWER);
          });
        }
      }
    }
    finish();
  });
}

/** Groups the requested offsets by topic and partition. As in Kafka, the last entry for a partition wins. */
function offsetsByTopic({ topics }: RequestOf<'deleteRecords'>): Map<string, Map<number, number>> {
  const all = new Map<string, Map<number, number>>();
  for (const { name, partitions } of topics) {
    if (partitions.length === 0) continue;
    const offsets = getOrCreate(all, name, () => new Map());
    for (const { partitionIndex, offset } of partitions) offsets.set(partitionIndex, offset);
  }
  return all;
}

/** Whether DeleteRecords is allowed. It is not under `cleanup.policy=compact`, which keeps each key's last record. */
function mayDelete({ image, nodeId, configuration }: ApiBroker, topicName: string): boolean {
  const policy = topicConfiguration(image, nodeId, configuration, topicName)['cleanup.policy'];
  return policy.length === 0 || policy.includes('delete');
}

function deleteBelow(
  partition: Partition,
  below: number,
  wait: { readonly scheduler: DeadlineScheduler; readonly timeoutMs: number },
  done: Done,
): void {
  if (partition.mirror?.isReadOnly) return done(Errors.POLICY_VIOLATION);
  const offset = (below === ALL ? partition.highWatermark : below) as Offset;
  const error = partition.deleteRecords(offset);
  if (error === Errors.NONE) new DelayedDeletion(partition, offset, wait, done);
  else done(error);
}
