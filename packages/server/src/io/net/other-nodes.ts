import { hostname, networkInterfaces } from 'node:os';
import type { Configuration } from '@moldau/core';
import { hostResolver } from '@moldau/core/host-resolver';
import type { Listeners } from '../../listeners.ts';

/** Returns the addresses (`host:port`) at which this node does not listen. */
export async function otherNodes(
  addresses: readonly string[],
  configuration: Configuration,
  { clients, peer }: Listeners,
): Promise<string[]> {
  const configured = [...configuration.listeners, ...(configuration['advertised.listeners'] ?? [])];
  const ports = new Set([peer, ...clients].map(({ port }) => port));
  const isOwn = async (address: string) => {
    if (configured.some((listener) => listener.endsWith(`://${address}`))) return true;
    const colon = address.lastIndexOf(':');
    return ports.has(Number(address.slice(colon + 1))) && (await isThisMachine(address.slice(0, colon)));
  };
  const own = await Promise.all(addresses.map(isOwn));
  return addresses.filter((_, index) => !own[index]);
}

async function isThisMachine(name: string): Promise<boolean> {
  const host = name.replace(/^\[(.*)\]$/, '$1');
  if (['', '0.0.0.0', '::', hostname()].includes(host)) return true;
  const own = Object.values(networkInterfaces()).flatMap((interfaces = []) => interfaces.map(({ address }) => address));
  const found = await hostResolver.resolve(host).catch(() => []); // a name that does not resolve is not this machine
  return found.some(({ address }) => own.includes(address) || /^(?:127\.|::1$)/.test(address));
}
