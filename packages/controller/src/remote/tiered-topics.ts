import {
  type Configuration,
  Errors,
  NO_EPOCH,
  type NodeId,
  parseSetting,
  type Random,
  type TopicConfiguration,
  type TopicId,
  topicSettings,
} from '@moldau/core';
import type { MetadataRecord } from '@moldau/kafka-protocol';
import {
  type ClusterImage,
  drawRemoteId,
  isInternalTopic,
  ResourceType,
  readOnlyReason,
  remoteTopicRecord,
  removeRemoteTopicRecord,
  topicSettingOrigins,
} from '@moldau/metadata';
import type { FeatureGate } from '../configuration/feature-gate.ts';
import { type ApiError, apiError } from '../partitions/assignments.ts';

/** New values by setting name. Null removes the override. */
type Changes = ReadonlyMap<string, string | null>;
type SettingOf = <Name extends keyof TopicConfiguration>(name: Name) => TopicConfiguration[Name];

const ENABLE = 'remote.storage.enable';
/** A change of any other setting is accepted even if a broker default has come to contradict these. */
const CONSTRAINED = /^(?:remote\.|(?:local\.)?retention\.|cleanup\.policy$)/;

/** Turns tiered storage on and off as the configs of a topic change. */
export class TieredTopics {
  readonly #image: ClusterImage;
  readonly #configuration: Configuration;
  readonly #random: Pick<Random, 'uuid'>;
  readonly #gate: FeatureGate;

  constructor(image: ClusterImage, configuration: Configuration, random: Pick<Random, 'uuid'>, gate: FeatureGate) {
    this.#image = image;
    this.#configuration = configuration;
    this.#random = random;
    this.#gate = gate;
  }

  /** Checks the changes to a new or existing topic. The caller has validated each value. */
  validate(name: string, changes: Changes): ApiError | undefined {
    if (!changes.keys().some((setting) => CONSTRAINED.test(setting))) return undefined;
    const setting = this.#settings(name, changes);
    const transition = this.#transition(name, changes);
    const problem =
      transition === 'off'
        ? disablingProblem(setting)
        : transition === 'on'
          ? (this.#enablingProblem(name) ?? contradiction(setting))
          : this.#isTiered(name) && contradiction(setting);
    return problem ? apiError(Errors.INVALID_CONFIG, problem) : undefined;
  }

  /** The records that go with valid changes. */
  records(topicId: TopicId, name: string, changes: Changes): readonly MetadataRecord[] {
    const transition = this.#transition(name, changes);
    if (transition === undefined) return [];
    if (transition === 'off') return [removeRemoteTopicRecord(topicId)];
    const remoteId = drawRemoteId(this.#random);
    const topic = { topicId, remoteId, borrowedIds: [], inheritedIds: [], restoredEpoch: NO_EPOCH };
    return this.#gate.outcome([remoteTopicRecord(topic)]).records;
  }

  /**
   * Only a request that names the setting turns tiered storage on, and only in a cluster with a store. Earlier versions
   * accepted the setting without effect, and an upgrade must not start to upload those topics.
   */
  #transition(name: string, changes: Changes): 'on' | 'off' | undefined {
    if (!changes.has(ENABLE)) return undefined;
    const isWanted = this.#settings(name, changes)(ENABLE);
    if (isWanted === this.#isTiered(name)) return undefined;
    if (!isWanted) return 'off';
    return this.#image.brokers.values().some(({ hasObjectStore }) => hasObjectStore) ? 'on' : undefined;
  }

  #isTiered(name: string): boolean {
    const topic = this.#image.topicNamed(name);
    return topic !== undefined && this.#image.remote.topics.has(topic.id);
  }

  #enablingProblem(name: string): string | undefined {
    if (isInternalTopic(name)) return `${ENABLE}: '${name}' is an internal topic, which stays on the brokers`;
    const topic = this.#image.topicNamed(name);
    if (topic !== undefined && readOnlyReason(this.#image, topic.id) !== undefined)
      return `${ENABLE}: a mirror copies '${name}'; turn tiered storage on after the topic is promoted`;
    const unsupported = this.#gate.unsupportedReason();
    if (unsupported !== undefined) return `${ENABLE}: ${unsupported}`;
    const without = [...this.#image.brokers.values()].filter(({ hasObjectStore }) => !hasObjectStore);
    if (without.length === 0) return undefined;
    const ids = without.map(({ id }) => id).join(', ');
    return `${ENABLE}: set remote.log.storage.url on ${without.length === 1 ? 'broker' : 'brokers'} ${ids} first`;
  }

  /** The topic's settings after the changes. The brokers' static configs are assumed to equal the controller's. */
  #settings(topicName: string, changes: Changes): SettingOf {
    const { configs } = this.#image;
    const own = new Map(configs.of(ResourceType.TOPIC, topicName));
    for (const [name, value] of changes)
      if (value === null) own.delete(name);
      else own.set(name, value);
    const node = { configs, configuration: this.#configuration, nodeId: -1 as NodeId };
    return (name) => {
      const [{ value }] = topicSettingOrigins(node, own, name);
      const parsed = parseSetting(name, value ?? '', topicSettings);
      return ('value' in parsed ? parsed.value : topicSettings[name]!.default) as never;
    };
  }
}

function disablingProblem(setting: SettingOf): string | undefined {
  if (setting('remote.log.delete.on.disable')) return undefined;
  return `${ENABLE}: turning it off deletes the records in the object store; confirm that with remote.log.delete.on.disable=true, or only stop uploads with remote.log.copy.disable=true`;
}

function contradiction(setting: SettingOf): string | undefined {
  if (setting('cleanup.policy').includes('compact'))
    return `a topic with cleanup.policy=compact cannot have ${ENABLE}=true, because uploaded segments never change`;
  for (const name of ['retention.ms', 'retention.bytes'] as const) {
    const [local, total] = [setting(`local.${name}`), setting(name)];
    if (local === -2 || local === total) continue;
    if (total >= 0 && (local === -1 || local > total))
      return `local.${name}=${local} exceeds ${name}=${total}, which includes the records in the object store`;
    if (setting('remote.log.copy.disable'))
      return `with remote.log.copy.disable=true, local.${name}=${local} would delete nothing; set it to -2`;
  }
  return undefined;
}
