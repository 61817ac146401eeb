import { expect, test } from 'vitest';
import { addressesFrom } from './free-ports.ts';
import { withSchemaRegistry } from './schema-registry-addresses.ts';

const nodes = [['broker'], ['broker', 'controller'], ['controller']].map((roles, index) => ({ id: index + 1, roles }));
const assign = (port: number, firstPort?: number) =>
  withSchemaRegistry(addressesFrom('[::1]', port, 3), nodes, firstPort).map((node) => node.schemaRegistry);

test.each([
  [9092, undefined, [8081, 8181]],
  [19092, undefined, [19096, 19196]],
  [9092, 18081, [18081, 18181]],
])('with --port %s and --schema-registry-port %s, only the brokers get the ports %j', (port, firstPort, ports) => {
  expect(assign(port, firstPort)).toEqual([...ports.map((each) => `[::1]:${each}`), undefined]);
});

test.each([
  [8993, 'node 2 would get port 9093, which another listener of the cluster has'],
  [65_500, 'node 2 would get port 65600, which is not from 1 to 65535'],
  [0, 'node 1 would get port 0'],
])('--schema-registry-port %s is rejected', (firstPort, message) => {
  expect(() => assign(9092, firstPort)).toThrow(message);
});
