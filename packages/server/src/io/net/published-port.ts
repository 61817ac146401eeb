import { existsSync, readFileSync } from 'node:fs';
import { BlockList, type Socket } from 'node:net';
import { networkInterfaces, release } from 'node:os';

/** Docker Desktop runs containers in a virtual machine, which the host reaches only through published ports. */
const isOnDesktop = /linuxkit|microsoft/i.test(release()) && existsSync('/.dockerenv');

/**
 * A node without an advertised host advertises the local address of each connection. On Docker Desktop a client on the
 * host connected to `localhost`, although the connection ends at a container address. This corrects the local address.
 */
export function correctLocalAddress(socket: Socket): void {
  if (!isOnDesktop) return;
  try {
    const networks = Object.values(networkInterfaces()).flatMap((all = []) => all.flatMap(({ cidr }) => cidr ?? []));
    if (isOutside(socket.remoteAddress ?? '', networks, readFileSync('/proc/net/route', 'utf8')))
      Object.defineProperty(socket, 'localAddress', { value: 'localhost' });
  } catch {
    // Both lookups need a file descriptor. Without one, this connection keeps its address.
  }
}

/**
 * Whether a client is outside the container's networks or is their gateway, as the host is. `networks` holds the
 * container's addresses in CIDR form, and `routes` the contents of `/proc/net/route`.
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
