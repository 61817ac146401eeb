import type { BrokerEpoch, Instant, NodeId, Offset } from '@moldau/core';
import { expect, test } from 'vitest';
import { ReplicaProgress } from './replica-progress.ts';

test('under steady load a replica counts as caught up when it reaches what the leader had a while ago', () => {
  const replica = new ReplicaProgress(2 as NodeId, 0 as Offset, 0 as Instant);
  for (let now = 1; now <= 100; now++) replica.follow((now * 10 - 50) as Offset, (now * 10) as Offset, now as Instant);
  expect(replica.caughtUpAt).toBeGreaterThan(85);
  replica.follow(950 as Offset, 9000 as Offset, 500 as Instant); // The replica then stalls.
  expect(replica.caughtUpAt).toBeLessThan(100);
});

test('offsets only increase within an incarnation, and reset with a new one', () => {
  const replica = new ReplicaProgress(2 as NodeId, 0 as Offset, 0 as Instant);
  const at = (offset: number) =>
    ({ logStartOffset: 0, logEndOffset: offset, writtenOffset: offset, flushedOffset: offset }) as never;
  replica.report(1 as BrokerEpoch, at(7));
  replica.report(1 as BrokerEpoch, at(5));
  expect(replica.flushedOffset).toBe(7);
  replica.report(2 as BrokerEpoch, at(3));
  expect(replica.flushedOffset).toBe(3);
});
