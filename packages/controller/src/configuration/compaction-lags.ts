import { type Configuration, Errors, type NodeId, parseSetting, topicSettings } from '@moldau/core';
import {
  type ClusterImage,
  type ConfigResource,
  type ConfigurationImage,
  isInternalTopic,
  type Origin,
  ResourceType,
  Source,
  topicSettingOrigins,
} from '@moldau/metadata';
import { type ApiError, apiError } from '../partitions/assignments.ts';

type Configs = Pick<ConfigurationImage, 'of'>;
type Overrides = ReadonlyMap<string, string>;
/** New values by setting name. Null removes the override. */
type Changes = ReadonlyMap<string, string | null>;

const LAGS = ['min.compaction.lag.ms', 'max.compaction.lag.ms'] as const;
const NAMES = LAGS.flatMap((name) => [name, topicSettings[name]!.node!]);
const POLICY = 'cleanup.policy';
/** Represents every broker that overrides neither lag. */
const ANY_BROKER = -1 as NodeId;
/** Represents every topic that overrides neither lag. No topic has this name. */
const ANY_TOPIC = '';

/**
 * Validates the config changes of one request: on no broker may a topic's effective `min.compaction.lag.ms` exceed its
 * `max.compaction.lag.ms`. The brokers' static configs are assumed to equal the controller's. If the minimum already
 * exceeds the maximum, unrelated changes are still accepted, and so are broker config changes that do not widen the
 * gap.
 */
export class CompactionLags {
  readonly #image: ClusterImage;
  readonly #configuration: Configuration;
  /** The overrides of the resources that this request has changed so far. */
  readonly #accepted = new Map<string, Overrides>();
  readonly #configs: Configs = {
    of: (type, name) => this.#accepted.get(`${type}:${name}`) ?? this.#image.configs.of(type, name),
  };

  constructor(image: ClusterImage, configuration: Configuration) {
    this.#image = image;
    this.#configuration = configuration;
  }

  /**
   * Returns an error, or accepts the changes so that later calls see them. The caller has already validated each value.
   */
  apply({ type, name }: ConfigResource, changes: Changes): ApiError | undefined {
    const before = this.#configs.of(type, name);
    const overrides = changed(before, changes);
    const changesLag = NAMES.some((setting) => before.get(setting) !== overrides.get(setting));
    const enablesCompaction = isCompacted(overrides) && !isCompacted(before) && !isInternalTopic(name);
    if (!changesLag && !enablesCompaction) return undefined;
    const after: Configs = {
      of: (otherType, own) => (otherType === type && own === name ? overrides : this.#configs.of(otherType, own)),
    };
    const isTopic = type === ResourceType.TOPIC;
    const topics = isTopic ? [name] : this.#topics(after);
    for (const broker of this.#brokers(after))
      for (const topic of topics) {
        const { excess, describe } = this.#lags(after, topic, broker);
        if (excess > 0 && (isTopic || excess > this.#lags(this.#configs, topic, broker).excess))
          return apiError(Errors.INVALID_CONFIG, describe());
      }
    this.#accepted.set(`${type}:${name}`, overrides);
    return undefined;
  }

  #topics(configs: Configs): string[] {
    const stored = Array.from(this.#image.configs.entries(), ({ resource }) => resource.name);
    const names = new Set([...stored, ...Array.from(this.#accepted.keys(), (key) => key.replace(/^\d+:/, ''))]);
    return [ANY_TOPIC, ...[...names].filter((name) => setsLag(configs.of(ResourceType.TOPIC, name)))];
  }

  #brokers(configs: Configs): NodeId[] {
    const ids = [...this.#image.brokers.keys()];
    return [ANY_BROKER, ...ids.filter((id) => setsLag(configs.of(ResourceType.BROKER, String(id))))];
  }

  #lags(configs: Configs, topic: string, nodeId: NodeId): { excess: number; describe(): string } {
    const node = { configs, configuration: this.#configuration, nodeId };
    const own = configs.of(ResourceType.TOPIC, topic);
    const [min, max] = LAGS.map((name) => topicSettingOrigins(node, own, name)[0]) as [Origin, Origin];
    const text = ({ name, value, source }: Origin) => {
      const owner = source === Source.BROKER ? `broker ${nodeId}` : 'the brokers';
      return `${name}=${value} of ${source === Source.TOPIC ? `topic '${topic}'` : owner}`;
    };
    return {
      excess: milliseconds(LAGS[0], min) - milliseconds(LAGS[1], max),
      describe: () => `${text(min)} exceeds ${text(max)}; lower the minimum or raise the maximum`,
    };
  }
}

function changed(overrides: Overrides, changes: Changes): Overrides {
  const result = new Map(overrides);
  for (const [name, value] of changes)
    if (value === null) result.delete(name);
    else result.set(name, value.trim());
  return result;
}

function setsLag(overrides: Overrides): boolean {
  return NAMES.some((name) => overrides.has(name));
}

function isCompacted(overrides: Overrides): boolean {
  return overrides.get(POLICY)?.includes('compact') ?? false;
}

/** Parses a lag. Returns NaN, which passes the check, if a newer version stored a value that this one cannot parse. */
function milliseconds(name: string, { value }: Origin): number {
  const parsed = parseSetting(name, value ?? '', topicSettings);
  return 'value' in parsed ? Number(parsed.value) : Number.NaN;
}
