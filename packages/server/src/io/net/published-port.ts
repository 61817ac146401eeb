import { existsSync, readFileSync } from 'node:fs';
import { BlockList, type Socket } from 'node:net';
import { networkInterfaces, release } from 'node:os';

/** Docker Desktop keeps its containers in a machine of its own, into which only published ports lead. */
const isOnDesktop = /linuxkit|microsoft/i.test(release()) && existsSync('/.dockerenv');

/**
 * A node that was given no address for its clients tells each the one at which it reached the node. On Docker Desktop a client
 * on the host has reached `localhost`, though its connection ends at an address of the container.
 */
export function noteWhereReached(socket: Socket): void {
  if (!isOnDesktop) return;
  const networks = Object.values(networkInterfaces()).flatMap((all = []) => all.flatMap(({ cidr }) => cidr ?? []));
  if (isOutside(socket.remoteAddress ?? '', networks, readFileSync('/proc/net/route', 'utf8')))
    Object.defineProperty(socket, 'localAddress', { value: 'localhost' });
}

/**
 * Whether a client is neither in a network of this container nor in it by being its way out, as the host is. `networks` are own
 * addresses as `172.17.0.2/16`, `routes` what `/proc/net/route` says.
 */
export function isOutside(client: string, networks: readonly string[], routes: string): boolean {
  const address = client.replace('::ffff:', '');
  const kind = (text: string) => (text.includes(':') ? 'ipv6' : 'ipv4');
  const near = new BlockList();
  for (const network of networks) {
    const [own = '', prefix] = network.split('/');
    near.addSubnet(own, Number(prefix), kind(own));
  }
  return address === gateway(routes) || !near.check(address, kind(address));
}

function gateway(routes: string): string | undefined {
  const [, backwards] = /^\S+\s+00000000\s+([\dA-F]{8})\s/m.exec(routes) ?? [];
  return backwards && Buffer.from(backwards, 'hex').reverse().join('.');
}
