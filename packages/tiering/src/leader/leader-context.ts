import type { LeaderEpoch } from '@moldau/core';
import type { Lifetime } from '../lifetime.ts';
import type { TieredPartition } from '../replica/tiered-partition.ts';
import type { Tier } from '../tier.ts';

/** One leadership of a tiered partition. */
export interface LeaderContext {
  readonly tier: Tier;
  readonly replica: TieredPartition;
  readonly leaderEpoch: LeaderEpoch;
  /** Ends with the leadership. */
  readonly lifetime: Lifetime;
}

const SESSION_POLL_MS = 200;

/**
 * Starts a PUT only while the broker's session lasts. A broker that is cut off thus stops writing in time for the
 * sweep of its successor, and for the second deletion of a prefix (TS4).
 */
export async function putAsLeader({ tier, lifetime }: LeaderContext, key: string, bytes: Buffer): Promise<void> {
  const { clock, lifecycle, configuration } = tier.host;
  while (clock.now() - lifecycle.confirmedAt >= configuration['broker.session.timeout.ms'])
    await lifetime.sleep(SESSION_POLL_MS);
  lifetime.check();
  await tier.store.put(key, bytes);
}
