import { type ErrorCode, Errors } from '@moldau/core';
import { apis, type RequestOf } from '@moldau/kafka-protocol';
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
  return apiHandler('apiVersions', (request, { apiVersion }, reply) => {
    const error = validate(broker, request, apiVersion);
    if (error !== undefined) return reply({ errorCode: error, apiKeys: [] });
    reply({
      errorCode: Errors.NONE,
      apiKeys: byKey(handlers()).map(({ name, versions }) => ({
        apiKey: apis[name].key,
        // Old librdkafka rejects a broker unless Produce starts at version 0, although it never uses that version
        // (KAFKA-18659).
        minVersion: name === 'produce' ? 0 : versions.min,
        maxVersion: versions.max,
      })),
      supportedFeatures: supportedFeatures(broker.configuration)
        .filter(({ min }) => min > 0 || apiVersion >= LEVEL_0_SINCE)
        .map(({ name, min, max }) => ({ name, minVersion: min, maxVersion: max })),
      finalizedFeaturesEpoch: broker.image.endOffset,
      finalizedFeatures: [...finalizedFeatures(broker.image, broker.configuration)].map(([name, level]) => ({
        name,
        minVersionLevel: level,
        maxVersionLevel: level,
      })),
    });
  });
}

function byKey(handlers: readonly ApiHandler[]): ApiHandler[] {
  return [...handlers].sort((a, b) => apis[a.name].key - apis[b.name].key);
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
