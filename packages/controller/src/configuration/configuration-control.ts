import {
  type Configuration,
  Errors,
  formatSetting,
  groupOwnSettings,
  idleListenerRow,
  idleSettings,
  listenerRow,
  listOf,
  type NodeId,
  nodeSettings,
  parseSetting,
  pushAll,
  reasonUnsafeToIgnore,
  SCHEMAS_TOPIC,
  type Setting,
  STATIC_LISTS,
  topicSettings,
  unknownSetting,
  withExactKeywords,
} from '@moldau/core';
import { type MetadataRecord, metadataRecord, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import {
  type ClusterImage,
  CORDONED_LOG_DIRS,
  type ConfigResource,
  DEAD_LETTER_TOPIC,
  deadLetterNameError,
  groupSettingError,
  isMirroredConfig,
  isShareGroupConfig,
  isTunableSchemasConfig,
  OPERATIONS_VERSION,
  OWNED_BY_REGISTRY,
  ResourceType,
  readOnlyReason,
  SHARE_STATE_VERSION,
  supportsOperations,
  topicNameError,
  unknownLogDir,
} from '@moldau/metadata';
import type { BrokerSessions } from '../brokers/broker-sessions.ts';
import { type Decision, respond } from '../decision.ts';
import { type ApiError, apiError } from '../partitions/assignments.ts';
import { MIN_ISR, minIsrChange } from '../partitions/min-isr-change.ts';
import type { TieredTopics } from '../remote/tiered-topics.ts';
import { loggerChanges, storedType } from './broker-loggers.ts';
import { CompactionLags } from './compaction-lags.ts';
import type { FeatureGate, FeatureGates } from './feature-gate.ts';
import { inheritedList } from './inherited-list.ts';

type Incremental = RequestOf<'incrementalAlterConfigs'>;
type Result = ResponseInputOf<'incrementalAlterConfigs'>['responses'][number];
/** New values by setting name. Null removes the override. */
type Changes = ReadonlyMap<string, string | null>;

/** The operations of IncrementalAlterConfigs (KIP-339). */
const Operation = { SET: 0, DELETE: 1, APPEND: 2, SUBTRACT: 3 } as const;

/** Alters dynamic configurations. The changes to one resource are applied atomically. */
export class ConfigurationControl {
  readonly #image: ClusterImage;
  readonly #configuration: Configuration;
  readonly #operations: FeatureGate;
  readonly #shares: FeatureGate;
  readonly #tiered: TieredTopics;
  readonly #sessions: BrokerSessions;

  constructor(
    image: ClusterImage,
    configuration: Configuration,
    gates: FeatureGates,
    tiered: TieredTopics,
    sessions: BrokerSessions,
  ) {
    this.#sessions = sessions;
    this.#operations = gates[OPERATIONS_VERSION];
    this.#shares = gates[SHARE_STATE_VERSION];
    this.#tiered = tiered;
    this.#image = image;
    this.#configuration = configuration;
  }

  incrementalAlterConfigs(request: Incremental): Decision<ResponseInputOf<'incrementalAlterConfigs'>> {
    return this.#alter(request, (resource, { resourceType, configs }) => {
      const changes = new Map<string, string | null>();
      if (hasDuplicateNames(configs)) return DUPLICATE_ERROR;
      if (resourceType === ResourceType.BROKER_LOGGER) return loggerChanges(resource.name, configs);
      for (const { name, configOperation, value } of configs) {
        const changed = this.#applyOperation(resource, name, configOperation, value);
        if (typeof changed === 'object' && changed !== null) return changed;
        changes.set(name, changed);
      }
      return changes;
    });
  }

  /** Replaces all overrides of each resource. Settings that the request omits revert to their defaults. */
  alterConfigs(request: RequestOf<'alterConfigs'>): Decision<ResponseInputOf<'alterConfigs'>> {
    return this.#alter(request, (resource, { resourceType, configs }) => {
      if (resourceType === ResourceType.BROKER_LOGGER)
        return apiError(Errors.INVALID_REQUEST, 'a logger can be changed only with IncrementalAlterConfigs');
      if (hasDuplicateNames(configs)) return DUPLICATE_ERROR;
      if (configs.some(({ value }) => value === null))
        return apiError(Errors.INVALID_REQUEST, 'a setting has no value; omit it to restore its default');
      const current = this.#image.configs.of(resource.type, resource.name).keys();
      const cleared = [...current].map((name) => [name, null] as const);
      const given = configs.map(
        ({ name, value }) => [name, withExactKeywords(settingOf(resource, name), value!)] as const,
      );
      return new Map([...cleared, ...given]);
    });
  }

  #alter<Resource extends { readonly resourceType: number; readonly resourceName: string }>(
    request: { readonly resources: readonly Resource[]; readonly validateOnly: boolean },
    changesOf: (resource: ConfigResource, requested: Resource) => Changes | ApiError,
  ): Decision<{ throttleTimeMs: number; responses: Result[] }> {
    const records: MetadataRecord[] = [];
    const minimums = new Map<string, string | null>();
    const lags = new CompactionLags(this.#image, this.#configuration);
    const done = new Set<string>();
    const responses = request.resources.map((requested): Result => {
      const { resourceType, resourceName } = requested;
      const resource = { type: storedType(resourceType), name: resourceName };
      const key = `${resource.type}:${resourceName}`;
      const duplicate = done.has(key) ? DUPLICATE_ERROR : undefined;
      done.add(key);
      const wanted = duplicate ?? this.#validateResource(resource) ?? changesOf(resource, requested);
      const changes = 'error' in wanted ? wanted : this.#keepClusterMinIsr(resource, wanted);
      const topic = resource.type === ResourceType.TOPIC ? this.#image.topicNamed(resourceName) : undefined;
      const failure =
        'error' in changes
          ? changes
          : (this.#validateChanges(resource, changes) ??
            this.#validateMirrored(resource, changes) ??
            this.#validateSchemasTopic(resource, changes) ??
            (topic && this.#tiered.validate(resourceName, changes)) ??
            lags.apply(resource, changes));
      if (failure !== undefined)
        return { errorCode: failure.error, errorMessage: failure.message, resourceType, resourceName };
      const changed = this.#effectiveChanges(resource, changes as Changes);
      for (const [name, value] of changed) {
        records.push(metadataRecord('ConfigRecord', { resourceType: resource.type, resourceName, name, value }));
        if (name === MIN_ISR) minimums.set(resourceName, value);
      }
      if (topic !== undefined) pushAll(records, this.#tiered.records(topic.id, resourceName, changes as Changes));
      return { errorCode: Errors.NONE, errorMessage: null, resourceType, resourceName };
    });
    if (request.validateOnly) records.length = 0;
    else pushAll(records, minIsrChange(this.#image, minimums));
    const raisesLevel = records.some(
      (record) => record.type === 'ConfigRecord' && this.#needsLevel(record.name, record.value),
    );
    const gated = records.some(setsShareConfig) ? this.#shares.outcome(records).records : records;
    const outcome = raisesLevel ? this.#operations.outcome(gated) : { records: gated, reports: [] };
    return respond({ throttleTimeMs: 0, responses }, outcome, { everywhere: true });
  }

  /**
   * Replaces a deletion of the cluster-wide `min.insync.replicas` with the controller's static value. Without the
   * cluster-wide setting, leaders and the controller would fall back to 1.
   */
  #keepClusterMinIsr({ type, name }: ConfigResource, changes: Changes): Changes {
    const isRemoved = type === ResourceType.BROKER && name === '' && changes.get(MIN_ISR) === null;
    return isRemoved ? new Map([...changes, [MIN_ISR, String(this.#configuration[MIN_ISR])]]) : changes;
  }

  /** A version without the feature stores `cordoned.log.dirs` without effect, as earlier versions did. */
  #needsLevel(name: string, value: string | null): boolean {
    const isCordon = name === CORDONED_LOG_DIRS && Boolean(value) && supportsOperations(this.#configuration);
    return isCordon || needsOperations(name);
  }

  #validateResource({ type, name }: ConfigResource): ApiError | undefined {
    if (type === ResourceType.TOPIC) return this.#validateTopic(name);
    if (type === ResourceType.GROUP)
      return name === ''
        ? apiError(Errors.INVALID_REQUEST, 'the group id is empty; group settings have no cluster-wide default')
        : undefined;
    if (type !== ResourceType.BROKER)
      return apiError(Errors.INVALID_REQUEST, 'only topics, groups and brokers have settings that can be changed here');
    // A dedicated controller has settings too, such as its log level.
    const id = Number(name) as NodeId;
    if (name === '' || this.#image.brokers.has(id) || this.#image.controllers.has(id)) return undefined;
    return apiError(Errors.INVALID_REQUEST, `broker '${name}' is not registered`);
  }

  #validateTopic(name: string): ApiError | undefined {
    if (this.#image.topicNamed(name) !== undefined) return undefined;
    if (name === '')
      return apiError(Errors.INVALID_REQUEST, 'the topic name is empty; set defaults for all topics on the brokers');
    const failure = topicNameError(name);
    if (failure !== undefined) return apiError(Errors.INVALID_TOPIC_EXCEPTION, failure);
    return apiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, `there is no topic '${name}'`);
  }

  #validateChanges(resource: ConfigResource, changes: Changes): ApiError | undefined {
    const isNode = resource.type === ResourceType.BROKER;
    for (const [name, value] of changes) {
      if (value === null) continue; // Deleting an override is harmless for any setting.
      const failure =
        validateGroupId(resource) ?? validateSecuritySetting(resource, name) ?? validateScope(resource, name);
      if (failure !== undefined) return failure;
      const unsupported = isNode && this.#needsLevel(name, value) ? this.#operations.unsupportedReason() : undefined;
      if (unsupported !== undefined) return apiError(Errors.INVALID_REQUEST, `${name}: ${unsupported}`);
      const ofListener = isNode && (listenerRow(name) ?? idleListenerRow(name));
      const parsed = parseSetting(name, value, ofListener ? { [name]: ofListener } : settingsOf(resource));
      // As in Kafka, an invalid value is INVALID_REQUEST for a broker and INVALID_CONFIG for other resources.
      if ('error' in parsed) return apiError(isNode ? Errors.INVALID_REQUEST : Errors.INVALID_CONFIG, parsed.error);
      const groupError = resource.type === ResourceType.GROUP && this.#validateGroupConfig(name, String(parsed.value));
      if (groupError) return groupError;
      const { logDirs } =
        (name === CORDONED_LOG_DIRS && this.#image.brokers.get(Number(resource.name) as NodeId)) || {};
      const unknownDirectory = logDirs && unknownLogDir(listOf(value), logDirs);
      if (unknownDirectory) return apiError(Errors.INVALID_REQUEST, unknownDirectory);
      const override =
        name === 'max.connections.per.ip.overrides' && listOf(value).find((each) => !/.:\d+$/.test(each));
      if (override) return apiError(Errors.INVALID_REQUEST, `${name}: write '${override}' as address:count`);
      if (name === 'max.connections.per.ip' && parsed.value === 0)
        return apiError(
          Errors.INVALID_CONFIG,
          `${name}=0: cannot be set at run time, because no client could connect to undo this; set it in a node's configuration file instead`,
        );
    }
    return undefined;
  }

  #validateGroupConfig(name: string, value: string): ApiError | undefined {
    const rangeError = groupSettingError(this.#configuration, name, Number(value));
    if (rangeError) return apiError(Errors.INVALID_CONFIG, rangeError);
    const nameError =
      name === DEAD_LETTER_TOPIC && value && deadLetterNameError(this.#image, this.#configuration, value);
    if (nameError) return apiError(Errors.INVALID_CONFIG, `${name}=${value}: ${nameError}`);
    const unsupported = isShareGroupConfig(name) && this.#shares.unsupportedReason();
    return unsupported ? apiError(Errors.UNSUPPORTED_VERSION, `${name}: ${unsupported}`) : undefined;
  }

  /** The configs that a mirror copies cannot be changed here until the topic is promoted. */
  #validateMirrored(resource: ConfigResource, changes: Changes): ApiError | undefined {
    const topic = resource.type === ResourceType.TOPIC ? this.#image.topicNamed(resource.name) : undefined;
    const reason = topic && readOnlyReason(this.#image, topic.id);
    if (reason === undefined) return undefined;
    const [name] = this.#effectiveChanges(resource, changes).find(([each]) => isMirroredConfig(each)) ?? [];
    return name === undefined ? undefined : apiError(Errors.POLICY_VIOLATION, `${name}: ${reason}`);
  }

  #validateSchemasTopic(resource: ConfigResource, changes: Changes): ApiError | undefined {
    if (resource.type !== ResourceType.TOPIC || resource.name !== SCHEMAS_TOPIC) return undefined;
    const [name] = this.#effectiveChanges(resource, changes).find(([each]) => !isTunableSchemasConfig(each)) ?? [];
    return name === undefined ? undefined : apiError(Errors.POLICY_VIOLATION, `${name}: ${OWNED_BY_REGISTRY}`);
  }

  #applyOperation(
    resource: ConfigResource,
    name: string,
    operation: number,
    value: string | null,
  ): string | null | ApiError {
    const setting = settingOf(resource, name);
    if (operation === Operation.DELETE) return null;
    if (setting === undefined)
      return (
        validateSecuritySetting(resource, name) ??
        apiError(Errors.INVALID_CONFIG, `${name}: ${unknownSetting(settingsOf(resource), name)}`)
      );
    if (value === null) return apiError(Errors.INVALID_REQUEST, `${name}: no value given`);
    if (operation === Operation.SET) return withExactKeywords(setting, value);
    if (operation !== Operation.APPEND && operation !== Operation.SUBTRACT)
      return apiError(
        Errors.INVALID_REQUEST,
        `${name}: unknown operation ${operation}; use set, delete, append or subtract`,
      );
    if (setting.type !== 'list')
      return apiError(Errors.INVALID_CONFIG, `${name}: append and subtract apply only to list settings`);
    const before =
      this.#image.configs.of(resource.type, resource.name).get(name) ?? this.#inherited(resource, name, setting);
    if (typeof before !== 'string') return before;
    const current = listOf(before);
    const given = listOf(withExactKeywords(setting, value));
    const rest = current.filter((item) => !given.includes(item));
    if (operation === Operation.SUBTRACT) return rest.join(',');
    return [...current, ...given.filter((item) => !current.includes(item))].join(',');
  }

  /** The value of a list setting for a resource that does not override it. */
  #inherited(resource: ConfigResource, name: string, setting: Setting): string | ApiError {
    if (resource.type !== ResourceType.BROKER || !STATIC_LISTS.includes(name)) return this.#default(name, setting);
    const inherited =
      this.#image.configs.of(ResourceType.BROKER, '').get(name) ??
      inheritedList(resource.name, name, this.#configuration, this.#sessions.staticLists());
    return inherited ?? formatSetting(setting, setting.default) ?? '';
  }

  #default(name: string, setting: Setting): string {
    const node = Object.entries<Setting>(nodeSettings).find(([own, { topic }]) => own === name || topic === name);
    const value = node === undefined ? setting.default : this.#configuration[node[0] as keyof Configuration];
    return formatSetting(setting, value) ?? '';
  }

  #effectiveChanges({ type, name }: ConfigResource, changes: Changes): [string, string | null][] {
    const current = this.#image.configs.of(type, name);
    const trimmed = [...changes].map(([setting, value]): [string, string | null] => [setting, value?.trim() ?? null]);
    return trimmed.filter(([setting, value]) => (current.get(setting) ?? null) !== value);
  }
}

const DUPLICATE_ERROR = apiError(
  Errors.INVALID_REQUEST,
  'the request lists this resource or one of its settings twice',
);

const GROUP_ID_BYTES_MAX = 32_767;
const settingsOfNode = { ...nodeSettings, ...idleSettings };

/** Whether the setting may be stored only at level 1 of `operations.version`. */
function needsOperations(name: string): boolean {
  return name.startsWith('balancer.') || name === 'controller.quorum.size';
}

function setsShareConfig(record: MetadataRecord): boolean {
  if (record.type !== 'ConfigRecord' || record.resourceType !== ResourceType.GROUP) return false;
  return record.value !== null && isShareGroupConfig(record.name);
}

function hasDuplicateNames(configs: readonly { readonly name: string }[]): boolean {
  return new Set(configs.map(({ name }) => name)).size < configs.length;
}

function settingsOf({ type }: ConfigResource): Readonly<Record<string, Setting>> {
  if (type === ResourceType.GROUP) return groupOwnSettings;
  return type === ResourceType.TOPIC ? topicSettings : settingsOfNode;
}

function settingOf(resource: ConfigResource, name: string): Setting | undefined {
  const settings = settingsOf(resource);
  if (Object.hasOwn(settings, name)) return settings[name];
  return resource.type === ResourceType.BROKER ? (listenerRow(name) ?? idleListenerRow(name)) : undefined;
}

function validateSecuritySetting({ type }: ConfigResource, name: string): ApiError | undefined {
  const reason = type === ResourceType.BROKER ? reasonUnsafeToIgnore(name) : undefined;
  return reason === undefined ? undefined : apiError(Errors.INVALID_REQUEST, reason);
}

/** Rejects an overlong group id. No coordinator accepts that id, so the group's settings would never apply. */
function validateGroupId({ type, name }: ConfigResource): ApiError | undefined {
  if (type !== ResourceType.GROUP || Buffer.byteLength(name) <= GROUP_ID_BYTES_MAX) return undefined;
  return apiError(Errors.INVALID_GROUP_ID, 'the group id exceeds the limit of 32,767 bytes');
}

function validateScope(resource: ConfigResource, name: string): ApiError | undefined {
  const setting = settingOf(resource, name);
  if (setting?.brokerOnly && resource.name === '')
    return apiError(Errors.INVALID_REQUEST, `${name}: can be set for one broker only; name the broker`);
  if (resource.type !== ResourceType.BROKER || setting === undefined || setting.scope === 'per-broker')
    return undefined;
  if (setting.scope === undefined)
    return apiError(
      Errors.INVALID_REQUEST,
      `${name}: cannot be changed at run time; edit the configuration file and restart the node`,
    );
  if (resource.name === '') return undefined;
  return apiError(
    Errors.INVALID_CONFIG,
    `${name}: must be the same on all brokers; set it cluster-wide, with an empty broker name`,
  );
}
