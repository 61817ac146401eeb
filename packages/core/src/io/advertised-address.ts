import { connect } from 'node:net';
import { networkInterfaces } from 'node:os';
import { joinAddress } from '../address.ts';
import { type ClientListenerChoice, isLoopback } from '../index.ts';
import { hostResolver } from './host-resolver.ts';

/** What replaces `advertised.listeners` on nodes with assigned addresses. Without a host, a node advertises where it listens. */
export interface AdvertisedAddress {
  readonly host?: string;
  /** Set where a proxy or a published port forwards to the only broker. Otherwise each broker advertises its own port. */
  readonly port?: number;
  /** The address cannot be checked from this machine, as with a port that a container publishes. */
  readonly isUnverified?: boolean;
}

const WILDCARDS = ['', '0.0.0.0', '::'];
const DEFAULT_PORT = 9092;
const CONNECT_TIMEOUT_MS = 1000;

/**
 * Returns the parts of the user's `advertised.listeners` (host, port, or neither) that still lead clients to the
 * brokers. `brokers` is their number, and they listen on `boundHost`.
 */
export async function advertisedAddress(
  { name, listeners, advertised }: ClientListenerChoice,
  boundHost: string,
  brokers: number,
): Promise<AdvertisedAddress> {
  const entry = advertised.find((listener) => listener.name === name);
  if (entry === undefined) return {};
  const { host, port } = entry;
  const isOwnHost = !WILDCARDS.includes(host) && (await resolvesTo(host, boundHost));
  // If the entry has the same port as in `listeners`, no forwarding is meant, so the assigned port replaces it.
  const isSamePort = port === (listeners.find((listener) => listener.name === name)?.port ?? DEFAULT_PORT);
  if (brokers === 1 && !(isSamePort && (isOwnHost || WILDCARDS.includes(host)))) {
    const forwarded = isSamePort ? { host } : { host, port };
    if (!isLoopback(boundHost)) return { ...forwarded, isUnverified: true };
    if (!isSamePort && (await acceptsConnections(host || boundHost, port))) return forwarded;
  }
  return isOwnHost ? { host } : {};
}

/** The value of `advertised.listeners` for the node that serves listener `name` on `ownPort`. */
export function advertisedListeners(name: string, { host, port }: AdvertisedAddress, ownPort: number): string {
  return host === undefined ? '' : `${name}://${joinAddress(host, port ?? ownPort)}`;
}

async function resolvesTo(host: string, boundHost: string): Promise<boolean> {
  if (host === boundHost) return true;
  const interfaces = Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address));
  const own = WILDCARDS.includes(boundHost) ? interfaces : await addressesOf(boundHost);
  return (await addressesOf(host)).some((address) => own.includes(address));
}

async function addressesOf(host: string): Promise<string[]> {
  return (await hostResolver.resolve(host).catch(() => [])).map(({ address }) => address);
}

async function acceptsConnections(host: string, port: number): Promise<boolean> {
  if ((await addressesOf(host)).length === 0) return false;
  return new Promise((resolve) => {
    const socket = connect({ host, port, lookup: hostResolver.lastResult, timeout: CONNECT_TIMEOUT_MS });
    const end = (accepts: boolean) => {
      socket.destroy();
      resolve(accepts);
    };
    socket.once('connect', () => end(true));
    socket.once('timeout', () => end(false));
    socket.on('error', () => end(false));
  });
}
