import {
  type Configuration,
  Errors,
  formatSetting,
  groupOwnSettings,
  idleListenerRow,
  idleSettings,
  listenerRow,
  type NodeId,
  nodeSettings,
  parseSetting,
  pushAll,
  reasonUnsafeToIgnore,
  type Setting,
  topicSettings,
  unknownSetting,
} from '@moldau/core';
import { type MetadataRecord, metadataRecord, type RequestOf, type ResponseInputOf } from '@moldau/kafka-protocol';
import {
  type ClusterImage,
  type ConfigResource,
  groupSettingError,
  ResourceType,
  topicNameError,
} from '@moldau/metadata';
import { answer, type Decision } from '../decision.ts';
import { type Refusal, refusal } from '../partitions/assignments.ts';
import { MIN_ISR, minIsrChange } from '../partitions/min-isr-change.ts';
import { CompactionLags } from './compaction-lags.ts';

type Incremental = RequestOf<'incrementalAlterConfigs'>;
type Result = ResponseInputOf<'incrementalAlterConfigs'>['responses'][number];
/** New values by name; null removes. */
type Changes = ReadonlyMap<string, string | null>;

/** KIP-339's operations. */
const Operation = { SET: 0, DELETE: 1, APPEND: 2, SUBTRACT: 3 } as const;

/** Settings changed at run time. All changes of one resource are made, or none. */
export class ConfigurationControl {
  readonly #image: ClusterImage;
  readonly #configuration: Configuration;

  constructor(image: ClusterImage, configuration: Configuration) {
    this.#image = image;
    this.#configuration = configuration;
  }

