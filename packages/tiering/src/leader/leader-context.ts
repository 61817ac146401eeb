import type { LeaderEpoch } from '@moldau/core';
import type { Lifetime } from '../lifetime.ts';
import type { TieredPartition } from '../replica/tiered-partition.ts';
import type { RemoteStore } from '../store/remote-store.ts';
import type { Tier } from '../tier.ts';

/** One leadership of a tiered partition. */
export interface LeaderContext {
  readonly tier: Tier;
  readonly replica: TieredPartition;
  readonly leaderEpoch: LeaderEpoch;
  /** Ends with the leadership. */
  readonly lifetime: Lifetime;
  /** Starts no request after the leadership has ended. */
  readonly store: RemoteStore;
  /** Called before an object is written. */
  willPut(key: string): void;
  /** Called when a PUT has failed, because it may still land, even after its segment has expired. */
  putFailed(): void;
}

const SESSION_POLL_MS = 200;

/**
 * Starts a PUT only while the broker's session lasts. A broker that is cut off thus stops writing in time for the
 * sweep of its successor, and for the second deletion of a prefix (TS4).
 */
export function putAsLeader(context: LeaderContext, key: string, bytes: Buffer | readonly Buffer[]): Promise<void> {
  const { tier, store, lifetime } = context;
  const { clock, lifecycle, configuration } = tier.host;
  context.willPut(key);
  return store.put(key, bytes, {
    async prepare() {
      while (clock.now() - lifecycle.confirmedAt >= configuration['broker.session.timeout.ms'])
        await lifetime.sleep(SESSION_POLL_MS);
    },
    failed() {
      context.putFailed();
    },
  });
}
