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

/** Those of single listeners, which `listenerSetting` reads. */
type OfListeners = { readonly [key: `listener.name.${string}`]: SettingValue };

const defaults = Object.fromEntries(
  Object.entries<Setting>(nodeSettings).map(([name, setting]) => [name, setting.default]),
) as Configuration;

const givenNames = new WeakMap<Configuration, ReadonlySet<string>>();

/** The table's defaults with some values replaced: for tests, the simulator, and as the ground the sources build on. */
export function defaultConfiguration(
  overrides: Partial<Configuration> | (Partial<Configuration> & OfListeners) = {},
): Configuration {
  const configuration = Object.freeze({ ...defaults, ...overrides });
  givenNames.set(configuration, new Set(Object.keys(overrides)));
  return configuration;
}

/** Whether a value was given, be it that of the default. */
export function isGiven(configuration: Configuration, name: string): boolean {
  return givenNames.get(configuration)?.has(name) ?? false;
}

/**
 * What holds for a topic: its own overrides, else the node's configuration. An override that does not parse counts as
 * none: the controller refuses such values, so it can only be one that a newer version wrote.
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
