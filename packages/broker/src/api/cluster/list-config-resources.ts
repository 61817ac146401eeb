import { Errors } from '@moldau/core';
import { type ClusterImage, ResourceType } from '@moldau/metadata';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';

/** All resource types, in the order in which Kafka lists them. */
const everyType: readonly number[] = Object.values(ResourceType).sort((a, b) => b - a);

/** Lists the resources that can have configs (KIP-1142). Version 0 lists only client metrics subscriptions. */
export function listConfigResources({ image }: ApiBroker): ApiHandler<'listConfigResources'> {
  return apiHandler('listConfigResources', ({ resourceTypes }, { apiVersion }, reply) => {
    const requested = resourceTypes.length > 0 ? resourceTypes : everyType;
    if (!requested.every((type) => everyType.includes(type)))
      return reply({ throttleTimeMs: 0, errorCode: Errors.UNSUPPORTED_VERSION, configResources: [] });
    const wanted =
      apiVersion === 0 ? [ResourceType.CLIENT_METRICS] : everyType.filter((type) => requested.includes(type));
    const configResources = wanted.flatMap((resourceType) =>
      namesOf(image, resourceType).map((resourceName) => ({ resourceName, resourceType })),
    );
    reply({ throttleTimeMs: 0, errorCode: Errors.NONE, configResources });
  });
}

function namesOf(image: ClusterImage, type: number): string[] {
  if (type === ResourceType.TOPIC) return [...image.topics.values()].map(({ name }) => name);
  if (type === ResourceType.BROKER || type === ResourceType.BROKER_LOGGER) return [...image.brokers.keys()].map(String);
  return [...image.configs.entries()].flatMap(({ resource }) => (resource.type === type ? resource.name : []));
}
