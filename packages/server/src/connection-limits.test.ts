import { defaultConfiguration } from '@moldau/core';
import { expect, test } from 'vitest';
import { ConnectionLimits } from './connection-limits.ts';

test('connections are limited for each address and in total', () => {
  const [changed, forAll] = [new Map<string, string>(), new Map([['max.connections', '1']])];
  changed.set('max.connections', '4');
  const configuration = defaultConfiguration({
    'max.connections': 2,
    'max.connections.per.ip': 1,
    'max.connections.per.ip.overrides': ['10.0.0.9:7', '10.0.0.1:2'],
  });
  const limits = new ConnectionLimits(configuration, {
    configs: { of: (_, name) => (name === '' ? forAll : changed) },
  });
  const from = (...addresses: string[]) => addresses.map((address) => limits.admit(address));
  expect(from('10.0.0.1', '10.0.0.1', '10.0.0.1')).toEqual([undefined, undefined, 'max.connections.per.ip.overrides']);
  expect(from('10.0.0.2', '10.0.0.2')).toEqual([undefined, 'max.connections.per.ip']);
  expect(from('10.0.0.3', '10.0.0.4')).toEqual([undefined, 'max.connections']);
  limits.release('10.0.0.2');
  expect(from('10.0.0.2')).toEqual([undefined]);

  changed.set('max.connections', '5');
  expect(from('10.0.0.4', '10.0.0.5')).toEqual([undefined, 'max.connections']);
});
