import { type DiskSpace, getOrCreate, type TopicId, uuidToBytes } from '@moldau/core';
import type { Partition, ReplicaLogs } from '@moldau/replication';
import type { messages } from '@moldau/rpc';
import type { DirectorySet, LogDirectory } from '@moldau/storage';
import type { ApiBroker } from '../api/api-broker.ts';
import { PARTITIONS_PER_STEP, runInSteps } from '../requests/run-in-steps.ts';

type MeasuredBroker = Pick<
  ApiBroker,
  'configuration' | 'files' | 'directories' | 'image' | 'replicas' | 'requestScheduler'
>;
type ReplicaSizes = Pick<messages.peer.SizeReport, 'topics' | 'directories'>;
type SizesByTopic = Map<TopicId, messages.peer.TopicSizes>;

const UNKNOWN = { total: -1, usable: -1 };

/** Measures the replicas and the disks of this broker for the balancer. `done` gets undefined if that fails. */
export function measureSizes(
  broker: MeasuredBroker,
  logs: Pick<ReplicaLogs, 'deletedBytes'>,
  done: (report: messages.peer.SizeReport | undefined) => void,
): void {
  const measureDisk = (replicas: ReplicaSizes) => {
    const report = ({ total, usable }: DiskSpace = UNKNOWN) =>
      done({ totalBytes: total, usableBytes: usable, deletedBytes: logs.deletedBytes ?? 0, ...replicas });
    measureDisks(broker, report);
  };
  runInSteps(broker.requestScheduler, replicaSizes(broker), measureDisk, () => done(undefined));
}

/** The space of all log directories together. `done` gets undefined if it is unknown. */
export function measureDisks(
  broker: Pick<ApiBroker, 'configuration' | 'files' | 'directories'>,
  done: (space: DiskSpace | undefined) => void,
): void {
  if (broker.directories !== undefined) done(broker.directories.space);
  else broker.files.space(broker.configuration['log.dirs'][0] ?? '', (_, space) => done(space));
}

function* replicaSizes({ replicas, directories, image }: MeasuredBroker): Generator<undefined, ReplicaSizes> {
  const topics: SizesByTopic = new Map();
  const copies = new Map<LogDirectory | undefined, SizesByTopic>();
  let count = 0;
  for (const replica of replicas.partitions()) {
    if (++count % PARTITIONS_PER_STEP === 0) yield;
    const { topicId, partition, log } = replica;
    if (log.bytes > 0) addSize(topics, replica);
    if (directories === undefined || image.partition(topicId, partition)?.isr.includes(replicas.nodeId)) continue;
    addSize(
      getOrCreate(copies, directories.directoryOf(topicId, partition), () => new Map()),
      replica,
    );
  }
  return { topics: [...topics.values()], directories: directories ? directorySizes(directories, copies) : [] };
}

function addSize(topics: SizesByTopic, { topicId, partition, log }: Partition): void {
  const topic = getOrCreate(topics, topicId, () => ({ topicId: uuidToBytes(topicId), partitions: [], bytes: [] }));
  topic.partitions.push(partition);
  topic.bytes.push(log.bytes);
}

function directorySizes(
  { all, open, forNextMove }: DirectorySet,
  copies: ReadonlyMap<LogDirectory | undefined, SizesByTopic>,
): messages.peer.DirectorySizes[] {
  return all.flatMap((directory) => {
    const { failure, reserve, removals } = directory;
    if (failure !== undefined || reserve.space === undefined) return [];
    return {
      totalBytes: reserve.space.total,
      usableBytes: reserve.space.usable,
      deletedBytes: removals.pendingBytes,
      takesReplicas: open.includes(directory),
      takesNextMove: forNextMove.includes(directory),
      copies: [...(copies.get(directory)?.values() ?? [])],
    };
  });
}
