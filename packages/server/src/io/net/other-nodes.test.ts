import { hostname } from 'node:os';
import { defaultConfiguration } from '@moldau/core';
import { expect, test } from 'vitest';
import { nodeListeners } from '../../listeners.ts';
import { otherNodes } from './other-nodes.ts';

/** As in Kafka's own file for a single node. */
const sample = {
  listeners: ['PLAINTEXT://:9092', 'CONTROLLER://:9093'],
  'controller.listener.names': ['CONTROLLER'],
};

test.each([
  ['localhost:9093', []],
  ['127.0.0.1:9093', []],
  ['[::1]:9093', []],
  [`${hostname()}:9093`, []],
  ['localhost:9193', ['localhost:9193']],
  ['192.0.2.1:9093', ['192.0.2.1:9093']],
  ['localhost:9093,localhost:9193', ['localhost:9193']],
])('a node at port 9093 of this machine finds others in %s: %j', async (addresses, others) => {
  const configuration = defaultConfiguration(sample);
  expect(await otherNodes(addresses.split(','), configuration, nodeListeners(configuration))).toEqual(others);
});

test('an advertised address counts as the address of this node, wherever it resolves to', async () => {
  const configuration = defaultConfiguration({ ...sample, 'advertised.listeners': ['CONTROLLER://192.0.2.1:19093'] });
  expect(await otherNodes(['192.0.2.1:19093'], configuration, nodeListeners(configuration))).toEqual([]);
});

test.each([
  ['127.0.0.2', '127.0.0.1:9093,127.0.0.2:9093,127.0.0.3:9093', ['127.0.0.1:9093', '127.0.0.3:9093']],
  ['127.0.0.2', 'localhost:9093', ['localhost:9093']],
  ['127.0.0.1', 'localhost:9093', []],
  ['localhost', '127.0.0.1:9093,127.0.0.2:9093', ['127.0.0.2:9093']],
])('a node that is bound to %s finds others at its own port in %s: %j', async (host, addresses, others) => {
  const configuration = defaultConfiguration({ listeners: [`PLAINTEXT://${host}:9092`] });
  expect(await otherNodes(addresses.split(','), configuration, nodeListeners(configuration))).toEqual(others);
});
