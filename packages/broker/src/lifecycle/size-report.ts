import { type DiskSpace, type TopicId, uuidToBytes } from '@moldau/core';
import type { Partition, ReplicaLogs } from '@moldau/replication';
import type { messages } from '@moldau/rpc';
import type { ApiBroker } from '../api/api-broker.ts';
import { PARTITIONS_PER_STEP, runInSteps } from '../requests/run-in-steps.ts';

const UNKNOWN = { total: -1, usable: -1 };

/** Measures the replicas and the disks of this broker for the balancer. `done` gets undefined if that fails. */
export function measureSizes(
  broker: Pick<ApiBroker, 'configuration' | 'files' | 'directories' | 'replicas' | 'requestScheduler'>,
  logs: Pick<ReplicaLogs, 'deletedBytes'>,
  done: (report: messages.peer.SizeReport | undefined) => void,
): void {
  const measureDisk = (topics: messages.peer.TopicSizes[]) => {
    const report = ({ total, usable }: DiskSpace = UNKNOWN) =>
      done({ totalBytes: total, usableBytes: usable, deletedBytes: logs.deletedBytes ?? 0, topics });
    measureDisks(broker, report);
  };
  runInSteps(broker.requestScheduler, sizesByTopic(broker.replicas.partitions()), measureDisk, () => done(undefined));
}

/** The space of all log directories together. `done` gets undefined if it is unknown. */
export function measureDisks(
  broker: Pick<ApiBroker, 'configuration' | 'files' | 'directories'>,
  done: (space: DiskSpace | undefined) => void,
): void {
  if (broker.directories !== undefined) done(broker.directories.space);
  else broker.files.space(broker.configuration['log.dirs'][0] ?? '', (_, space) => done(space));
}

function* sizesByTopic(partitions: Iterable<Partition>): Generator<undefined, messages.peer.TopicSizes[]> {
  const topics = new Map<TopicId, messages.peer.TopicSizes>();
  let count = 0;
  for (const { topicId, partition, log } of partitions) {
    if (++count % PARTITIONS_PER_STEP === 0) yield;
    if (log.bytes === 0) continue;
    const topic = topics.get(topicId) ?? { topicId: uuidToBytes(topicId), partitions: [], bytes: [] };
    topics.set(topicId, topic);
    topic.partitions.push(partition);
    topic.bytes.push(log.bytes);
  }
  return [...topics.values()];
}
