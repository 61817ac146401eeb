import { Errors } from '@moldau/core';
import { ResourceType, type ResponseOf } from '@moldau/kafka-protocol';
import type { messages } from '@moldau/rpc';
import type { KafkaCalls, Reply } from './kafka-calls.ts';

/** The names of config sources, indexed by Kafka's `ConfigSource` id. */
const sources = ['', 'topic', 'broker', 'cluster', 'static', 'default', '', '', 'group'];
const resourceTypes = new Map([
  ['broker', ResourceType.BROKER],
  ['group', ResourceType.GROUP],
]);

export function describeFeatures(
  _request: object,
  kafka: KafkaCalls,
  reply: Reply<messages.client.DescribeFeaturesResponse>,
): void {
  kafka.call('apiVersions', { clientSoftwareName: 'moldau', clientSoftwareVersion: '1' }, ({ finalizedFeatures }) =>
    reply({ features: finalizedFeatures.map(({ name, maxVersionLevel: level }) => ({ name, level })) }),
  );
}

export function describeConfigs(
  request: messages.client.DescribeConfigsRequest,
  kafka: KafkaCalls,
  reply: Reply<messages.client.DescribeConfigsResponse>,
): void {
  const resources = request.resources.map((resource) => ({ ...resourceOf(resource), configurationKeys: null }));
  kafka.call('describeConfigs', { resources }, ({ results }) => {
    reply({ results: results.map((result, index) => configResult(result, request.resources[index])) });
  });
}

export function alterConfigs(
  request: messages.client.AlterConfigsRequest,
  kafka: KafkaCalls,
  reply: Reply<messages.client.AlterConfigsResponse>,
): void {
  const configs = [
    ...[...request.set].map(([name, value]) => ({ name, configOperation: 0, value })),
    ...request.remove.map((name) => ({ name, configOperation: 1, value: null })),
  ];
  const resources = [{ ...resourceOf(request.resource), configs }];
  kafka.call('incrementalAlterConfigs', { resources, validateOnly: request.validateOnly }, ({ responses }) => {
    reply({ error: responses[0]?.errorCode ?? Errors.UNKNOWN_SERVER_ERROR, message: responses[0]?.errorMessage ?? '' });
  });
}

function resourceOf(resource: messages.client.ConfigResource | undefined) {
  const resourceType = resourceTypes.get(resource?.type ?? '') ?? ResourceType.TOPIC;
  return { resourceType, resourceName: resource?.name ?? '' };
}

function configResult(
  result: ResponseOf<'describeConfigs'>['results'][number],
  resource: messages.client.ConfigResource | undefined,
) {
  const entries = result.configs.map((entry) => ({
    name: entry.name,
    value: entry.value ?? '',
    source: sources[entry.configSource] ?? '',
    readOnly: entry.readOnly,
    sensitive: entry.isSensitive,
  }));
  return { resource, error: result.errorCode, message: result.errorMessage ?? '', entries };
}
