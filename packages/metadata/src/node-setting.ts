import { type Configuration, type NodeId, nodeSettings, parseSetting } from '@moldau/core';
import { type ConfigurationImage, ResourceType } from './configuration-image.ts';

/**
 * A node's effective setting: its dynamic config, then the cluster default, then its static config. A value that does
 * not parse is ignored, because only a newer version can have written it.
 */
export function nodeSetting<Name extends keyof Configuration>(
  configs: Pick<ConfigurationImage, 'of'>,
  configuration: Configuration,
  name: Name,
  nodeId = configuration['node.id'] as NodeId,
): Configuration[Name] {
  for (const scope of [String(nodeId), '']) {
    const text = configs.of(ResourceType.BROKER, scope).get(name);
    const parsed = text === undefined ? undefined : parseSetting(name, text, nodeSettings);
    if (parsed !== undefined && 'value' in parsed) return parsed.value as Configuration[Name];
  }
  return configuration[name];
}
