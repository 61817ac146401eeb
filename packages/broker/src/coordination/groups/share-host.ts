import { DEAD_LETTER_TOPIC_CONFIGS, Errors, errorInfo, NO_LEADER, type Ports, type Transport } from '@moldau/core';
import type { ShareHost } from '@moldau/share';
import type { ApiBroker } from '../../api/api-broker.ts';
import { forwardToController } from '../../api/forward-to-controller.ts';
import { newRequester } from '../../requests/requester.ts';
import { OFFSETS_TOPIC } from './group-coordinator.ts';

const CALLER = { client: { clientId: '', host: '', connection: 0 }, version: 0 };
const CREATION_TIMEOUT_MS = 5000;

/** Connects the share groups of a broker to its replicas, its group coordinator and the controller. */
export function shareHost(
  broker: ApiBroker,
  transport: Transport,
  { memory, stoppedParts }: Pick<Ports, 'memory' | 'stoppedParts'>,
): ShareHost {
  const { nodeId, image, configuration, replicas, groups, scheduler, clock, timers, random, logger } = broker;
  return {
    nodeId,
    image,
    configuration,
    replicas,
    scheduler,
    clock,
    timers,
    random,
    transport,
    logger,
    memory,
    stoppedParts,
    groups: {
      exist: () => image.topicNamed(OFFSETS_TOPIC) !== undefined,
      topicsOf: (groupId, done) =>
        groups.submit('shareGroupStates', { groupId }, CALLER, (reply) =>
          done(typeof reply === 'number' ? undefined : reply.topics),
        ),
      coordinatorOf: (groupId) =>
        image.topicNamed(OFFSETS_TOPIC)?.partitions[groups.shards.partitionOf(groupId)!]?.leader ?? NO_LEADER,
      storeState: (groupId, operations, done) => groups.submit('shareState', { groupId, operations }, CALLER, done),
    },
    whenMetadataIsCurrent: (done, mayGiveUp) => broker.lifecycle.metadataBarrier.wait(done, mayGiveUp),
    createDeadLetterTopic: (name, done) => createDeadLetterTopic(broker, name, done),
  };
}

function createDeadLetterTopic(broker: ApiBroker, name: string, done: (failure?: string) => void): void {
  const identity = { principal: `Node:${broker.nodeId}`, roles: [] };
  const origin = { requester: newRequester('grpc', 'PEER', { address: '', identity }), isClustersOwn: true };
  const configs = Object.entries(DEAD_LETTER_TOPIC_CONFIGS).map(([name, value]) => ({ name, value }));
  const topics = [{ name, numPartitions: -1, replicationFactor: -1, assignments: [], configs }];
  forwardToController(
    broker,
    'createTopics',
    { topics, timeoutMs: CREATION_TIMEOUT_MS },
    origin,
    (_request, error) => ({ throttleTimeMs: 0, topics: [{ name, ...error }] }),
    ({ topics: [created] }) => {
      const { errorCode, errorMessage } = created!;
      const exists = errorCode === Errors.NONE || errorCode === Errors.TOPIC_ALREADY_EXISTS;
      done(exists ? undefined : (errorMessage ?? errorInfo(errorCode).meaning));
    },
  );
}