  incrementalAlterConfigs(request: Incremental): Decision<ResponseInputOf<'incrementalAlterConfigs'>> {
    return this.#alter(request, (resource, { configs }) => {
      const changes = new Map<string, string | null>();
      if (isNamedTwice(configs)) return NAMED_TWICE;
      for (const { name, configOperation, value } of configs) {
        const changed = this.#operate(resource, name, configOperation, value);
        if (typeof changed === 'object' && changed !== null) return changed;
        changes.set(name, changed);
      }
      return changes;
    });
  }

  /** Whatever the request does not name goes back to its default. */
  alterConfigs(request: RequestOf<'alterConfigs'>): Decision<ResponseInputOf<'alterConfigs'>> {
    return this.#alter(request, (resource, { configs }) => {
      if (isNamedTwice(configs)) return NAMED_TWICE;
      if (configs.some(({ value }) => value === null))
        return refusal(Errors.INVALID_REQUEST, 'a setting without a value');
      const present = this.#image.configs.of(resource.type, resource.name).keys();
      const cleared = [...present].map((name) => [name, null] as const);
      return new Map([...cleared, ...configs.map(({ name, value }) => [name, value] as const)]);
    });
  }

  #alter<Asked extends { readonly resourceType: number; readonly resourceName: string }>(
    request: { readonly resources: readonly Asked[]; readonly validateOnly: boolean },
    changesOf: (resource: ConfigResource, asked: Asked) => Changes | Refusal,
  ): Decision<{ throttleTimeMs: number; responses: Result[] }> {
    const records: MetadataRecord[] = [];
    const minimums = new Map<string, string | null>();
    const lags = new CompactionLags(this.#image, this.#configuration);
    const done = new Set<string>();
    const responses = request.resources.map((asked): Result => {
      const { resourceType, resourceName } = asked;
      const resource = { type: resourceType as ResourceType, name: resourceName };
      const key = `${resourceType}:${resourceName}`;
      const twice = done.has(key) ? NAMED_TWICE : undefined;
      done.add(key);
      const wanted = twice ?? this.#resourceFault(resource) ?? changesOf(resource, asked);
      const changes = 'error' in wanted ? wanted : this.#keepMinimum(resource, wanted);
      const fault = 'error' in changes ? changes : (this.#faultIn(resource, changes) ?? lags.apply(resource, changes));
      if (fault !== undefined)
        return { errorCode: fault.error, errorMessage: fault.message, resourceType, resourceName };
      const changed = this.#whatChanges(resource, changes as Changes);
      for (const [name, value] of changed) {
        records.push(metadataRecord('ConfigRecord', { resourceType, resourceName, name, value }));
        if (name === MIN_ISR) minimums.set(resourceName, value);
      }
      return { errorCode: Errors.NONE, errorMessage: null, resourceType, resourceName };
    });
    if (request.validateOnly) records.length = 0;
    else pushAll(records, minIsrChange(this.#image, minimums));
    return answer({ throttleTimeMs: 0, responses }, { records, reports: [] }, { everywhere: true });
  }

  /** The minimum of in-sync replicas for the cluster never goes: without it leaders and controller would count by 1. */
  #keepMinimum({ type, name }: ConfigResource, changes: Changes): Changes {
    const isRemoved = type === ResourceType.BROKER && name === '' && changes.get(MIN_ISR) === null;
    return isRemoved ? new Map([...changes, [MIN_ISR, String(this.#configuration[MIN_ISR])]]) : changes;
  }

  #resourceFault({ type, name }: ConfigResource): Refusal | undefined {
    if (type === ResourceType.TOPIC) return this.#topicFault(name);
    if (type === ResourceType.GROUP)
      return name === '' ? refusal(Errors.INVALID_REQUEST, 'groups have no settings in common') : undefined;
    if (type !== ResourceType.BROKER)
      return refusal(Errors.INVALID_REQUEST, 'only topics, groups and brokers have settings that can be changed here');
    if (name === '' || this.#image.brokers.has(Number(name) as NodeId)) return undefined;
    return refusal(Errors.INVALID_REQUEST, `broker '${name}' is not registered`);
  }

  #topicFault(name: string): Refusal | undefined {
    if (this.#image.topicNamed(name) !== undefined) return undefined;
    if (name === '') return refusal(Errors.INVALID_REQUEST, 'topics have no settings in common');
    const fault = topicNameError(name);
    if (fault !== undefined) return refusal(Errors.INVALID_TOPIC_EXCEPTION, fault);
    return refusal(Errors.UNKNOWN_TOPIC_OR_PARTITION, `there is no topic '${name}'`);
  }

  #faultIn(resource: ConfigResource, changes: Changes): Refusal | undefined {
    const isNode = resource.type === ResourceType.BROKER;
    for (const [name, value] of changes) {
      if (value === null) continue; // there is no harm in it, whatever the setting
      const fault = groupIdFault(resource) ?? securityFault(resource, name) ?? scopeFault(resource, name);
      if (fault !== undefined) return fault;
      const ofListener = isNode && (listenerRow(name) ?? idleListenerRow(name));
      const parsed = parseSetting(name, value, ofListener ? { [name]: ofListener } : settingsOf(resource));
      if ('error' in parsed) return refusal(isNode ? Errors.INVALID_REQUEST : Errors.INVALID_CONFIG, parsed.error); // as Kafka has it
      const outside =
        resource.type === ResourceType.GROUP && groupSettingError(this.#configuration, name, Number(parsed.value));
      if (outside) return refusal(Errors.INVALID_CONFIG, outside);
      if (name === 'max.connections.per.ip' && parsed.value === 0)
        return refusal(
          Errors.INVALID_CONFIG,
          `${name}=0: nobody could connect to take it back; a node's file may say so`,
        );
    }
    return undefined;
  }

  #operate(resource: ConfigResource, name: string, operation: number, value: string | null): string | null | Refusal {
    const setting = settingOf(resource, name);
    if (operation === Operation.DELETE) return null;
    if (setting === undefined)
      return (
        securityFault(resource, name) ??
        refusal(Errors.INVALID_CONFIG, `${name}: ${unknownSetting(settingsOf(resource), name)}`)
      );
    if (value === null) return refusal(Errors.INVALID_REQUEST, `${name}: no value given`);
    if (operation === Operation.SET) return value;
    if (operation !== Operation.APPEND && operation !== Operation.SUBTRACT)
      return refusal(Errors.INVALID_REQUEST, `${name}: unknown operation ${operation}`);
    if (setting.type !== 'list') return refusal(Errors.INVALID_CONFIG, `${name}: is not a list`);
    const present = words(
      this.#image.configs.of(resource.type, resource.name).get(name) ?? this.#default(name, setting),
    );
    const given = words(value);
    const rest = present.filter((word) => !given.includes(word));
    if (operation === Operation.SUBTRACT) return rest.join(',');
    return [...present, ...given.filter((word) => !present.includes(word))].join(',');
  }

  #default(name: string, setting: Setting): string {
    const node = Object.entries<Setting>(nodeSettings).find(([own, { topic }]) => own === name || topic === name);
    const value = node === undefined ? setting.default : this.#configuration[node[0] as keyof Configuration];
    return formatSetting(setting, value) ?? '';
  }

  #whatChanges({ type, name }: ConfigResource, changes: Changes): [string, string | null][] {
    const present = this.#image.configs.of(type, name);
    const trimmed = [...changes].map(([setting, value]): [string, string | null] => [setting, value?.trim() ?? null]);
    return trimmed.filter(([setting, value]) => (present.get(setting) ?? null) !== value);
  }
}

const NAMED_TWICE = refusal(Errors.INVALID_REQUEST, 'named twice in one request');

const GROUP_ID_BYTES_MAX = 32_767;
const settingsOfNode = { ...nodeSettings, ...idleSettings };

function isNamedTwice(configs: readonly { readonly name: string }[]): boolean {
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

function securityFault({ type }: ConfigResource, name: string): Refusal | undefined {
  const reason = type === ResourceType.BROKER ? reasonUnsafeToIgnore(name) : undefined;
  return reason === undefined ? undefined : refusal(Errors.INVALID_REQUEST, reason);
}

/** No coordinator accepts such a group, so its settings would never apply. */
function groupIdFault({ type, name }: ConfigResource): Refusal | undefined {
  if (type !== ResourceType.GROUP || Buffer.byteLength(name) <= GROUP_ID_BYTES_MAX) return undefined;
  return refusal(Errors.INVALID_GROUP_ID, 'the group id exceeds the limit of 32,767 bytes');
}

function scopeFault(resource: ConfigResource, name: string): Refusal | undefined {
  const setting = settingOf(resource, name);
  if (setting?.brokerOnly && resource.name === '')
    return refusal(Errors.INVALID_REQUEST, `${name}: can be set for one broker only; name the broker`);
  if (resource.type !== ResourceType.BROKER || setting === undefined || setting.scope === 'per-broker')
    return undefined;
  if (setting.scope === undefined) return refusal(Errors.INVALID_REQUEST, `${name}: changes at a restart only`);
  if (resource.name === '') return undefined;
  return refusal(Errors.INVALID_CONFIG, `${name}: is the same on all brokers; set it for all, with an empty name`);
}

function words(list: string): string[] {
  return list.split(',').flatMap((word) => word.trim() || []);
}
