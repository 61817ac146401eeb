import { hostname, networkInterfaces } from 'node:os';
import { type Configuration, isLoopback } from '@moldau/core';
import { hostResolver } from '@moldau/core/host-resolver';
import { type Listeners, wildcards } from '../../listeners.ts';

/** Returns the addresses (`host:port`) at which this node does not listen. */
export async function otherNodes(
  addresses: readonly string[],
  configuration: Configuration,
  { clients, peer }: Listeners,
): Promise<string[]> {
  const configured = [...configuration.listeners, ...(configuration['advertised.listeners'] ?? [])];
  const isOwn = async (address: string) => {
    if (configured.some((listener) => listener.endsWith(`://${address}`))) return true;
    const colon = address.lastIndexOf(':');
    const host = address.slice(0, colon).replace(/^\[(.*)\]$/, '$1');
    const atPort = [peer, ...clients].filter(({ port }) => port === Number(address.slice(colon + 1)));
    return (await Promise.all(atPort.map((listener) => reaches(host, listener.host)))).includes(true);
  };
  const own = await Promise.all(addresses.map(isOwn));
  return addresses.filter((_, index) => !own[index]);
}

/** A listener that is bound to one address leaves its port at the machine's other addresses to other nodes. */
async function reaches(host: string, boundHost: string): Promise<boolean> {
  if (wildcards.has(host) || host === boundHost) return true;
  if (wildcards.has(boundHost)) return await isThisMachine(host);
  const [found, bound] = await Promise.all([addressesOf(host), addressesOf(boundHost)]);
  return found.some((address) => bound.includes(address));
}

async function isThisMachine(host: string): Promise<boolean> {
  if (host === hostname()) return true;
  const own = Object.values(networkInterfaces()).flatMap((interfaces = []) => interfaces.map(({ address }) => address));
  return (await addressesOf(host)).some((address) => own.includes(address) || isLoopback(address));
}

/** A name that does not resolve is not this machine. */
async function addressesOf(host: string): Promise<string[]> {
  return (await hostResolver.resolve(host).catch(() => [])).map(({ address }) => address);
}
