import { defaultConfiguration } from '@moldau/core';
import { expect, test } from 'vitest';
import { ConfigurationImage, ResourceType } from './configuration-image.ts';
import { nodeSetting } from './node-setting.ts';

test('a broker config overrides the cluster default, and both override the static config', () => {
  const configs = new ConfigurationImage();
  const configuration = defaultConfiguration({ 'node.id': 7, 'max.connections': 1 });
  const set = (name: string, value: string) => {
    configs.set({ type: ResourceType.BROKER, name }, 'max.connections', value);
    return nodeSetting(configs, configuration, 'max.connections');
  };
  expect([set('8', '9'), set('', '2'), set('7', '3'), set('', '4')]).toEqual([1, 2, 3, 3]);
  expect(set('7', 'of a newer version')).toBe(4);
  expect(nodeSetting(configs, configuration, 'max.connections', 8 as never)).toBe(9);
});
