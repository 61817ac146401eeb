import { isLoopback } from '@moldau/core';
import { hostResolver } from '@moldau/core/host-resolver';
import { hostOf } from '../../founding/discovery-service.ts';

/** Debian gives the machine's own name this address, which stands for no further node. */
const OWN_HOSTNAME = '127.0.1.1';

/**
 * Returns the addresses of a seed whose name stands for several machines. One machine often has an address of each IP
 * version and listens on only one of them, so IPv6 addresses count only if there are no others.
 */
export async function resolveSeed(
  seed: string,
  resolver: Pick<typeof hostResolver, 'resolve'> = hostResolver,
): Promise<string[]> {
  const port = seed.slice(seed.lastIndexOf(':') + 1);
  const found = await resolver.resolve(hostOf(seed)).catch(() => []); // the node reports the name as silent
  const family = found.some((each) => each.family === 4) ? 4 : 6;
  const all = found.filter((each) => each.family === family).map(({ address }) => address);
  const isLocal = all.every(isLoopback);
  const hosts = new Set(all.filter((address) => (isLocal ? address !== OWN_HOSTNAME : !isLoopback(address))));
  return hosts.size < 2 ? [] : Array.from(hosts, (host) => (family === 6 ? `[${host}]:${port}` : `${host}:${port}`));
}
