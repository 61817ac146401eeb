import { type ErrorCode, Errors } from '@moldau/core';
import { apis, encodedOnce, type RequestOf } from '@moldau/kafka-protocol';
import { finalizedFeatures, supportedFeatures } from '@moldau/metadata';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';

/** The first ApiVersions version that may list a feature whose minimum level is 0. Older clients fail on one. */
const LEVEL_0_SINCE = 4;
/** The first version in which clients send their software name and version. */
const SOFTWARE_NAME_SINCE = 3;
/** The first version in which clients send the cluster id and node id that they expect (KIP-1242). */
const CLUSTER_CHECK_SINCE = 5;
const softwareName = /^[a-zA-Z0-9](?:[a-zA-Z0-9.-]*[a-zA-Z0-9])?$/;

/** Advertises exactly the APIs and versions of the handler table. */
export function apiVersions(broker: ApiBroker, handlers: () => readonly ApiHandler[]): ApiHandler<'apiVersions'> {
  let constant: ReturnType<typeof constantLists> | undefined;
  return apiHandler('apiVersions', (request, { apiVersion }, reply) => {
    const error = validate(broker, request, apiVersion);
    if (error !== undefined) return reply({ errorCode: error, apiKeys: [] });
    constant ??= constantLists(broker, handlers());
    reply({
      errorCode: Errors.NONE,
      apiKeys: constant.apiKeys,
      supportedFeatures: apiVersion >= LEVEL_0_SINCE ? constant.features : constant.featuresAboveLevel0,
      finalizedFeaturesEpoch: broker.image.endOffset,
      finalizedFeatures: [...finalizedFeatures(broker.image, broker.configuration)].map(([name, level]) => ({
        name,
        minVersionLevel: level,
        maxVersionLevel: level,
      })),
    });
  });
}

/** The parts of the response that stay the same while the node runs. */
function constantLists({ configuration }: ApiBroker, handlers: readonly ApiHandler[]) {
  const apiKeys = handlers.map(({ name, versions }) => ({
    apiKey: apis[name].key,
    // Old librdkafka rejects a broker unless Produce starts at version 0, although it never uses that version
    // (KAFKA-18659).
    minVersion: name === 'produce' ? 0 : versions.min,
    maxVersion: versions.max,
  }));
  const features = supportedFeatures(configuration).map(({ name, min, max }) => ({
    name,
    minVersion: min,
    maxVersion: max,
  }));
  return {
    apiKeys: encodedOnce(apiKeys.sort((a, b) => a.apiKey - b.apiKey)),
    features: encodedOnce(features),
    featuresAboveLevel0: encodedOnce(features.filter(({ minVersion }) => minVersion > 0)),
  };
}

/** Checks the software name. A client that expected another cluster or node gets REBOOTSTRAP_REQUIRED. */
function validate(broker: ApiBroker, request: RequestOf<'apiVersions'>, apiVersion: number): ErrorCode | undefined {
  const { clientSoftwareName, clientSoftwareVersion, clusterId, nodeId } = request;
  const isNamed = softwareName.test(clientSoftwareName) && softwareName.test(clientSoftwareVersion);
  if (apiVersion >= SOFTWARE_NAME_SINCE && !isNamed) return Errors.INVALID_REQUEST;
  if (apiVersion < CLUSTER_CHECK_SINCE) return undefined;
  const expectsNode = nodeId !== -1;
  if ((clusterId !== null) !== expectsNode) return Errors.INVALID_REQUEST;
  const isMisrouted = expectsNode && (clusterId !== broker.clusterId || nodeId !== broker.nodeId);
  return isMisrouted ? Errors.REBOOTSTRAP_REQUIRED : undefined;
}
