import { type Configuration, groupOwnSettings, parseSetting } from '@moldau/core';
import { type ConfigurationImage, ResourceType } from './configuration-image.ts';
import { nodeSetting } from './node-setting.ts';

/** Settings that a consumer group may have for itself. */
type Name = `group.consumer.${'session.timeout' | 'heartbeat.interval' | 'assignment.interval'}.ms`;

/** What holds for a group: set for it alone, else for the node. What the node's bounds have come to exclude counts as none. */
export function groupSetting(
  configs: Pick<ConfigurationImage, 'of'>,
  configuration: Configuration,
  name: Name,
  groupId: string,
): number {
  const own = name.replace(/^group\./, '');
  const text = configs.of(ResourceType.GROUP, groupId).get(own);
  const parsed = text === undefined ? undefined : parseSetting(own, text, groupOwnSettings);
  if (
    parsed !== undefined &&
    'value' in parsed &&
    groupSettingError(configuration, own, Number(parsed.value)) === undefined
  )
    return Number(parsed.value);
  return nodeSetting(configs, configuration, name);
}

/** Why a group cannot have this value, by its own name for the setting. */
export function groupSettingError(configuration: Configuration, own: string, value: number): string | undefined {
  const bound = (side: 'min' | 'max') => `group.${own.replace('.', `.${side}.`)}` as keyof Configuration;
  const [min, max] = [bound('min'), bound('max')];
  if (value < Number(configuration[min])) return `${own}=${value}: must be at least ${configuration[min]} (${min})`;
  if (value > Number(configuration[max])) return `${own}=${value}: must be at most ${configuration[max]} (${max})`;
  return undefined;
}
