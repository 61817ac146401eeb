import type { ClientPorts } from './client-ports.ts';

/**
 * A client may not be allowed to read the brokers' settings, so the interval suits the shortest possible
 * `offsets.retention.minutes`. The first renewal comes within two intervals, which leaves time for one to fail.
 */
const RENEWAL_INTERVAL_MS = 15_000;

/** How often a client renews the offsets and transactional ids that it has not used, so that they do not expire. */
export function renewalIntervalMs(ports: ClientPorts): number {
  return ports.renewalIntervalMs ?? RENEWAL_INTERVAL_MS;
}
