import type { LeaderEpoch } from '@moldau/core';
import type { Lifetime } from '../lifetime.ts';
import { expected } from '../remote-error.ts';
import type { TieredPartition } from '../replica/tiered-partition.ts';
import type { Tier } from '../tier.ts';

/** One leadership of a tiered partition. */
export interface LeaderContext {
  readonly tier: Tier;
  readonly replica: TieredPartition;
  readonly leaderEpoch: LeaderEpoch;
  /** Ends with the leadership. */
  readonly lifetime: Lifetime;
  /** Called when a PUT has failed, because it may still land, even after its segment has expired. */
  putFailed(): void;
}

const SESSION_POLL_MS = 200;
const ATTEMPTS_MAX = 4;

/**
 * Starts a PUT only while the broker's session lasts. A broker that is cut off thus stops writing in time for the
 * sweep of its successor, and for the second deletion of a prefix (TS4).
 */
export function putAsLeader(context: LeaderContext, key: string, bytes: Buffer): Promise<void> {
  const { tier, lifetime } = context;
  const { clock, lifecycle, configuration } = tier.host;
  return retrying(lifetime, async () => {
    while (clock.now() - lifecycle.confirmedAt >= configuration['broker.session.timeout.ms'])
      await lifetime.sleep(SESSION_POLL_MS);
    lifetime.check();
    await tier.store.put(key, bytes).catch((error) => {
      context.putFailed();
      throw error;
    });
  });
}

/** Repeats one request of an upload. Otherwise a store that rejects a few would never get a segment of many parts. */
export async function retrying(lifetime: Lifetime, request: () => Promise<void>): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await request();
    } catch (error) {
      if (attempt === ATTEMPTS_MAX) throw error;
      expected(error);
      await lifetime.backOff(attempt);
    }
  }
}
