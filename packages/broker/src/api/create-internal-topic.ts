import { Errors, errorInfo } from '@moldau/core';
import { internalReplication } from '@moldau/metadata';
import type { RequestContext } from '../requests/api-handler.ts';
import type { ApiBroker } from './api-broker.ts';
import { forwardToController } from './forward-to-controller.ts';

export type InternalTopic = '__consumer_offsets' | '__transaction_state';

interface TopicSpec {
  readonly usedBy: string;
  readonly partitions: number;
  readonly replicas: number;
  /** The name of the setting that `replicas` comes from. */
  readonly replicasSetting: string;
  readonly segmentBytes: number;
  readonly minInsyncReplicas?: number;
}

const TIMEOUT_MS = 5000;
/** The smallest valid `segment.bytes`. */
const SEGMENT_BYTES_MIN = 1024 * 1024;

/**
 * Requests the creation of an internal topic. Calls `done` when the controller has responded or the request has failed,
 * with a message for the client if the controller rejected the topic. It does not retry, because clients do.
 */
export function createInternalTopic(
  broker: ApiBroker,
  name: InternalTopic,
  { requester }: Pick<RequestContext, 'requester'>,
  done: (cause?: string) => void,
): void {
  const { usedBy, partitions, replicas, replicasSetting, segmentBytes, minInsyncReplicas } = specOf(name, broker);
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
  forwardToController(broker, 'createTopics', request, { requester, isClustersOwn: true }, failed, ({ topics }) => {
    const { errorCode = Errors.NONE, errorMessage } = topics[0] ?? {};
    if (errorCode === Errors.NONE || errorCode === Errors.TOPIC_ALREADY_EXISTS) return done();
    const hint = errorCode === Errors.INVALID_REPLICATION_FACTOR ? `; set ${replicasSetting} lower` : '';
    const cause = `${usedBy} need the topic ${name}, which cannot be created: ${errorMessage ?? errorInfo(errorCode).name}${hint}`;
    broker.logger.warn(cause);
    done(cause);
  });
}

/**
 * Whether the topic is missing and needs more replicas than this cluster has brokers or is known to expect. If this broker is
 * also a voter, the other voters are assumed to be brokers that may still be starting.
 */
export function hasTooFewBrokersFor({ configuration, image, nodeId }: ApiBroker, name: InternalTopic): boolean {
  const voters = configuration['controller.quorum.voters'].map((voter) => Number.parseInt(voter, 10));
  const expected = new Set([...image.brokers.keys(), ...(voters.includes(nodeId) ? voters : [])]);
  return image.topicNamed(name) === undefined && specOf(name, { configuration, image }).replicas > expected.size;
}

function specOf(name: InternalTopic, { configuration, image }: Pick<ApiBroker, 'configuration' | 'image'>): TopicSpec {
  if (name === '__consumer_offsets')
    return {
      usedBy: 'consumer groups',
      partitions: configuration['offsets.topic.num.partitions'],
      replicas: internalReplication({ configuration, image }, 'offsets.topic.replication.factor'),
      replicasSetting: 'offsets.topic.replication.factor',
      segmentBytes: configuration['offsets.topic.segment.bytes'],
    };
  return {
    usedBy: 'transactions',
    partitions: configuration['transaction.state.log.num.partitions'],
    replicas: internalReplication({ configuration, image }, 'transaction.state.log.replication.factor'),
    replicasSetting: 'transaction.state.log.replication.factor',
    segmentBytes: configuration['transaction.state.log.segment.bytes'],
    minInsyncReplicas: internalReplication({ configuration, image }, 'transaction.state.log.min.isr'),
  };
}
