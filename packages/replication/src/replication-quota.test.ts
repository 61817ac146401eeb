import type { Instant } from '@moldau/core';
import { expect, test } from 'vitest';
import { ReplicationQuota } from './replication-quota.ts';

const at = (ms: number) => ms as Instant;

/** Replicates 100 bytes whenever the quota allows, for ten seconds. */
function copied(quota: ReplicationQuota): number {
  let bytes = 0;
  for (let now = at(0); now < 10_000; now = quota.pausedUntil(now) ?? now) {
    quota.charge(100, now);
    bytes += 100;
  }
  return bytes;
}

test('the average throughput is at or slightly below the rate', () => {
  const quota = new ReplicationQuota();
  quota.bytesPerSecond = 1000;
  expect(copied(quota)).toBe(10_000);
});

test('a new rate applies immediately, and a throttled replica notices it soon', () => {
  const quota = new ReplicationQuota();
  quota.bytesPerSecond = 1;
  quota.charge(100, at(0));
  expect(quota.pausedUntil(at(0))).toBe(500);
  quota.bytesPerSecond = 1000;
  expect(quota.pausedUntil(at(0))).toBeUndefined();
});

test('no rate never throttles, and a rate of 0 stops replication', () => {
  const quota = new ReplicationQuota();
  quota.charge(1e12, at(0));
  expect(quota.pausedUntil(at(0))).toBeUndefined();
  quota.bytesPerSecond = 0;
  quota.charge(1, at(0));
  expect(quota.pausedUntil(at(1e12))).toBe(1e12 + 500);
});
