import { Errors, errorInfo } from '@moldau/core';
import type { ConfigResource } from '@moldau/metadata';
import { MirrorError, type MirrorGroups } from '@moldau/mirror';
import type { ApiBroker } from '../../api/api-broker.ts';
import { createInternalTopic } from '../../api/create-internal-topic.ts';
import { forwardToController } from '../../api/forward-to-controller.ts';
import { enableShareGroups, sharesDisabled } from '../../api/share/submit-to-share-group.ts';
import { newRequester } from '../../requests/requester.ts';
import { OFFSETS_TOPIC } from './group-coordinator.ts';

const CALLER = { client: { clientId: 'mirror', host: '', connection: 0 }, version: 0 };
const SET = 0;

/** Lets the mirrors of a broker store the offsets and configs of groups. */
export function mirrorGroups(broker: ApiBroker): MirrorGroups {
  return {
    shardCount: () => broker.image.topicNamed(OFFSETS_TOPIC)?.partitions.length ?? 0,
    servedShards: () => broker.groups.shards.servingPartitions(),
    shardOf: (groupId) => broker.groups.shards.partitionOf(groupId),
    createOffsetsTopic: () =>
      new Promise((resolve, reject) => {
        createInternalTopic(broker, OFFSETS_TOPIC, ownOrigin(broker), (cause) =>
          cause === undefined ? resolve() : reject(new MirrorError(Errors.COORDINATOR_NOT_AVAILABLE, cause)),
        );
      }),
    copyOffsets: (groupId, offsets, isProven) =>
      new Promise((resolve) => broker.groups.submit('copyOffsets', { groupId, offsets, isProven }, CALLER, resolve)),
    copyShareOffsets: (groupId, offsets, isProven) =>
      new Promise((resolve, reject) =>
        enableShareGroups(broker, ownOrigin(broker), (failure = sharesDisabled(broker)) => {
          if (failure !== undefined) reject(new MirrorError(failure.errorCode, failure.errorMessage));
          else broker.groups.submit('copyShareOffsets', { groupId, offsets, isProven }, CALLER, resolve);
        }),
      ),
    // A mirror repeats a rejected value in each round, which should not fill the audit log.
    setConfig: async (resource, name, value) =>
      (await alterConfig(broker, resource, { name, value }, true)) ??
      alterConfig(broker, resource, { name, value }, false),
  };
}

function ownOrigin({ nodeId }: ApiBroker) {
  const identity = { principal: `Node:${nodeId}`, roles: [] };
  return { requester: newRequester('grpc', 'PEER', { address: '', identity }), isClustersOwn: true };
}

function alterConfig(
  broker: ApiBroker,
  { type: resourceType, name: resourceName }: ConfigResource,
  config: { readonly name: string; readonly value: string },
  validateOnly: boolean,
): Promise<string | undefined> {
  const resources = [{ resourceType, resourceName, configs: [{ ...config, configOperation: SET }] }];
  return new Promise((resolve, reject) =>
    forwardToController(
      broker,
      'incrementalAlterConfigs',
      { resources, validateOnly },
      ownOrigin(broker),
      (_request, error) => ({ throttleTimeMs: 0, responses: [{ resourceType, resourceName, ...error }] }),
      ({ responses }) => {
        const { errorCode, errorMessage } = responses[0]!;
        const { retriable, meaning } = errorInfo(errorCode);
        if (errorCode === Errors.NONE) resolve(undefined);
        else if (retriable) reject(new MirrorError(errorCode, `cannot set ${config.name}: ${errorMessage ?? meaning}`));
        else resolve(errorMessage ?? meaning);
      },
    ),
  );
}
