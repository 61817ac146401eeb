import { type Configuration, Errors } from '@moldau/core';
import type { RequestContext } from '../requests/api-handler.ts';
import type { ApiBroker } from './api-broker.ts';
import { forwardToController } from './forward-to-controller.ts';

export type InternalTopic = '__consumer_offsets' | '__transaction_state';

interface Shape {
  readonly usedBy: string;
  readonly partitions: number;
  readonly replicas: number;
  /** The setting that says so. */
  readonly replicasSetting: string;
  readonly segmentBytes: number;
  readonly minInsyncReplicas?: number;
}

const TIMEOUT_MS = 5000;
/** Topics have no smaller ones. */
const SEGMENT_BYTES_MIN = 1024 * 1024;

/** `done` comes when all brokers know the topic, or it could not be made: the client asks again. */
export function createInternalTopic(
  broker: ApiBroker,
  name: InternalTopic,
  { by }: Pick<RequestContext, 'by'>,
  done: () => void,
): void {
  const { usedBy, partitions, replicas, replicasSetting, segmentBytes, minInsyncReplicas } = shapeOf(
    name,
    broker.configuration,
  );
  const topic = {
    name,
    numPartitions: partitions,
    replicationFactor: replicas,
    assignments: [],
    configs: [
      { name: 'cleanup.policy', value: 'compact' },
      { name: 'segment.bytes', value: String(Math.max(segmentBytes, SEGMENT_BYTES_MIN)) },
      ...(minInsyncReplicas === undefined ? [] : [{ name: 'min.insync.replicas', value: String(minInsyncReplicas) }]),
    ],
  };
  const request = { topics: [topic], timeoutMs: TIMEOUT_MS };
  const failed = () => ({ throttleTimeMs: 0, topics: [] });
  forwardToController(broker, 'createTopics', request, { by, isClustersOwn: true }, failed, ({ topics }) => {
    for (const { errorCode, errorMessage } of topics)
      if (errorCode !== Errors.NONE && errorCode !== Errors.TOPIC_ALREADY_EXISTS)
        broker.logger.warn(
          `${usedBy} need the topic ${name}, which cannot be made: ${errorMessage ?? errorCode}${
            errorCode === Errors.INVALID_REPLICATION_FACTOR ? `; set ${replicasSetting} lower` : ''
          }`,
        );
    done();
  });
}

function shapeOf(name: InternalTopic, configuration: Configuration): Shape {
  if (name === '__consumer_offsets')
    return {
      usedBy: 'consumer groups',
      partitions: configuration['offsets.topic.num.partitions'],
      replicas: configuration['offsets.topic.replication.factor'],
      replicasSetting: 'offsets.topic.replication.factor',
      segmentBytes: configuration['offsets.topic.segment.bytes'],
    };
  return {
    usedBy: 'transactions',
    partitions: configuration['transaction.state.log.num.partitions'],
    replicas: configuration['transaction.state.log.replication.factor'],
    replicasSetting: 'transaction.state.log.replication.factor',
    segmentBytes: configuration['transaction.state.log.segment.bytes'],
    minInsyncReplicas: configuration['transaction.state.log.min.isr'],
  };
}
