import type { Ports } from '@moldau/core';

/** The I/O ports of both kinds of coordinator. */
export type ShardPorts = Pick<Ports, 'clock' | 'timers' | 'logger' | 'metrics' | 'memory' | 'stoppedParts'>;

/** The share of the memory for writes that one shard may retain for requests that have timed out. */
const OVERDUE_SHARE = 1 / 64;

/** Returns the part of a shard's environment that comes from the I/O ports. */
export function shardEnvironment({ clock, timers, logger, metrics, memory }: ShardPorts, coordinator: string) {
  const overdueBytesMax = Math.ceil(memory.writes.limitBytes * OVERDUE_SHARE);
  return { clock, timers, metrics, overdueBytesMax, logger: logger.child({ coordinator }) };
}
