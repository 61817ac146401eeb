import { expect, test } from 'vitest';
import { isOutside } from './published-port.ts';

const networks = ['127.0.0.1/8', '::1/128', '172.17.0.2/16'];
const routes = `Iface	Destination	Gateway 	Flags	RefCnt	Use	Metric	Mask		MTU	Window	IRTT
eth0	00000000	010011AC	0003	0	0	0	00000000	0	0	0
eth0	000011AC	00000000	0001	0	0	0	0000FFFF	0	0	0
`;

test('the host of a container is outside by any route, but this container and its peers are not', () => {
  const from = (client: string) => isOutside(client, networks, routes);
  expect(['::ffff:172.17.0.1', '192.168.65.1'].map(from)).toEqual([true, true]);
  expect(['::ffff:172.17.0.3', '172.17.0.2', '127.0.0.1', '::1'].map(from)).toEqual([false, false, false, false]);
});
