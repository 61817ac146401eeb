import {
  type Configuration,
  formatSetting,
  groupOwnSettings,
  idleListenerRow,
  idleSettings,
  isGiven,
  listenerRow,
  type NodeId,
  nodeSettings,
  type Setting,
  topicSettings,
} from '@moldau/core';
import { type ConfigurationImage, ResourceType } from './configuration-image.ts';

/** Kafka's config sources (KIP-226). */
export const Source = { TOPIC: 1, BROKER: 2, CLUSTER: 3, STATIC: 4, DEFAULT: 5, BROKER_LOGGER: 6, GROUP: 8 } as const;

/** A config synonym: the value that one source has for a setting, under that source's name for it. */
export interface Origin {
  readonly name: string;
  readonly value: string | null;
  readonly source: number;
}

/** All values of a setting in order of precedence. The first is the effective one. */
export type Origins = readonly [effective: Origin, ...rest: Origin[]];

export interface SettingsOfNode {
  readonly configs: Pick<ConfigurationImage, 'of'>;
  /** The node's static configuration. */
  readonly configuration: Configuration;
  readonly nodeId: NodeId;
}

export function nodeSettingOrigins({ configs, nodeId, configuration }: SettingsOfNode, name: string): Origins {
  const setting =
    (nodeSettings as Readonly<Record<string, Setting>>)[name] ??
    idleSettings[name] ??
    listenerRow(name) ??
    idleListenerRow(name)!;
  const changed = (scope: string, source: number): Origin[] => {
    const value = configs.of(ResourceType.BROKER, scope).get(name);
    return value === undefined ? [] : [{ name, value, source }];
  };
  const started = isGiven(configuration, name) ? [configuration[name as keyof Configuration]] : [];
  return [
    ...changed(String(nodeId), Source.BROKER),
    ...changed('', Source.CLUSTER),
    ...started.map((value) => ({ name, value: formatSetting(setting, value), source: Source.STATIC })),
    { name, value: formatSetting(setting, setting.default), source: Source.DEFAULT },
  ] as unknown as Origins;
}

/** The origins of a topic setting, which falls back to a node setting. `own` has the topic's overrides. */
export function topicSettingOrigins(node: SettingsOfNode, own: ReadonlyMap<string, string>, name: string): Origins {
  const fallback = fallbackOrigins(node, name, topicSettings[name]!);
  const value = own.get(name);
  return value === undefined ? fallback : [{ name, value, source: Source.TOPIC }, ...fallback];
}

/** The origins of a group setting, which may fall back to a node setting. */
export function groupSettingOrigins(node: SettingsOfNode, own: ReadonlyMap<string, string>, name: string): Origins {
  const fallback = fallbackOrigins(node, name, groupOwnSettings[name]!);
  const value = own.get(name);
  return value === undefined ? fallback : [{ name, value, source: Source.GROUP }, ...fallback];
}

function fallbackOrigins(node: SettingsOfNode, name: string, setting: Setting & { readonly node?: string }): Origins {
  if (setting.node !== undefined) return nodeSettingOrigins(node, setting.node);
  return [{ name, value: formatSetting(setting, setting.default), source: Source.DEFAULT }];
}
