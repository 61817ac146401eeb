import { type Configuration, groupOwnSettings, parseSetting } from '@moldau/core';
import { type ConfigurationImage, ResourceType } from './configuration-image.ts';
import { nodeSetting } from './node-setting.ts';

/** The node settings that a group can override. */
type Name =
  | `group.consumer.${'session.timeout' | 'heartbeat.interval' | 'assignment.interval'}.ms`
  | `group.share.${'session.timeout' | 'heartbeat.interval' | 'record.lock.duration'}.ms`
  | `group.share.${'delivery.count.limit' | 'partition.max.record.locks'}`;

/**
 * A group's effective setting: its own override, otherwise the node's. An override outside the node's bounds is
 * ignored.
 */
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

/** Returns why the value is out of bounds, or undefined. `own` is the setting's name without the `group.` prefix. */
export function groupSettingError(configuration: Configuration, own: string, value: number): string | undefined {
  if (groupOwnSettings[own]?.node === undefined) return undefined;
  const bound = (side: 'min' | 'max') => `group.${own.replace('.', `.${side}.`)}` as keyof Configuration;
  const [min, max] = [bound('min'), bound('max')];
  if (value < Number(configuration[min])) return `${own}=${value}: must be at least ${configuration[min]} (${min})`;
  if (value > Number(configuration[max])) return `${own}=${value}: must be at most ${configuration[max]} (${max})`;
  return undefined;
}
