import {
  type Configuration,
  type NodeId,
  parseSetting,
  type Settings,
  topicSettings,
  withExactKeywords,
} from '@moldau/core';
import type { ResponseInputOf } from '@moldau/kafka-protocol';
import { type ClusterImage, topicSettingOrigins } from '@moldau/metadata';

type DescribedSetting = NonNullable<ResponseInputOf<'createTopics'>['topics'][number]['configs']>[number];

const names = Object.keys(topicSettings).sort();

/** Returns a one-line error message if the topic setting is invalid. */
export function validateTopicSetting(name: string, value: string | null): string | undefined {
  if (value === null) return `${name}: no value given`;
  const parsed = parseSetting(name, value, topicSettings);
  return 'error' in parsed ? parsed.error : undefined;
}

/** Returns a valid value in the form in which it is stored. */
export function storedTopicSetting(name: string, value: string): string {
  return withExactKeywords((topicSettings as Settings)[name], value.trim());
}

/** Lists the effective value of every setting for a topic with these overrides. */
export type DescribeSettings = (overrides: ReadonlyMap<string, string>) => DescribedSetting[];

/** Returns a describer for one request. Most topics have no overrides, so it computes their settings only once. */
export function settingsDescriber(configuration: Configuration, { configs }: ClusterImage): DescribeSettings {
  const node = { configs, configuration, nodeId: configuration['node.id'] as NodeId };
  const describe = (overrides: ReadonlyMap<string, string>) =>
    names.map((name) => {
      const [{ value, source }] = topicSettingOrigins(node, overrides, name);
      return { name, value, readOnly: false, configSource: source, isSensitive: false };
    });
  let plain: DescribedSetting[] | undefined;
  return (overrides) => {
    if (overrides.size > 0) return describe(overrides);
    plain ??= describe(overrides);
    return plain;
  };
}
