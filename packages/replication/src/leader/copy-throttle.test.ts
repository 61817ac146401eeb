import { type Instant, instantAfter, MiB } from '@moldau/core';
import { expect, test } from 'vitest';
import { ReplicationQuota } from '../replication-quota.ts';
import { CopyThrottle } from './copy-throttle.ts';

const RATE = MiB;
const STEP_MS = 10;

// One batch is produced per second, and the follower starts 100 MiB behind, in batches of 1 MiB.
test.each([1, 8, 17, 64])('a copy catches up within its limit if the batches have %i MiB (O6)', (mebibytes) => {
  const batchBytes = mebibytes * MiB;
  const allCopies = new ReplicationQuota();
  allCopies.bytesPerSecond = 2 * RATE;
  const throttle = new CopyThrottle({ allCopies, bytesPerSecondPerCopy: RATE }, 0);
  const unsent = Array.from({ length: 100 }, () => MiB);
  let [produced, sent, excess] = [0, 0, 0];
  for (let now = 0 as Instant; unsent.length > 0 && now < 600_000; now = instantAfter(now, STEP_MS)) {
    if (now % 1000 === 0) {
      unsent.push(batchBytes);
      produced += batchBytes;
    }
    if (throttle.pausedUntil(produced, now) !== undefined) continue;
    const bytes = unsent.shift()!;
    throttle.charge(bytes, now);
    sent += bytes;
    excess = Math.max(excess, sent - produced - (RATE * now) / 1000);
  }
  expect(unsent).toHaveLength(0);
  // The credit and the rate can each be overdrawn by one response.
  expect(excess).toBeLessThanOrEqual(2 * batchBytes);
});
