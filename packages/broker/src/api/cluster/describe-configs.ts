import {
  distinctBy,
  Errors,
  errorInfo,
  getOrCreate,
  groupOwnSettings,
  idleListenerRow,
  idleSettings,
  listenerRow,
  nodeSettings,
  type Setting,
  topicSettings,
} from '@moldau/core';
import { encodedOnce, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import {
  groupSettingOrigins,
  nodeSetting,
  nodeSettingOrigins,
  type Origin,
  ResourceType,
  type SettingsOfNode,
  Source,
  topicNameError,
  topicSettingOrigins,
} from '@moldau/metadata';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { untilImageChanges } from '../until-image-changes.ts';
import { legacySettingNames } from './legacy-setting-names.ts';

type Request = RequestOf<'describeConfigs'>;
type Result = ResponseInputOf<'describeConfigs'>['results'][number];
type Entry = Result['configs'][number];
type Rejection = { readonly errorCode: number; readonly errorMessage: string };
/** Returns the entries under this name, and builds them only if no request has done so since the metadata changed. */
type Shared = (name: string, build: () => Entry[]) => readonly Entry[];

/** Kafka's config type ids. */
const types: Readonly<Record<Setting['type'], number>> = {
  boolean: 1,
  string: 2,
  int: 3,
  long: 5,
  double: 6,
  list: 7,
  enum: 2,
};
const PASSWORD = 9;
const settingsOfNode = Object.entries<Setting>({ ...nodeSettings, ...idleSettings });

/** Describes the configs of topics, groups and this broker, with the source of each value (KIP-226). */
export function describeConfigs(broker: ApiBroker): ApiHandler<'describeConfigs'> {
  const built = untilImageChanges(broker, () => new Map<string, readonly Entry[]>());
  return apiHandler('describeConfigs', (request, _context, reply) => {
    const details = `${request.includeSynonyms} ${request.includeDocumentation}`;
    const shared: Shared = (name, build) => getOrCreate(built(), `${name} ${details}`, () => encodedOnce(build()));
    const results = distinct(request).map(({ resourceType, resourceName, configurationKeys }): Result => {
      const found = entriesOf(broker, resourceType, resourceName, request, shared);
      if ('errorCode' in found) return { ...found, resourceType, resourceName, configs: [] };
      const wanted = new Set(configurationKeys ?? []);
      const configs = wanted.size === 0 ? found : found.filter(({ name }) => wanted.has(name));
      return { errorCode: Errors.NONE, errorMessage: '', resourceType, resourceName, configs };
    });
    reply({ throttleTimeMs: 0, results });
  });
}

/** Removes duplicate resources, each of which would add hundreds of configs to the response. */
function distinct({ resources }: Request): readonly Request['resources'][number][] {
  return distinctBy(resources, ({ resourceType, resourceName }) => `${resourceType}:${resourceName}`);
}

/** Returns the config entries of one resource. All topics share the entries of configs that they do not override. */
function entriesOf(
  broker: ApiBroker,
  type: number,
  resource: string,
  request: Request,
  shared: Shared,
): readonly Entry[] | Rejection {
  const node = { configs: broker.image.configs, configuration: broker.configuration, nodeId: broker.nodeId };
  if (type === ResourceType.TOPIC) {
    if (topicNameError(resource) !== undefined) return rejection(Errors.INVALID_TOPIC_EXCEPTION);
    if (broker.image.topicNamed(resource) === undefined) return rejection(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    const overrides = broker.image.configs.of(ResourceType.TOPIC, resource);
    const entryOf = (name: string, own: ReadonlyMap<string, string>) =>
      describe(name, topicSettings[name]!, topicSettingOrigins(node, own, name), false, request);
    const defaults = shared('topics', () => Object.keys(topicSettings).map((name) => entryOf(name, new Map())));
    if (overrides.size === 0) return defaults;
    return defaults.map((entry) => (overrides.has(entry.name) ? entryOf(entry.name, overrides) : entry));
  }
  if (type === ResourceType.GROUP) {
    if (resource === '') return rejection(Errors.INVALID_REQUEST, 'the group name must not be empty');
    const overrides = broker.image.configs.of(ResourceType.GROUP, resource);
    return Object.entries(groupOwnSettings).map(([name, setting]) =>
      describe(name, setting, groupSettingOrigins(node, overrides, name), false, request),
    );
  }
  if (type === ResourceType.BROKER_LOGGER) return loggersOf(broker, resource, request);
  if (type !== ResourceType.BROKER)
    return rejection(Errors.INVALID_REQUEST, 'only the configs of topics, groups and brokers can be described');
  if (resource !== '' && resource !== String(broker.nodeId))
    return rejection(
      Errors.INVALID_REQUEST,
      `broker ${broker.nodeId} cannot describe the configs of broker ${resource}; send the request to that broker`,
    );
  return shared(`broker ${resource}`, () => brokerEntries(broker, node, resource, request));
}

function brokerEntries(broker: ApiBroker, node: SettingsOfNode, resource: string, request: Request): Entry[] {
  const entries = [...settingsOfNode, ...settingsOfListeners(broker)].map(([name, setting]) => {
    const origins = nodeSettingOrigins(node, name);
    const shown = resource === '' ? origins.filter(({ source }) => source === Source.CLUSTER) : origins;
    return shown.length === 0 ? [] : describe(name, setting, shown, setting.scope === undefined, request);
  });
  if (resource === '') return entries.flat(); // An empty name selects the cluster-wide defaults.
  const older = legacySettingNames(node).map(({ name, setting, origins }) =>
    describe(name, setting, origins, true, request),
  );
  return [...entries.flat(), ...older];
}

/** Describes Kafka's `broker-loggers` (KIP-412). The only logger is `root`, which shows `log.level` as Log4j names it. */
function loggersOf(
  { image, configuration, nodeId }: ApiBroker,
  resource: string,
  request: Request,
): Entry[] | Rejection {
  if (resource !== String(nodeId))
    return rejection(
      Errors.INVALID_REQUEST,
      `broker ${nodeId} cannot describe the loggers of broker '${resource}'; send the request to that broker`,
    );
  const level = nodeSetting(image.configs, configuration, 'log.level');
  const origin = {
    name: 'root',
    value: level === 'silent' ? 'OFF' : level.toUpperCase(),
    source: Source.BROKER_LOGGER,
  };
  return [describe('root', nodeSettings['log.level'], [origin], false, { ...request, includeSynonyms: false })];
}

/** Returns the per-listener settings that are set, statically or dynamically. */
function settingsOfListeners({ configuration, image, nodeId }: ApiBroker): [string, Setting][] {
  const changed = [String(nodeId), ''].flatMap((scope) => [...image.configs.of(ResourceType.BROKER, scope).keys()]);
  return [...new Set([...Object.keys(configuration), ...changed])].flatMap((name): [string, Setting][] => {
    const setting = listenerRow(name) ?? idleListenerRow(name);
    return setting === undefined ? [] : [[name, setting]];
  });
}

function describe(
  name: string,
  setting: Setting,
  origins: readonly Origin[],
  readOnly: boolean,
  { includeSynonyms, includeDocumentation }: Request,
): Entry {
  const isSensitive = setting.sensitive === true;
  const shown = origins.map((origin) => ({ ...origin, value: isSensitive ? null : origin.value }));
  return {
    name,
    value: shown[0]!.value,
    readOnly,
    configSource: shown[0]!.source,
    isSensitive,
    synonyms: includeSynonyms ? shown : [],
    configType: isSensitive ? PASSWORD : types[setting.type],
    documentation: includeDocumentation ? setting.meaning : null,
  };
}

function rejection(errorCode: number, errorMessage = errorInfo(errorCode).meaning): Rejection {
  return { errorCode, errorMessage };
}
