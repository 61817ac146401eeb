import { defaultConfiguration, type Instant } from '@moldau/core';
import { ConfigurationImage, ResourceType } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { ConnectionRates } from './connection-rates.ts';

const now = 0 as Instant;

test('connections over the rate of a listener are delayed, and other listeners are not affected', () => {
  const configuration = defaultConfiguration({ 'listener.name.outer.max.connection.creation.rate': 2 });
  const rates = new ConnectionRates(configuration, { configs: new ConfigurationImage() });
  expect([1, 2, 3, 4, 5].map(() => rates.delayMs('OUTER', now))).toEqual([0, 0, 500, 1000, 1500]);
  expect(rates.delayMs('INNER', now)).toBe(0);
});

test('the rate of the broker counts all listeners together, from the moment it is set', () => {
  const configs = new ConfigurationImage();
  const rates = new ConnectionRates(defaultConfiguration(), { configs });
  expect([1, 2, 3].map(() => rates.delayMs('OUTER', now))).toEqual([0, 0, 0]);
  configs.set({ type: ResourceType.BROKER, name: '' }, 'max.connection.creation.rate', '1');
  expect(['OUTER', 'INNER'].map((listener) => rates.delayMs(listener, now))).toEqual([0, 1000]);
});
