import { Errors, getOrCreate } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import type { DirectorySet } from '@moldau/storage';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import { PARTITIONS_PER_STEP, runInSteps } from '../../requests/run-in-steps.ts';
import type { ApiBroker } from '../api-broker.ts';

const UNKNOWN = { total: -1, usable: -1 };

type Result = ResponseInputOf<'describeLogDirs'>['results'][number];
type Replica = Result['topics'][number]['partitions'][number];
/** The replicas of each topic, by log directory. */
type Replicas = Map<object | undefined, Map<string, Replica[]>>;

/**
 * Reports the replica sizes in this broker's log directories (KIP-113), and the space on their disks (KIP-827). The copy
 * of a replica that is moving is a future replica of its target.
 */
export function describeLogDirs(broker: ApiBroker): ApiHandler<'describeLogDirs'> {
  return apiHandler('describeLogDirs', (request, { failed }, reply) => {
    const respond = (replicas: Replicas) => {
      const send = (results: Result[]) => reply({ throttleTimeMs: 0, errorCode: Errors.NONE, results });
      if (broker.directories !== undefined) return send(describeDirectories(broker.directories, replicas));
      const logDir = broker.configuration['log.dirs'][0] ?? '';
      broker.files.space(logDir, (_, { total: totalBytes, usable: usableBytes } = UNKNOWN) => {
        const topics = topicsOf([...replicas.values()][0]);
        send([{ errorCode: Errors.NONE, logDir, topics, totalBytes, usableBytes }]);
      });
    };
    runInSteps(broker.requestScheduler, describeReplicas(broker, request), respond, failed);
  });
}

/** Uses the space as of the last second, so that a hanging disk does not delay the response. */
function describeDirectories(directories: DirectorySet, replicas: Replicas): Result[] {
  return directories.visible.map((directory) => {
    const isOnline = directory.failure === undefined;
    const { total: totalBytes, usable: usableBytes } = (isOnline && directory.reserve.space) || UNKNOWN;
    return {
      errorCode: isOnline ? Errors.NONE : Errors.KAFKA_STORAGE_ERROR,
      logDir: directory.path,
      topics: isOnline ? topicsOf(replicas.get(directory)) : [],
      totalBytes,
      usableBytes,
      isCordoned: directories.isCordoned(directory),
    };
  });
}

function topicsOf(byTopic: ReadonlyMap<string, Replica[]> = new Map()): Result['topics'] {
  return Array.from(byTopic, ([name, partitions]) => ({ name, partitions }));
}

function* describeReplicas(broker: ApiBroker, request: RequestOf<'describeLogDirs'>): Generator<undefined, Replicas> {
  const wanted = request.topics && new Map(request.topics.map(({ topic, partitions }) => [topic, new Set(partitions)]));
  const replicas: Replicas = new Map();
  const add = (directory: object | undefined, topic: string, replica: Replica) => {
    const byTopic = getOrCreate(replicas, directory, () => new Map());
    getOrCreate(byTopic, topic, () => []).push(replica);
  };
  let count = 0;
  for (const { topicId, topicName, partition: partitionIndex, highWatermark, log } of broker.replicas.partitions()) {
    if (++count % PARTITIONS_PER_STEP === 0) yield;
    if (wanted !== null && !wanted.get(topicName)?.has(partitionIndex)) continue;
    const offsetLag = Math.max(0, highWatermark - log.endOffset);
    add(log.directory, topicName, { partitionIndex, partitionSize: log.bytes, offsetLag, isFutureKey: false });
    const move = broker.directories?.moveOf(topicId, partitionIndex);
    if (move === undefined) continue;
    const { bytesLeft, endOffset } = move.copy;
    const copied = { partitionSize: log.bytes - bytesLeft, offsetLag: Math.max(0, log.endOffset - endOffset) };
    add(move.target, topicName, { partitionIndex, ...copied, isFutureKey: true });
  }
  return replicas;
}
