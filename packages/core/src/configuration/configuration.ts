import { nodeSettings } from './node-settings.ts';
import { parseSetting } from './parse-setting.ts';
import type { Setting, SettingValue, ValueOf } from './setting.ts';
import { type topicOnlySettings, topicSettings } from './topic-settings.ts';

type NodeSettings = typeof nodeSettings;
type TopicOnlySettings = typeof topicOnlySettings;

/** Values of all node settings: `configuration['replica.lag.time.max.ms']`. Frozen. */
export type Configuration = { readonly [Name in keyof NodeSettings]: ValueOf<NodeSettings[Name]> };

/** Values of all topic settings by their topic names: `topic['segment.bytes']`. Frozen. */
export type TopicConfiguration = {
  readonly [Name in keyof NodeSettings as NodeSettings[Name] extends { readonly topic: infer Topic extends string }
    ? Topic
    : never]: ValueOf<NodeSettings[Name]>;
} & { readonly [Name in keyof TopicOnlySettings]: ValueOf<TopicOnlySettings[Name]> };

/** Per-listener overrides, which `listenerSetting` reads. */
type ListenerOverrides = { readonly [key: `listener.name.${string}`]: SettingValue };

const defaults = Object.fromEntries(
  Object.entries<Setting>(nodeSettings).map(([name, setting]) => [name, setting.default]),
) as Configuration;

const givenNames = new WeakMap<Configuration, ReadonlySet<string>>();
const chosenNames = new WeakMap<Configuration, ReadonlySet<string>>();

/** Returns the default configuration with the given overrides. */
export function defaultConfiguration(
  overrides: Partial<Configuration> | (Partial<Configuration> & ListenerOverrides) = {},
  implied: Partial<Configuration> = {},
): Configuration {
  const configuration = Object.freeze({ ...defaults, ...implied, ...overrides });
  givenNames.set(configuration, new Set(Object.keys({ ...implied, ...overrides })));
  chosenNames.set(configuration, new Set(Object.keys(overrides)));
  return configuration;
}

/** Returns a copy in which these settings count as given too. */
export function overrideConfiguration(configuration: Configuration, overrides: Partial<Configuration>): Configuration {
  const changed = Object.freeze({ ...configuration, ...overrides });
  chosenNames.set(changed, chosenNames.get(configuration) ?? new Set());
  givenNames.set(changed, new Set([...(givenNames.get(configuration) ?? []), ...Object.keys(overrides)]));
  return changed;
}

/** Whether the setting was set explicitly, even if to its default. */
export function isGiven(configuration: Configuration, name: string): boolean {
  return givenNames.get(configuration)?.has(name) ?? false;
}

/** Like `isGiven`, but false for a value that other settings imply, such as the replication factors of a lone node. */
export function isChosen(configuration: Configuration, name: string): boolean {
  return chosenNames.get(configuration)?.has(name) ?? false;
}

/**
 * Resolves a topic's configuration from its overrides and the node's configuration. An override that does not parse is
 * ignored: the controller rejects invalid values, so a newer version must have written it.
 */
export function resolveTopicConfiguration(
  configuration: Configuration,
  overrides: ReadonlyMap<string, string>,
): TopicConfiguration {
  const values: Record<string, SettingValue> = {};
  for (const [name, setting] of Object.entries(topicSettings)) {
    values[name] = setting.node === undefined ? setting.default : configuration[setting.node];
    const text = overrides.get(name);
    if (text === undefined) continue;
    const parsed = parseSetting(name, text, topicSettings);
    if ('value' in parsed) values[name] = parsed.value;
  }
  return Object.freeze(values) as TopicConfiguration;
}
